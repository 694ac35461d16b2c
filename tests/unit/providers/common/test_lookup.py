"""Name resolution and suggestions for unknown names."""

from __future__ import annotations

from dataclasses import dataclass

import pytest
from tests.clouds.assertions import assert_mentions
from tests.support.snapshots import Snapshot

from elasticluster.exceptions import SubnetError
from elasticluster.providers.common.lookup import select_by_id_or_name, suggest_names

MANY = [f"n{i:02}" for i in range(12)]


@pytest.mark.parametrize(
    ("wanted", "known", "what", "values"),
    [
        ("smal", ["tiny", "small"], "sizes", ["'small'", "small, tiny"]),
        ("huge", ["tiny", "", "tiny"], "flavors", ["tiny"]),
        ("Small", ["small"], "sizes", ["'small'"]),
        ("x", [], "flavors", []),
        ("zzz", MANY, "sizes", MANY),
    ],
    ids=["nearest", "none is near", "other case", "nothing is known", "many"],
)  # fmt: skip
def test_suggestion_lists_the_closest_match_and_alternatives(
    wanted: str, known: list[str], what: str, values: list[str], snapshot: Snapshot
) -> None:
    assert suggest_names(wanted, known, what) == (snapshot(what, *values) if known else "")


@pytest.mark.parametrize("wanted", ["z1d.larg", "zld.large", "Z1D", "z1d-large"])
def test_hint_shortens_a_long_list_to_the_most_similar_names(wanted: str) -> None:
    sizes = ("small", "large", "xlarge")
    known = [f"{family}{number}.{size}" for family in "cmr" for number in range(100) for size in sizes]
    hint = suggest_names(wanted, [*known, "z1d.large"], "flavors")
    assert "z1d.large" in hint.rpartition(":")[2]
    assert "901" in hint
    assert hint.count(",") < 10


@dataclass(frozen=True)
class Network:
    id: str
    name: str


def test_resource_lookup_prefers_an_id_match_and_rejects_ambiguous_or_unknown_names() -> None:
    networks = [Network("a", "b"), Network("b", "twin"), Network("c", "twin"), Network("d", "")]
    assert select_by_id_or_name("b", networks, "nets", SubnetError, "").id == "b"
    with pytest.raises(SubnetError) as several:
        select_by_id_or_name("twin", networks, "nets", SubnetError, "")
    assert_mentions(str(several.value), "twin", "b, c")
    with pytest.raises(SubnetError) as none:
        select_by_id_or_name("twni", networks, "nets", SubnetError, "There is no such net.")
    assert_mentions(str(none.value), "'twin'", "b, d, twin")
