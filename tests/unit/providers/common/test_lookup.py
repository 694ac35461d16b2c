"""Name resolution and suggestions for unknown names."""

from __future__ import annotations

from dataclasses import dataclass

import pytest
from tests.clouds.assertions import assert_mentions
from tests.snapshots import Snapshot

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
        ("zzz", MANY, "sizes", [*MANY[:10], "2"]),
    ],
    ids=["nearest", "none is near", "other case", "nothing is known", "many"],
)  # fmt: skip
def test_suggestion_names_the_nearest_and_some_of_the_others(
    wanted: str, known: list[str], what: str, values: list[str], snapshot: Snapshot
) -> None:
    assert suggest_names(wanted, known, what) == (snapshot(what, *values) if known else "")


@dataclass(frozen=True)
class Network:
    id: str
    name: str


def test_id_wins_over_names_and_a_name_of_several_is_refused() -> None:
    networks = [Network("a", "b"), Network("b", "twin"), Network("c", "twin"), Network("d", "")]
    assert select_by_id_or_name("b", networks, "nets", SubnetError, "").id == "b"
    with pytest.raises(SubnetError) as several:
        select_by_id_or_name("twin", networks, "nets", SubnetError, "")
    assert_mentions(str(several.value), "twin", "b, c")
    with pytest.raises(SubnetError) as none:
        select_by_id_or_name("twni", networks, "nets", SubnetError, "There is no such net.")
    assert_mentions(str(none.value), "'twin'", "b, d, twin")
