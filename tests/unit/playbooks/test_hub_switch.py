"""Switching the hub to upgraded environments, with failures and interruptions at each step."""

import errno
import shutil
from pathlib import Path

import pytest

from elasticluster.playbooks.nodelib import Result
from elasticluster.playbooks.software.roles.jupyterhub.files import switch, upgrade

EXIT_LOG = """\
[C 2027-01-15 09:00:10.000 JupyterHub app:3872] Failed to start proxy
    Traceback (most recent call last):
    {}
[I 2027-01-15 09:00:10.100 JupyterHub proxy:900] Cleaning up proxy[71]...
2027-01-15T09:00:10.200Z [ConfigProxy] warn: Terminated
"""
TIMED_OUT = "TimeoutError: Server at 127.0.0.1:8000 didn't respond in 10 seconds"


class PowerFailure(BaseException):
    pass


class Node:
    """A hub and a proxy, each with an upgraded copy. The new hub migrates the database."""

    def __init__(self, root, monkeypatch):
        self.hub, self.proxy, self.database = root / "hub", root / "proxy", root / switch.DATABASE[0]
        self.running, self.is_broken, self.migrates = "old", False, True
        self.exits, self.log = [], ""  # the exception that ends each of the new hub's first starts
        self.database.write_text("old")
        for prefix in (self.hub, self.proxy):
            for directory, version in ((prefix, "old"), (switch.get_new(prefix), "new")):
                directory.mkdir()
                (directory / "version").write_text(version)
        monkeypatch.setattr(switch, "STATE", root)
        monkeypatch.setattr(switch, "SNAPSHOT", root / "snapshot")
        monkeypatch.setattr(upgrade, "SNAPSHOT", root / "snapshot")
        monkeypatch.setattr(upgrade, "UPDATE_ID", root / "update-id")
        monkeypatch.setattr(switch, "run", self.run)
        monkeypatch.setattr(switch.os, "sync", lambda: None)

    def run(self, *command, **_options):
        if "stop" in command:
            self.running = ""
        elif "start" in command:
            version = (self.hub / "version").read_text()
            self.running = "" if self.is_broken and version == "new" else version
            if self.exits and version == "new":
                self.running, self.log = "", EXIT_LOG.format(self.exits.pop(0))
        elif command[0] == "journalctl":
            return Result(0, self.log, "", "", timed_out=False)
        elif command == ("probe",):
            return Result(0, "", "", "" if self.running else "connection refused", timed_out=False)
        elif "upgrade-db" in command and self.migrates:
            self.database.write_text("new")
        elif command[0] == "cp":
            shutil.copytree(*command[-2:])
        return Result(0, "active" if self.running else "failed", "", "", timed_out=False)

    def switch(self):
        switch.switch(dict.fromkeys([self.hub, self.proxy], switch.HUB), self.hub, "probe")

    def set_up_without_an_update(self):
        environments = {"hub": self.hub, "proxy": {"prefix": self.proxy}, "caddy": {"prefix": self.hub / "x"}}
        fields = dict.fromkeys(upgrade.Request._fields, "") | environments | {"probe": "probe"}
        return upgrade.upgrade(upgrade.Request(**fields))

    def lose_power_in(self, function, monkeypatch):
        def fail(*_arguments):
            raise PowerFailure

        with monkeypatch.context() as patch, pytest.raises(PowerFailure):  # noqa: PT012
            patch.setattr(switch, function, fail)
            self.switch()
        self.run("start")

    def list_versions(self):
        files = (self.hub / "version", self.proxy / "version", self.database)
        return {self.running, *(file.read_text() for file in files)}


@pytest.mark.parametrize("is_broken", [False, True], ids=["working", "broken"])
@pytest.mark.parametrize("in_image", [False, True], ids=["disk", "image"])
@pytest.mark.parametrize("renames", range(12))
def test_hub_ends_up_running_one_version_wherever_the_power_fails(
    tmp_path, monkeypatch, renames, in_image, is_broken
):
    node, rename, count = Node(tmp_path, monkeypatch), Path.rename, iter(range(100))
    node.is_broken = is_broken

    def rename_or_fail(path, target):
        if next(count) == renames:
            raise PowerFailure
        if in_image and target.suffix == ".old" and path.suffix != ".partial":
            raise OSError(errno.EXDEV, "Invalid cross-device link")
        return rename(path, target)

    def switch_until_finished():
        try:
            node.switch()
        except PowerFailure:
            node.switch()

    monkeypatch.setattr(Path, "rename", rename_or_fail)
    if is_broken:
        with pytest.raises(switch.UpgradeError, match="exited"):
            switch_until_finished()
    else:
        switch_until_finished()
    assert node.list_versions() == {"old" if is_broken else "new"}
    assert not switch.SNAPSHOT.exists()


def test_new_hub_that_has_run_since_a_power_failure_is_accepted_without_a_restart(tmp_path, monkeypatch):
    node = Node(tmp_path, monkeypatch)
    node.lose_power_in("start", monkeypatch)
    assert node.set_up_without_an_update() == {"changed": True}
    assert node.list_versions() == {"new"}
    assert sorted(path.name for path in tmp_path.iterdir()) == ["hub", "jupyterhub.sqlite", "proxy"]
    assert node.set_up_without_an_update() == {"changed": False}


@pytest.mark.parametrize(("step", "migrates"), [("start", False), ("set_aside", True)])
def test_late_rollback_keeps_what_the_hub_has_stored_since_the_power_failed(
    tmp_path, monkeypatch, step, migrates
):
    node = Node(tmp_path, monkeypatch)
    node.migrates = migrates
    node.lose_power_in(step, monkeypatch)
    node.database.write_text("weeks later")
    node.running, node.is_broken = "", True
    with pytest.raises(switch.UpgradeError, match="exited"):
        node.switch()
    assert node.list_versions() == {"old", "weeks later"}


def test_failure_claims_the_previous_version_only_if_it_is_back(tmp_path, monkeypatch):
    node = Node(tmp_path, monkeypatch)
    node.is_broken = True
    node.lose_power_in("move_back", monkeypatch)
    assert "unfinished" in upgrade.describe_failure(OSError("cause"))
    with pytest.raises(switch.UpgradeError) as failure:
        node.set_up_without_an_update()
    assert "keeps its previous version" in upgrade.describe_failure(failure.value)
    assert node.list_versions() == {"old"}


def test_hub_that_keeps_giving_up_on_a_slow_proxy_is_upgraded(tmp_path, monkeypatch):
    node = Node(tmp_path, monkeypatch)
    node.exits = [TIMED_OUT] * 5
    node.switch()
    assert node.list_versions() == {"new"}


@pytest.mark.parametrize(
    ("exception", "seconds"), [("RuntimeError: Proxy failed to start with exit code 1", 600), (TIMED_OUT, 0)]
)
def test_rollback_names_the_exception_that_ended_the_hub(tmp_path, monkeypatch, exception, seconds):
    node = Node(tmp_path, monkeypatch)
    node.exits = [exception] * 2
    monkeypatch.setattr(switch, "TIMEOUT", seconds)
    with pytest.raises(switch.UpgradeError, match=f"exited: {exception}"):
        node.switch()
    assert node.list_versions() == {"old"}
