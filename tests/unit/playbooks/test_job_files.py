"""The directories that users share with their jobs, and the account that Spark's jobs run as."""

import json
import os
import subprocess
import tempfile
from pathlib import Path
from types import SimpleNamespace

import pytest

from elasticluster.playbooks.roles.common.files import job_files
from elasticluster.playbooks.roles.spark.files import account

JOB_GID = 60900
ADA, ALAN, SERVICE = (2001, 2001), (2002, 2002), (990, JOB_GID)


@pytest.fixture
def directory(monkeypatch):
    users = {"ada": ADA, "alan": ALAN}
    entries = {name: SimpleNamespace(pw_uid=uid, pw_gid=gid) for name, (uid, gid) in users.items()}
    monkeypatch.setattr(job_files, "pwd", SimpleNamespace(getpwnam=entries.__getitem__))
    with tempfile.TemporaryDirectory(dir="/var/tmp") as home:  # other users cannot enter `tmp_path`
        Path(home).chmod(0o755)
        monkeypatch.setattr(job_files, "DIRECTORY", Path(home, "job-files"))
        yield job_files.DIRECTORY


def succeeds(who, script, directory):
    command = ["sh", "-ec", f"umask 022; cd {directory}; {script}"]
    return not subprocess.run(command, user=who[0], group=who[1], extra_groups=[], check=False).returncode


@pytest.mark.requires("root")
def test_user_and_service_can_change_each_others_files_but_other_users_cannot_read_them(directory, capsys):
    job_files.main(str(JOB_GID), "ada", "alan")
    assert json.loads(capsys.readouterr().out) == {"changed": True, "elasticluster_summary": {"warnings": []}}
    assert succeeds(ADA, "echo 1 >ada/input; mkdir ada/output", directory)
    assert succeeds(SERVICE, "mkdir ada/output/task; cat ada/input >ada/output/task/part", directory)
    assert not succeeds(ALAN, "cat ada/input", directory)
    assert succeeds(ADA, "echo 2 >>ada/output/task/part; rm -r ada/output", directory)


@pytest.mark.requires("root")
def test_second_setup_keeps_the_permissions_that_a_user_chose(directory, capsys):
    job_files.main(str(JOB_GID), "ada")
    (directory / "ada").chmod(0o700)
    job_files.main(str(JOB_GID), "ada")
    assert not json.loads(capsys.readouterr().out.splitlines()[-1])["changed"]
    assert not succeeds(SERVICE, "ls ada", directory)


def test_directory_that_others_can_change_is_not_used(directory, capsys):
    directory.mkdir()
    directory.chmod(0o777)
    job_files.main(str(JOB_GID), "ada")
    (warning,) = json.loads(capsys.readouterr().out)["elasticluster_summary"]["warnings"]
    assert str(directory) in warning
    assert os.listdir(directory) == []  # noqa: PTH208


@pytest.mark.parametrize(
    ("current", "nodes", "work", "expected", "warns"),
    [
        ("", "all", {}, "debian", False),
        ("spark", "all", {}, "debian", False),
        ("spark", "some", {}, "spark", False),
        ("spark", "all", {"activeapps": [{}]}, "spark", True),
        ("spark", "all", {"activedrivers": [{}]}, "spark", True),
    ],
)
def test_spark_changes_its_account_only_when_idle_and_on_all_nodes(
    monkeypatch, capsys, current, nodes, work, expected, warns
):
    monkeypatch.setattr(account, "output", lambda *_: f"{current}\n")
    monkeypatch.setattr(account, "fetch_json", lambda _: {"activeapps": [], "activedrivers": [], **work})
    account.main("debian", nodes)
    result = json.loads(capsys.readouterr().out)
    assert (result["account"], bool(result["elasticluster_summary"]["not_applied"])) == (expected, warns)
