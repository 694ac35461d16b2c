"""Switching the hub to upgraded environments, with failures and interruptions at each step."""

import errno
import shutil
from pathlib import Path

import pytest

from elasticluster.playbooks.nodelib import Result
from elasticluster.playbooks.software.roles.jupyterhub.files import switch


class PowerFailure(BaseException):
    pass


class Node:
    """A hub and a proxy, each with an upgraded copy. The new hub migrates the database."""

    def __init__(self, root, monkeypatch):
        self.hub, self.proxy, self.database = root / "hub", root / "proxy", root / switch.DATABASE[0]
        self.running, self.is_broken = "old", False
        self.database.write_text("old")
        for prefix in (self.hub, self.proxy):
            for directory, version in ((prefix, "old"), (switch.get_new(prefix), "new")):
                directory.mkdir()
                (directory / "version").write_text(version)
        monkeypatch.setattr(switch, "STATE", root)
        monkeypatch.setattr(switch, "SNAPSHOT", root / "snapshot")
        monkeypatch.setattr(switch, "run", self.run)
        monkeypatch.setattr(switch.os, "sync", lambda: None)

    def run(self, *command, **_options):
        if "stop" in command:
            self.running = ""
        elif "start" in command:
            version = (self.hub / "version").read_text()
            self.running = "" if self.is_broken and version == "new" else version
        elif "upgrade-db" in command:
            self.database.write_text("new")
        elif command[0] == "cp":
            shutil.copytree(*command[-2:])
        return Result(0, "active" if self.running else "failed", "", "", timed_out=False)

    def switch(self):
        switch.switch(dict.fromkeys([self.hub, self.proxy], switch.HUB), self.hub, "probe")

    def list_versions(self):
        files = (self.hub / "version", self.proxy / "version", self.database)
        return {self.running, *(file.read_text() for file in files)}


@pytest.mark.parametrize("is_broken", [False, True], ids=["working", "broken"])
@pytest.mark.parametrize("in_image", [False, True], ids=["disk", "image"])
@pytest.mark.parametrize("renames", range(10))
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
