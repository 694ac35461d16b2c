"""Roles tell the engine about the settings that they could not apply."""

import fnmatch
from pathlib import Path

import pytest
from tests.support.playbooks.local_play import play, step

from elasticluster.engine.events import NotApplied, Warned
from elasticluster.setup import events

pytestmark = pytest.mark.integration
NODES = "big001, compute001, frontend001"


def printed(*lines):
    return {"stdout": "\n".join(lines), "stdout_lines": lines}


def run(tmp_path, monkeypatch, *steps):
    """Return the warnings of a play, whose events arrive on stderr."""
    monkeypatch.setenv("ANSIBLE_CALLBACK_PLUGINS", str(Path(events.__file__).with_name("callback")))
    monkeypatch.setenv("ANSIBLE_CALLBACKS_ENABLED", "elasticluster_events")
    monkeypatch.setenv("ELASTICLUSTER_EVENTS_FD", "2")
    done = play(tmp_path, *steps)
    assert done.returncode == 0, done.stdout + done.stderr
    emitted, reader = [], events.PlaybookEvents()
    for line in (line for line in done.stderr.splitlines() if line.startswith("{")):
        reader.read(line, emitted.append)
    return [event for event in emitted if isinstance(event, Warned)]


def test_deferred_settings_are_reported_with_their_names(tmp_path, monkeypatch):
    facts = {
        "elasticluster_storage_scratch": printed("deferred Jobs run."),
        "elasticluster_storage_buckets": printed("changed", "deferred /a is busy.", "warning It is empty."),
        "common_quotas": printed("deferred no module"),
        "common_missing": printed("outdated"),
        "common_archive": {"name": "spark", "version": "4"},
    }
    names = (
        "Report the changes that have to wait",
        "Report the limits that this node cannot enforce",
        "Report a disk limit that a later setup can apply",
        "Report that the installed release came from another archive",
    )
    *others, archive = run(tmp_path, monkeypatch, {"ansible.builtin.set_fact": facts}, *map(step, names))
    assert others == [
        NotApplied(f"{NODES}: Jobs run.", "scratch"),
        NotApplied(f"{NODES}: /a is busy.", "buckets"),
        NotApplied(f"{NODES}: common_user_disk is not enforced: no module", "common_user_disk"),
    ]
    keys = [f"global_var_spark_{name}" for name in ("archive", "checksum", "check_timeout", "conf")]
    assert fnmatch.filter(keys, archive.setting) == keys[:2]


def test_limit_that_a_node_can_never_enforce_is_only_a_warning(tmp_path, monkeypatch):
    facts = {"common_quotas": printed("containers have no disk quotas")}
    names = (
        "Report the changes that have to wait",
        "Report the limits that this node cannot enforce",
        "Report a disk limit that a later setup can apply",
    )
    warnings = run(tmp_path, monkeypatch, {"ansible.builtin.set_fact": facts}, *map(step, names))
    assert [type(event) for event in warnings] == [Warned] * 3
