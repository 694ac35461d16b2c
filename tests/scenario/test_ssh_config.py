"""`ssh-config`: host aliases, output files and errors."""

import os
import stat
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.model import NodeState

KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4f"


@pytest.fixture
def cluster(stored, home):
    """Return a function that stores a cluster in which all nodes but the last have addresses."""

    def store(name="slurm"):
        cluster = stored(name)
        cluster.key_pair()
        *up, _ = cluster.get_all_nodes()
        for number, node in enumerate(up):
            where = {"public_ip": "127.0.0.1", "ssh_port": 32768 + number}
            node.record = replace(node.record, state=NodeState.READY, **where)
        cluster.repository.save_or_update(cluster)
        return cluster

    return store


def hosts(text):
    return [line.split()[1:] for line in text.splitlines() if line.startswith("Host ")]


def understood(path, alias):
    done = subprocess.run(["ssh", "-G", "-F", path, alias], capture_output=True, text=True, check=True)
    return dict(line.split(" ", 1) for line in done.stdout.splitlines() if " " in line)


def test_host_aliases_combine_cluster_and_node_names(run, cluster, snapshot: Snapshot):
    cluster()
    result = run("ssh-config", "slurm")
    assert result.returncode == 0
    assert hosts(result.stdout) == [["slurm", "slurm-frontend001"], ["slurm-compute001"]]
    assert result.stderr == snapshot("WARNING", "slurm", "compute002")


def test_bare_option_adds_plain_node_names(run, cluster):
    cluster()
    assert hosts(run("ssh-config", "slurm", "--bare").stdout) == [
        ["slurm", "slurm-frontend001", "frontend001"],
        ["slurm-compute001", "compute001"],
    ]


def test_output_file_is_private_and_accepted_by_openssh(run, cluster, home):
    stored = cluster()
    path = home / "new" / "ssh.conf"
    result = run(
        "-s", os.path.relpath(home / ".elasticluster/storage"), "ssh-config", "slurm", "-o", str(path)
    )
    assert (result.returncode, result.stdout) == (0, "")
    assert stat.S_IMODE(path.stat().st_mode) == 0o600
    found = understood(path, "slurm-compute001")
    assert (found["hostname"], found["port"], found["user"]) == ("127.0.0.1", "32769", "debian")
    assert (found["hostkeyalias"], found["stricthostkeychecking"]) == ("compute001", "true")
    assert found["userknownhostsfile"] == stored.known_hosts_file
    assert found["identityfile"] == stored.key_pair().private_path
    assert found["identitiesonly"] == "yes"


def test_selecting_all_clusters_skips_and_reports_corrupt_records(run, cluster, stored, home):
    cluster("one")
    cluster("two.13_04+x")
    stored("new")
    (home / ".elasticluster/storage/bad.json").write_text("{")
    result = run("ssh-config", "--all")
    assert result.returncode == 0
    assert [names[0] for names in hosts(result.stdout)] == [
        "one",
        "one-compute001",
        "two.13_04+x",
        "two.13_04+x-compute001",
    ]
    assert "bad.json" in result.stderr


def test_ambiguous_alias_is_omitted(run, cluster, snapshot: Snapshot):
    cluster("one")
    cluster("one-frontend001")
    result = run("ssh-config", "one", "one-frontend001", "one", "--bare")
    assert hosts(result.stdout) == [
        ["one"],
        ["one-compute001"],
        ["one-frontend001-frontend001"],
        ["one-frontend001-compute001"],
    ]
    assert result.stderr == snapshot("WARNING", "compute001", "frontend001", "one-frontend001")


def test_multiple_clusters_can_be_specified(run, cluster):
    cluster("one")
    cluster("two")
    assert len(hosts(run("ssh-config", "two", "one").stdout)) == 4


def test_cluster_without_addresses_is_an_error(run, stored, snapshot: Snapshot):
    stored()
    result = run("ssh-config", "slurm")
    assert (result.returncode, result.stdout) == (4, "")
    assert result.stderr == snapshot("slurm", "elasticluster start slurm")


def test_resume_hint_includes_the_storage_path(run, stored, home, snapshot: Snapshot):
    cluster = stored()
    for node in cluster.get_all_nodes():
        node.record = replace(node.record, instance_id="m", state=NodeState.PAUSED)
    cluster.repository.save_or_update(cluster)
    storage = str(home / ".elasticluster/storage")
    assert run("-s", storage, "ssh-config", "slurm").stderr == snapshot(
        f"elasticluster -s {storage} resume slurm"
    )


@pytest.mark.parametrize("args", [(), ("--all", "slurm")])
def test_either_cluster_names_or_all_option_is_required(run, args, snapshot: Snapshot):
    result = run("ssh-config", *args)
    assert result.returncode == 2
    assert result.stderr == snapshot("ssh-config", "--all")


def test_unknown_cluster_and_missing_key_are_errors(run, cluster, snapshot: Snapshot):
    assert run("ssh-config", "x").returncode == os.EX_NOINPUT
    stored = cluster()
    for node in stored.get_all_nodes():
        node.record = replace(node.record, instance_id="m")
    stored.repository.save_or_update(stored)
    os.unlink(stored.key_pair().private_path)  # noqa: PTH108 - it is a text
    result = run("ssh-config", "slurm")
    assert result.returncode == os.EX_UNAVAILABLE
    assert result.stderr == snapshot("slurm")


def test_unwritable_output_file_is_reported(run, cluster, home, snapshot: Snapshot):
    cluster()
    (home / "file").write_text("")
    result = run("ssh-config", "slurm", "-o", str(home / "file" / "x"))
    assert result.returncode == os.EX_DATAERR
    assert result.stderr == snapshot(f"{home}/file/x")
    assert result.stderr == snapshot("--output")


def test_missing_known_hosts_file_is_recreated(run, cluster):
    stored = cluster()
    node = stored.get_node_by_name("compute001")
    node.record = replace(node.record, host_keys=(KEY,))
    stored.repository.save_or_update(stored)
    assert run("ssh-config", "slurm").returncode == 0
    written = Path(stored.known_hosts_file)
    assert written.read_text() == f"compute001,[127.0.0.1]:32769 {KEY}\n"
    assert stat.S_IMODE(written.stat().st_mode) == 0o600


def test_path_with_openssh_variable_syntax_is_rejected(run, cluster, home, snapshot: Snapshot):
    cluster()
    storage = home / "at ${HOME}"
    (home / ".elasticluster/storage").rename(storage)
    result = run("-s", str(storage), "ssh-config", "slurm")
    assert result.returncode == 2
    assert result.stderr == snapshot("OpenSSH", f"{storage}/slurm.known_hosts")


def test_replacing_unrelated_file_requires_overwrite(run, cluster, home, snapshot: Snapshot):
    cluster()
    path = home / "config"
    path.write_text("Host precious\n")
    result = run("ssh-config", "slurm", "-o", str(path))
    assert result.returncode == 2
    assert result.stderr == snapshot(path, "ssh-config", "--output", "--overwrite")
    assert path.read_text() == "Host precious\n"
    assert run("ssh-config", "slurm", "-o", str(path), "--overwrite").returncode == 0
    first = path.read_text()
    assert hosts(first)[0][0] == "slurm"
    cluster("two")
    assert run("ssh-config", "two", "-o", str(path)).returncode == 0  # it is ours by now
    assert hosts(path.read_text())[0][0] == "two"


def test_output_can_be_a_symlink_pipe_or_stdout(run, cluster, home):
    cluster()
    link, pipe = home / "link", home / "pipe"
    link.symlink_to("target")
    os.mkfifo(pipe)
    assert run("ssh-config", "slurm", "-o", str(link)).returncode == 0
    assert link.is_symlink()
    with subprocess.Popen(["cat", pipe], stdout=subprocess.PIPE, text=True) as reader:
        assert run("ssh-config", "slurm", "-o", str(pipe)).returncode == 0
        assert reader.communicate(timeout=20)[0] == (home / "target").read_text()
    assert pipe.is_fifo()
    assert run("ssh-config", "slurm", "-o", "-").stdout == (home / "target").read_text()


def test_cloud_is_queried_only_with_update_option(run, cluster):
    cluster()
    assert run("ssh-config", "slurm").returncode == 0  # there is no engine
    assert run("ssh-config", "--update", "slurm").returncode == os.EX_UNAVAILABLE
