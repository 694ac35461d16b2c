"""A stored history of version 1 stays readable."""

import json
import shutil

from tests.simulation.world import create_world
from tests.support.paths import RELEASED


def test_logs_and_usage_commands_read_history_from_an_earlier_release(tmp_path):
    with create_world("fake", tmp_path) as world:
        shutil.copytree(
            RELEASED / "d9621d3a/history", world.storage() / ".history", copy_function=shutil.copyfile
        )
        assert len(json.loads(world.ok("logs a --json"))["events"]) == 9
        assert "Instance toy-3" in world.ok("logs a --node compute002")
        (usage,) = json.loads(world.ok("usage a --jobs --json"))
    assert (usage["state"], round(usage["node_hours"]), round(usage["cost"])) == ("stopped", 2, 4)
    assert usage["users"] == [{"user": "alice", "jobs": 1, "cpu_hours": 2.0, "efficiency": 0.75}]
    assert [(job["name"], job["peak_memory"]) for job in usage["jobs"]] == [("align", 2**30)]
