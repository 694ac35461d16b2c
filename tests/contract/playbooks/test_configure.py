"""The module that writes files, and what is shown of them, by the real Ansible on this computer."""

from __future__ import annotations

import grp
import os
import pwd
from pathlib import Path
from typing import Any

import pytest
from tests.support.playbooks.local_play import play

from elasticluster.setup.settings import PLAYBOOKS

pytestmark = pytest.mark.integration


KEY = "0123456789abcdef" * 4


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return a folder whose plays find the module; each tells all that it can."""
    monkeypatch.setenv("ANSIBLE_LIBRARY", str(PLAYBOOKS / "library"))
    monkeypatch.setenv("ANSIBLE_VERBOSITY", "3")
    return tmp_path


def owned(**file: str) -> dict[str, str]:
    """Return a file that belongs to whoever runs the test."""
    owner, group = pwd.getpwuid(os.getuid()).pw_name, grp.getgrgid(os.getgid()).gr_name
    return {"owner": owner, "group": group, **file}


def writing(file: dict[str, str], text: str) -> dict[str, Any]:
    """Return a step that writes a file."""
    return {
        "elasticluster_files": {"files": [{**file, "content": text}]},
        "run_once": True,
    }


def test_invalid_content_does_not_replace_existing_file(folder: Path) -> None:
    path = folder / "kept"
    validate = "sh -c 'grep right %s || { echo %s: line 1 >&2; exit 3; }'"
    file = owned(path=str(path), validate=validate)
    steps = [writing(file, text) for text in ("all right", "all wrong")]
    done = play(folder, *steps)
    assert f'"msg": "{path}: line 1"' in done.stdout
    assert path.read_text() == "all right\n"
    assert list(folder.glob(".elasticluster-*")) == []


def test_secret_is_written_but_not_displayed(folder: Path) -> None:
    secret = owned(path=str(folder / "kept"), mode="0400")
    done = play(folder, writing(secret, f"{KEY}\n{KEY}"))
    assert done.returncode == 0, done.stdout + done.stderr
    assert (folder / "kept").read_text() == f"{KEY}\n{KEY}\n"
    assert KEY not in done.stdout
    assert '"written": ' in done.stdout


@pytest.mark.parametrize("pipelining", ["True", "False"])
def test_quotes_backslashes_and_unicode_are_written_to_the_file_verbatim(folder, monkeypatch, pipelining):
    monkeypatch.setenv("ANSIBLE_PIPELINING", pipelining)
    (folder / "json.py").write_text("raise SystemExit('imported from the working directory')")
    text = '""" \\" \\\\ \'\'\' \\u00e9 é 🐍 <<INCLUDE_ANSIBLE_MODULE_JSON_ARGS>> \\'
    done = play(folder, writing(owned(path=str(folder / "kept")), text))
    assert done.returncode == 0, done.stdout + done.stderr
    assert (folder / "kept").read_text() == f"{text}\n"


def test_check_mode_reports_changes_without_making_them(folder):
    old, new = folder / "old", folder / "new"
    old.write_text("text\n")
    old.chmod(0o600)
    steps = [writing(owned(path=str(path)), "text") | {"check_mode": True} for path in (old, new)]
    assert "changed=2" in play(folder, *steps).stdout
    assert old.stat().st_mode & 0o777 == 0o600
    assert not new.exists()


def test_unknown_option_is_rejected_without_showing_the_content(folder):
    done = play(folder, writing(owned(path=str(folder / "kept"), onwer="root"), KEY))
    assert "Unsupported parameters" in done.stdout
    assert "onwer" in done.stdout
    assert KEY not in done.stdout + done.stderr


def test_task_can_be_retried(folder):
    file = owned(
        path=str(folder / "kept"), validate=f"sh -c 'test -e {folder}/seen || ! touch {folder}/seen'"
    )
    done = play(folder, writing(file, "text") | {"retries": 1, "delay": 0})
    assert done.returncode == 0, done.stdout + done.stderr
    assert (folder / "kept").read_text() == "text\n"
