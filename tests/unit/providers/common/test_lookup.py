"""Names to ids, and what is said where a name is unknown to a cloud."""

from __future__ import annotations

from dataclasses import dataclass

import pytest
from tests.clouds.assertions import assert_mentions

from elasticluster.exceptions import SubnetError
from elasticluster.providers.common.lookup import choose, suggestion

MANY = [f"n{i:02}" for i in range(12)]


@pytest.mark.parametrize(
    ("wanted", "known", "what", "said"),
    [
        ("smal", ["tiny", "small"], "sizes", "Did you mean 'small'? These sizes exist: small, tiny."),
        ("huge", ["tiny", "", "tiny"], "flavors", "These flavors exist: tiny."),
        ("Small", ["small"], "sizes", "Did you mean 'small'? These sizes exist: small."),
        ("x", [], "flavors", ""),
        ("zzz", MANY, "sizes", f"These sizes exist: {', '.join(MANY[:10])} and 2 more."),
    ],
    ids=["nearest", "none is near", "other case", "nothing is known", "many"],
)  # fmt: skip
def test_suggestion_names_the_nearest_and_some_of_the_others(
    wanted: str, known: list[str], what: str, said: str
) -> None:
    assert suggestion(wanted, known, what) == said


@dataclass(frozen=True)
class Thing:
    id: str
    name: str


def test_id_wins_over_names_and_a_name_of_several_is_refused() -> None:
    things = [Thing("a", "b"), Thing("b", "twin"), Thing("c", "twin"), Thing("d", "")]
    assert choose("b", things, "nets", SubnetError, "").id == "b"
    with pytest.raises(SubnetError) as several:
        choose("twin", things, "nets", SubnetError, "")
    assert_mentions(str(several.value), "twin", "b, c")
    with pytest.raises(SubnetError) as none:
        choose("twni", things, "nets", SubnetError, "There is no such net.")
    assert_mentions(str(none.value), "'twin'", "b, d, twin")
