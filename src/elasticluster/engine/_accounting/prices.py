"""Look up prices in the background, so that a slow price list never delays a start."""

from __future__ import annotations

import logging
import threading
from dataclasses import replace

from elasticluster.engine._accounting.observe import note_cost_gap
from elasticluster.engine._accounting.stored import HOUR
from elasticluster.engine._accounting.totals import get_price_key
from elasticluster.engine.ports import CloudProvider
from elasticluster.exceptions import CloudProviderError
from elasticluster.model import ClusterRecord, NodeSpec, Price

log = logging.getLogger("elasticluster")

_MAX_AGE = 7 * 24 * HOUR
_TIMEOUT = 10  # seconds


def find_underpriced(cluster: ClusterRecord, provider: CloudProvider) -> list[NodeSpec]:
    """Return the specs whose stored price is known to be too low."""
    return [
        spec
        for spec in cluster.specs
        if spec.kind not in cluster.limits.hourly_costs
        and (price := cluster.ledger.prices.get(get_price_key(spec)))
        and provider.is_price_too_low(spec, price)
    ]


def add_prices(
    cluster: ClusterRecord, provider: CloudProvider, specs: list[NodeSpec], now: float
) -> ClusterRecord:
    """Return the record with prices for `specs`, whose flavors were set outside ElastiCluster."""
    lookup = PriceLookup()
    if provider.has_prices():
        lookup.request(provider, specs, now)
    return lookup.apply(cluster, _TIMEOUT)


class PriceLookup:
    def __init__(self) -> None:
        self._too_low: set[str] = set()
        self._prices: dict[str, Price] = {}
        self._thread: threading.Thread | None = None

    def start(self, cluster: ClusterRecord, provider: CloudProvider, now: float, *, refresh: bool) -> None:
        """Start a background lookup of the prices that are missing, too low or at least a week old.

        With `refresh`, recent prices are looked up too. Prices set in the configuration are never looked up.
        """
        if not provider.has_prices():
            return
        specs = {
            (get_price_key(spec), repr(spec.extra)): spec  # after an edit, a kind can be in several markets
            for spec in cluster.specs
            if spec.kind not in cluster.limits.hourly_costs
        }
        recent = {key for key, price in cluster.ledger.prices.items() if now - price.fetched < _MAX_AGE}
        self._too_low = {*map(get_price_key, find_underpriced(cluster, provider))}
        recent -= self._too_low
        wanted = [spec for (key, _), spec in specs.items() if refresh or key not in recent]
        self.request(provider, wanted, now)

    def request(self, source: CloudProvider, specs: list[NodeSpec], now: float) -> None:
        if specs:
            self._thread = threading.Thread(target=self._fetch, args=(source, specs, now), daemon=True)
            self._thread.start()

    def apply(self, cluster: ClusterRecord, timeout: float = 0) -> ClusterRecord:
        """Wait up to `timeout` seconds for the lookup; return the record with the prices found so far."""
        if not self._thread:
            return cluster
        self._thread.join(timeout)
        prices = {**cluster.ledger.prices, **self._prices}
        cluster = replace(cluster, ledger=replace(cluster.ledger, prices=prices))
        return note_cost_gap(cluster) if self._too_low else cluster

    def _fetch(self, source: CloudProvider, specs: list[NodeSpec], now: float) -> None:
        for spec in specs:
            try:
                price = source.get_price(spec)
            except CloudProviderError as error:
                log.info("Cannot look up the price of %s: %s", spec.flavor, error.message)
                continue
            known = self._prices.get(get_price_key(spec))
            if price and price.hourly > (
                known.hourly if known else 0
            ):  # price lists use zero as a placeholder
                self._prices[get_price_key(spec)] = replace(price, fetched=now)
