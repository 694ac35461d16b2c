"""Updating snapshots accepts new wording, but never a wrong value or error type."""

import pytest
from tests.support.snapshots import Snapshot


@pytest.mark.parametrize("text", ["config:41: invalid", "invalid", "", None])
def test_message_lacking_an_expected_value_fails_even_when_updating_snapshots(text: str | None) -> None:
    assert text != Snapshot(["…"], update=True)("config:4")


def test_wrong_error_type_fails_even_when_updating_snapshots() -> None:
    with pytest.raises(KeyError), Snapshot([], update=True).raises(ValueError, "node"):
        raise KeyError("node")


@pytest.mark.parametrize("stored", [[], ["node is away"]])
def test_changed_wording_fails_until_the_snapshot_is_updated(stored: list[str]) -> None:
    assert Snapshot(stored)("node") != "node closed port 40123"
    updated = Snapshot(stored, update=True)("node")
    assert updated == "node closed port 40123"
    assert Snapshot([updated.wording])("node") == "node closed port 50999"
