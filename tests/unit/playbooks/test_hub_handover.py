"""An interrupted handover neither stops the hub nor deletes the files that it runs from."""

import errno
import json
import os
import signal
from pathlib import Path
from types import SimpleNamespace

import pytest

from elasticluster.playbooks.software.roles.jupyterhub.files import auto_update, seamless, switch, upgrade


class Killed(BaseException):
    pass


class Node:
    """A hub and a proxy with upgraded copies, and the systemd that runs them."""

    def __init__(self, directory):
        self.directory, self.prefixes = directory, [directory / "hub", directory / "proxy"]
        for prefix in self.prefixes:
            for path, version in ((prefix, "old"), (switch.get_new(prefix), "new")):
                path.mkdir()
                (path / "version").write_text(version)
        environments = {name: {"prefix": str(directory / name)} for name in ("proxy", "caddy")}
        fields = dict.fromkeys(upgrade.Request._fields[:-1], "")
        self.request = {**fields, **environments, "hub": str(directory / "hub")}
        self.root = directory / "root"  # what the hub's process sees
        self.state, self.reload = "active", lambda: ""

    def start_successor(self):
        for prefix in self.prefixes:
            view = Path(f"{self.root}{prefix}")
            view.parent.mkdir(parents=True, exist_ok=True)
            view.symlink_to(switch.get_new(prefix))

    def run(self, *command, **_):
        assert not {"stop", "restart"}.intersection(command)
        if command[1] == "reload":
            return SimpleNamespace(error=self.reload())
        answer = ""
        if "--property=ActiveState" in command:
            answer, self.state = self.state, "active"
            if answer == "reloading":
                self.start_successor()
        elif "--property=MainPID" in command:
            answer = f"..{self.directory}" if self.root.exists() else os.getpid()  # as in /proc/PID/root
        return SimpleNamespace(error="", stdout=str(answer))

    def hand_over(self):
        seamless.hand_over(self.prefixes, self.prefixes[0])

    def run_timer(self):
        (path := self.directory / "request.json").write_text(json.dumps(self.request))
        auto_update.main(str(path), "", "")

    def run_setup(self):
        upgrade.upgrade(upgrade.Request(**self.request))

    def assert_settled(self, version):
        assert [path.read_text() for path in self.directory.glob("*/version")] == [version] * 2
        assert all(prefix.exists() for prefix in self.prefixes)
        assert not switch.SNAPSHOT.exists()


@pytest.fixture
def node(tmp_path, monkeypatch):
    node, snapshot = Node(tmp_path), tmp_path / "snapshot"
    replacements = {
        "SNAPSHOT": snapshot,
        "HANDOVER": snapshot / "handover",
        "STATE": tmp_path,
        "SUCCESSOR": tmp_path / "successor",
        "LOCK": tmp_path / "lock",
        "run": node.run,
        **dict.fromkeys(("update", "record_success", "is_quiet"), lambda *_: False),
    }
    for module in (auto_update, seamless, switch, upgrade):
        for name in replacements.keys() & vars(module):
            monkeypatch.setattr(module, name, replacements[name])
    monkeypatch.setattr(os, "sync", lambda: None)
    monkeypatch.setattr(signal, "signal", lambda *_: None)
    return node


@pytest.mark.parametrize("recover", [Node.run_timer, Node.run_setup])
@pytest.mark.parametrize(
    ("hub", "version"), [("successor", "new"), ("reloading", "new"), ("rebooted", "old")]
)
def test_next_run_keeps_the_version_that_is_serving(node, recover, hub, version):
    def die():
        raise Killed

    node.reload = die
    with pytest.raises(Killed):
        node.hand_over()
    if hub == "successor":
        node.start_successor()
    elif hub == "reloading":
        node.state = hub
    recover(node)
    node.assert_settled(version)


@pytest.mark.parametrize("recover", [Node.run_timer, Node.run_setup])
@pytest.mark.parametrize("failing", ["hub", "hub.new", "proxy", "proxy.new", "snapshot"])
def test_next_run_completes_a_failed_move_without_stopping_the_hub(node, monkeypatch, recover, failing):
    def rename(path, target, rename=Path.rename):
        if path.name == failing:
            raise OSError(errno.ENOSPC, "No space left on device")
        return rename(path, target)

    node.reload = node.start_successor
    with monkeypatch.context() as patch:
        patch.setattr(Path, "rename", rename)
        with pytest.raises(OSError, match="No space"):
            node.hand_over()
    recover(node)
    node.assert_settled("new")


@pytest.mark.parametrize("goes_on", [True, False])
def test_failure_of_systemctl_counts_only_if_the_successor_does_not_take_over(node, goes_on):
    node.reload, node.state = lambda: "failed", "reloading" if goes_on else "active"
    if goes_on:
        node.hand_over()
    else:
        with pytest.raises(switch.UpgradeError, match="the new version exited"):
            node.hand_over()
    switch.discard_copies(node.prefixes)
    node.assert_settled("new" if goes_on else "old")
