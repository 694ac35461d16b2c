"""The methods with which a cloud provider supplies prices for budgets."""

from __future__ import annotations

from typing import Protocol, runtime_checkable

from elasticluster.model import NodeSpec, Price


@runtime_checkable
class PriceSource(Protocol):
    """Every cloud provider has these methods, and by default knows no prices. Inheriting is optional."""

    def has_prices(self) -> bool:
        """Return whether :meth:`get_price` may succeed, without calling the cloud."""

    def get_price(self, spec: NodeSpec) -> Price | None:
        """Return the highest possible hourly price for a node with this spec, or None if it is unknown."""
