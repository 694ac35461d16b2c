"""A missing roster is reported once: as an error for a new cluster, and as a warning for a stored one."""

import pytest
from tests.simulation.world import create_world


def test_missing_roster_is_reported_once(tmp_path, caplog):
    roster = tmp_path / "class.csv"
    roster.write_text("ada@example.org\n")
    with create_world("fake", tmp_path) as world:
        world.config["cluster/a"]["global_var_common_guests"] = str(roster)
        world.ok("start a")
        roster.unlink()
        assert (world.ok("setup a") + caplog.text).count("class.csv") == 1
        caplog.clear()
        assert (world.run("start a --name new").output + caplog.text).count("class.csv") == 1


@pytest.mark.parametrize("before", ["class.csv", "[ada, bob]"])
def test_new_roster_that_is_missing_is_an_error(tmp_path, before):
    with create_world("fake", tmp_path) as world:
        template, old, new = world.config["cluster/a"], tmp_path / "class.csv", tmp_path / "new.csv"
        old.write_text("ada@example.org\nbob@example.org\n")
        template["global_var_common_guests"] = str(old) if before == old.name else before
        world.ok("start a")
        template["global_var_common_guests"] = str(new)
        for command in ("setup a", "start a --dry-run", "start a", "setup a"):
            result = world.run(command)
            assert (result.code, "new.csv" in result.output) == (78, True)
        assert "new.csv" in world.ok("status a")

        new.write_text("ada@example.org\n")
        world.ok("setup a")
        new.unlink()
        world.ok("setup a")
        assert "bob@" not in str(world.records()["a"].setup.args)

        template["global_var_common_guests"] = str(tmp_path / "typo.csv")
        world.ok("pause a --yes")
        world.ok("stop a --yes")


def test_edited_roster_is_summarized_by_the_rows_that_differ(tmp_path):
    roster, rows = tmp_path / "class.csv", [f"student-{letter}@example.org\n" for letter in "abcdefghijk"]
    roster.write_text("".join(rows[:-1]))
    with create_world("fake", tmp_path) as world:
        world.config["cluster/a"]["global_var_common_guests"] = str(roster)
        world.ok("start a")
        roster.write_text("".join(rows[1:]))
        change = "10 guests, including student-a@example.org -> 10 guests, including student-k@example.org"
        assert change in world.ok("setup a")
