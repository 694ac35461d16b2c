"""The installer replaces the autoscaler's software and files only with complete copies."""

import contextlib
import io
import sys
from types import SimpleNamespace

import pytest

from elasticluster._node.autoscaler import installer
from elasticluster.cluster._frontend.bundle import Bundle


class Frontend:
    """A frontend below a temporary directory. The command that contains the word `failing` fails."""

    def __init__(self, root, patch):
        self.failing, self._patch = None, patch
        for name, path in {"VERSIONS": "opt", "CURRENT": "opt/current", "INPUTS": "in", "UNITS": "u"}.items():
            patch.setattr(installer, name, root / path)
        patch.setattr(installer, "run", self._run)
        patch.setattr(installer, "as_account", contextlib.nullcontext)

    def send(self, verb, content, count=2, **args):
        data = io.BytesIO()
        Bundle({installer.LOCK_FILE: b"", "module.py": content}).pack(data)
        self._patch.setattr(sys, "stdin", SimpleNamespace(buffer=io.BytesIO(data.getvalue())))
        verb("digest", count, **args)

    def _run(self, *command, **_options):
        if self.failing in command:
            raise installer.InstallError(f"{self.failing} failed")
        if "venv" in command:
            (command[-1] / "lib/python3/site-packages").mkdir(parents=True)
        return ""


@pytest.fixture
def frontend(tmp_path, monkeypatch):
    return Frontend(tmp_path, monkeypatch)


@pytest.mark.parametrize("verb", [installer.install, installer.repair])
@pytest.mark.parametrize("failing", ["venv", "pip", "sync"])
def test_failed_reinstallation_keeps_the_current_version(frontend, verb, failing):
    frontend.send(installer.install, b"old", proxy="")
    installer.switch("digest")
    module = installer.CURRENT / "lib/python3/site-packages/module.py"
    (installer.CURRENT / "stray").touch()
    frontend.failing = failing
    with pytest.raises(installer.InstallError):
        frontend.send(verb, b"new", proxy="")
    assert module.read_text() == "old"

    frontend.failing = None
    frontend.send(verb, b"new", proxy="")
    assert module.read_text() == "new"
    assert installer.is_intact(installer.CURRENT)
    assert {path.name for path in installer.VERSIONS.iterdir()} == {"current", "digest"}


def test_truncated_upload_keeps_the_files_in_use(frontend):
    frontend.send(installer.upload, b"old")
    with pytest.raises(installer.InstallError):
        frontend.send(installer.upload, b"new", count=3)
    assert (installer.INPUTS / "digest/module.py").read_text() == "old"


def test_stray_file_beside_the_versions_does_not_fail_an_upgrade(frontend):
    frontend.send(installer.install, b"new", proxy="")
    (installer.VERSIONS / "notes").touch()
    installer.switch("digest")
    assert installer.is_intact(installer.CURRENT)
