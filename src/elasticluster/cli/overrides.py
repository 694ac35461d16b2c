"""The options with which ``start`` and ``run`` deviate from a template."""

from __future__ import annotations

from typing import Any


def add_override_options(parser: Any) -> None:
    parser.add_argument(
        "--nodes", metavar="N1:KIND1[,N2:KIND2,…]", help="Override the template's node counts."
    )
    parser.add_argument(
        "--set",
        action="append",
        default=[],
        metavar="[KIND.]KEY=VALUE",
        help="Override a key of the template for this cluster; can be repeated.",
    )


def read_override_options(params: Any) -> dict[str, Any]:
    """Return the options as keyword arguments for :meth:`Creator.create_cluster`."""
    from elasticluster.config.counts import parse_node_counts
    from elasticluster.config.overrides import parse_assignments

    counts = {} if params.nodes is None else parse_node_counts(params.nodes)
    return {"counts": counts, "overrides": parse_assignments(params.set)}
