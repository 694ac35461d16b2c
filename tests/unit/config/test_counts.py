import pytest
from hypothesis import given
from hypothesis import strategies as st
from tests.support.snapshots import Snapshot

from elasticluster.config.counts import parse_node_counts
from elasticluster.exceptions import UsageError

KINDS = ("frontend", "compute")


def message(text: str, kinds: tuple[str, ...] | None = KINDS) -> str:
    with pytest.raises(UsageError) as caught:
        parse_node_counts(text, kinds)
    return caught.value.message


def test_node_counts_keep_their_order() -> None:
    counts = parse_node_counts(" 10:hadoop-data , 0:compute,1:frontend ")
    assert list(counts.items()) == [("hadoop-data", 10), ("compute", 0), ("frontend", 1)]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("", ["--nodes", "NUMBER:KIND"]),
        ("2compute", ["--nodes", "NUMBER:KIND", "2compute"]),
        ("2:", ["--nodes", "NUMBER:KIND", "2:"]),
        (":compute", ["--nodes", "NUMBER:KIND", ":compute"]),
        ("2:compute,", ["--nodes", "NUMBER:KIND"]),
        ("two:compute", ["--nodes", "two:compute", "two"]),
        ("1.5:compute", ["--nodes", "1.5:compute", "1.5"]),
        ("-1:compute", ["--nodes", "-1:compute", "0", "-1"]),
        ("100001:compute", ["--nodes", "100001:compute", "100000", "100001"]),
        ("2:compte", ["--nodes", "compte", "compute"]),
        ("2:gpu", ["--nodes", "gpu"]),
        ("2:compute,3:compute", ["--nodes", "compute"]),
        ("x,-1:compute", ["--nodes", "NUMBER:KIND", "x", "-1:compute", "0", "-1"]),
    ],
)
def test_invalid_counts_produce_precise_errors(text: str, expected: list[str], snapshot: Snapshot) -> None:
    assert message(text) == snapshot(*expected)


def test_any_valid_node_kind_name_is_accepted_if_no_known_kinds_are_given(snapshot: Snapshot) -> None:
    assert parse_node_counts("1:gpu") == {"gpu": 1}
    assert message("1:gpu2", None) == snapshot("--nodes", "gpu2")


def test_error_hint_lists_the_option_and_node_kinds(snapshot: Snapshot) -> None:
    with pytest.raises(UsageError) as caught:
        parse_node_counts("x", KINDS, option="--add")
    assert caught.value.message == snapshot("--add", "NUMBER:KIND", "x")
    assert caught.value.hint == snapshot("--add", "2:compute,1:frontend", "frontend", "compute")


@given(text=st.text() | st.from_regex(r"(-?[0-9]{1,30}:[a-z0-9-]*,?){0,4}", fullmatch=True))
def test_arbitrary_input_yields_counts_or_a_usage_error(text: str) -> None:
    try:
        counts = parse_node_counts(text)
    except UsageError:
        return
    assert counts
    assert all(number >= 0 for number in counts.values())
