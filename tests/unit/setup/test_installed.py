"""Ansible is found wherever pip has put it."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.exceptions import AnsibleError
from elasticluster.model import ClusterRecord
from elasticluster.providers.ansible_provider import AnsibleSetupProvider
from elasticluster.setup.installed import ansible_playbook


def test_bundled_ansible_is_used_regardless_of_the_environment(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    for name in ("ansible", "jinja2"):
        (tmp_path / f"{name}.py").write_text("raise RuntimeError('that of somebody else')")
    monkeypatch.setenv("PYTHONPATH", str(tmp_path))
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setenv("PYTHONWARNINGS", "error")
    monkeypatch.setenv("PATH", os.defpath)
    monkeypatch.setenv("LC_ALL", "C.UTF-8")
    monkeypatch.setattr(sys, "executable", "/usr/sbin/web-server")  # as where Python is embedded
    done = subprocess.run([*ansible_playbook(), "--version"], capture_output=True, text=True, check=False)
    assert done.stderr == ""
    assert done.stdout.startswith("ansible-playbook [core ")


def test_missing_ansible_is_reported_before_creating_instances(
    monkeypatch: pytest.MonkeyPatch, cluster: ClusterRecord, snapshot: Snapshot
) -> None:
    monkeypatch.setattr(sys, "path", [path for path in sys.path if "site-packages" not in path])
    with pytest.raises(AnsibleError) as caught:
        AnsibleSetupProvider({"frontend": ["slurm_master"], "compute": ["slurm_worker"]}).check(cluster)
    assert caught.value.message == snapshot(sys.prefix)
    program = f"{sys.prefix}/bin/python{sys.version_info.major}.{sys.version_info.minor}"
    assert caught.value.hint == f"Run `{program} -m pip install ansible-core`."
