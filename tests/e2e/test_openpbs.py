"""OpenPBS in containers, installed from a package. The tests run in order."""

from __future__ import annotations

import json
import re
import subprocess
from collections.abc import Iterator
from functools import partial
from typing import Any

import pytest
import yaml
from docker import DockerClient
from tests.support.docs.blocks import run_job_examples
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.job_stream import JOBS, Stream
from tests.support.e2e.nodes import addresses_taken, container
from tests.support.e2e.openpbs import NEEDS_PACKAGE, PACKAGE, image
from tests.support.e2e.progress import wait_for_drain

from elasticluster.setup.settings import PLAYBOOKS

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered, NEEDS_PACKAGE]

CONFIGURATION = """
[cloud/local]
provider=docker

[login/local]
image_user=debian

[setup/openpbs]
frontend_groups=pbspro_master
compute_groups=pbspro_worker
global_var_pbspro_packages={package}
global_var_pbspro_conf={{job_history_duration: '24:00:00'}}
{settings}

[cluster/openpbs]
cloud=local
login=local
setup=openpbs
image_id={image}
flavor=2cpu-2ram
frontend_nodes=1
compute_nodes=2
ssh_to=frontend
"""
TWO_NODES = """
#PBS -N two -j oe
#PBS -l select=2:ncpus=1
pbsdsh hostname
for node in $(cat $PBS_NODEFILE); do ssh $node hostname; done
"""
UNTIL_TOLD = "echo >>{0}.starts; until test -e {0}; do sleep 0.2; done; hostname >{0}.ran"
SPANNING = """
#PBS -r n -j oe -o /dev/null
#PBS -l select=2:ncpus=1
pbsdsh -- sh -c 'echo >>spanning.starts; until test -e spanning; do sleep 0.2; done; hostname >>spanning.ran'
"""
EMPTY = 'jobs=$(qstat) && test -z "$jobs"'
PROLOGUE = "/var/spool/pbs/mom_priv/prologue"
SLOW_RELOAD = """
cd /opt/pbs/sbin
mv {daemon} ..
trap 'mv ../{daemon} .' EXIT
cat >{daemon} <<'EOF'
#!/bin/sh -e
/opt/pbs/{daemon} "$@"
lock=$(systemctl show --property PIDFile --value pbs)
until pid=$(pgrep --pidfile $lock); do sleep 0.1; done
echo $$ >$lock  # stale once this script exits
(sleep 3; echo $pid >$lock) &
EOF
chmod +x {daemon}
touch /etc/pbs.conf
systemctl reload pbs
systemctl is-active pbs
"""


def configure(user: Any, engine: DockerClient, settings: str = "") -> None:
    user.configure(CONFIGURATION.format(package=PACKAGE, image=image(engine.api), settings=settings))


@pytest.fixture(scope="module")
def cluster(new_user: Any, engine: DockerClient) -> Iterator[Any]:
    user = new_user("openpbs")
    configure(user, engine)
    user.started = user.run("start", "openpbs", timeout=1800)
    yield user
    user.run("stop", "--yes", "--force", "openpbs")


def ssh(user: Any, command: str, stdin: str = "") -> str:
    """Run a shell command on the frontend and return its stdout."""
    return user.ok("ssh", "openpbs", "--", command, stdin=stdin)


def as_root(user: Any, engine: DockerClient, node: str, command: str) -> None:
    result = container(engine, user, node).exec_run(["sh", "-ec", command])
    assert result.exit_code == 0, result.output


def submit(user: Any, name: str, node: str, options: str = "") -> str:
    """Submit a job that runs until :func:`end` is called, and return its ID."""
    command = f"qsub -N {name} -j oe -o /dev/null -l select=host={node} {options}"
    return ssh(user, command, stdin=UNTIL_TOLD.format(name)).strip()


def begin(user: Any, name: str, node: str, options: str = "") -> str:
    """Submit a job as :func:`submit` does, and wait for it to start."""
    job = submit(user, name, node, options)
    ssh(user, f"timeout 60 sh -c 'until test -e {name}.starts; do sleep 0.2; done'")
    return job


def count_starts(user: Any, name: str) -> int:
    return int(ssh(user, f"wc -l <{name}.starts"))


def end(user: Any, name: str) -> str:
    """Let a job finish and return the node it ran on."""
    ssh(user, f"touch {name}; timeout 30 sh -c 'until test -s {name}.ran; do sleep 0.2; done'")
    return ssh(user, f"cat {name}.ran").strip()


def workers(user: Any) -> dict[str, str]:
    nodes = json.loads(user.run("status", "--json", "openpbs").stdout)["nodes"]
    return {node["name"]: node["scheduler"]["state"] for node in nodes if node["scheduler"]}


def test_cluster_is_ready_and_a_second_setup_changes_nothing(cluster: Any) -> None:
    said = cluster.started.stdout + cluster.started.stderr
    assert "Your cluster `openpbs` is ready!\n" in said, said
    again = cluster.run("setup", "-v", "openpbs")
    recap = re.findall(r"^(\w+) +: ok=\d+ +changed=(\d+)", again.stdout + again.stderr, re.MULTILINE)
    assert dict(recap) == dict.fromkeys(("frontend001", "compute001", "compute002"), "0")


def test_documented_job_examples_run(cluster: Any) -> None:
    run_job_examples("openpbs.md", partial(ssh, cluster))


def test_job_runs_over_two_nodes(cluster: Any) -> None:
    ssh(cluster, "qsub -W block=true", stdin=TWO_NODES)
    ssh(cluster, "timeout 30 sh -c 'until test -e two.o*; do sleep 0.2; done'")
    assert sorted(ssh(cluster, "cat two.o*").split()) == ["compute001"] * 2 + ["compute002"] * 2


def test_each_job_runs_once_across_reconfigurations(cluster, engine):
    stream = Stream(cluster, "openpbs")
    stream.write_scripts()
    spanning = ssh(cluster, "qsub", stdin=SPANNING).strip()
    stream.wait_until("test -e spanning.starts")
    ssh(cluster, f"qsub -j oe -o /dev/null -J 1-{JOBS} stream.sh")
    for node in ("frontend001", "compute001", "compute002"):  # setup undoes the edit
        as_root(cluster, engine, node, "echo '$logevent 255' >>/var/spool/pbs/mom_priv/config")
    configure(cluster, engine, f"global_var_pbspro_munge_key={'k' * 32}")
    stream.disrupt("setup", "openpbs")
    ssh(cluster, "touch spanning")
    stream.release()
    stream.wait_until(EMPTY)
    assert stream.count("start") == stream.count("end") == dict.fromkeys(range(1, JOBS + 1), 1)
    assert count_starts(cluster, "spanning") == 2
    assert sorted(ssh(cluster, "cat spanning.ran").split()) == ["compute001", "compute002"]
    assert "Exit_status = 0" in ssh(cluster, f"qstat -x -f {spanning}")


def test_job_survives_a_restart_of_all_daemons(cluster, engine):
    job = begin(cluster, "adopted", "compute001", "-r n")
    for node in ("frontend001", "compute001"):
        as_root(cluster, engine, node, "echo '# edited' >>/etc/pbs.conf")
    setup = cluster.run("setup", "openpbs")
    assert setup.returncode == 0, setup.stderr
    assert job in setup.stdout + setup.stderr  # its exit status is lost
    assert workers(cluster)["compute001"] == "busy"
    assert end(cluster, "adopted") == "compute001"
    Stream(cluster, "openpbs").wait_until(EMPTY)
    assert count_starts(cluster, "adopted") == 1


def test_reloading_pbs_while_a_job_starts_neither_reruns_nor_blocks_jobs(cluster, engine):
    as_root(cluster, engine, "compute001", f"printf '#!/bin/sh\\nsleep 20' >{PROLOGUE}; chmod 700 {PROLOGUE}")
    job = submit(cluster, "starting", "compute001", "-r n")
    reload = (
        f"until qstat -f {job} | grep -q 'substate = 41'; do sleep 0.2; done; systemctl --no-block reload pbs"
    )
    ssh(cluster, "sudo timeout 60 sh", stdin=reload)
    Stream(cluster, "openpbs").wait_until('test -z "$(systemctl list-jobs --no-legend pbs.service)"')
    as_root(cluster, engine, "compute001", f"rm {PROLOGUE}")
    begin(cluster, "later", "compute002")
    assert (end(cluster, "starting"), end(cluster, "later")) == ("compute001", "compute002")
    assert "run_count = 1" in ssh(cluster, f"qstat -x -f {job}")


@pytest.mark.parametrize(("node", "daemon"), [("frontend001", "pbs_server"), ("compute001", "pbs_mom")])
def test_reload_waits_for_a_daemon_that_is_slow_to_write_its_pid(cluster, engine, node, daemon):
    begin(cluster, daemon, "compute001", "-r n")
    as_root(cluster, engine, node, SLOW_RELOAD.format(daemon=daemon))
    assert end(cluster, daemon) == "compute001"
    Stream(cluster, "openpbs").wait_until(EMPTY)


def test_lost_jobs_are_reported_and_requeued_but_never_cancelled(cluster, engine):
    lost, unique = begin(cluster, "lost", "compute001"), begin(cluster, "unique", "compute001", "-r n")
    healthy = begin(cluster, "healthy", "compute002")
    crash = "systemctl kill -s KILL pbs || :; systemctl stop pbs; rm -r /var/spool/pbs/mom_priv/jobs/*"
    as_root(cluster, engine, "compute001", crash)
    assert "listed as running" not in cluster.run("status", "--json", "openpbs").stdout  # it cannot be asked
    as_root(cluster, engine, "compute001", "systemctl start pbs")
    wait_for(lambda: "down" not in ssh(cluster, "pbsnodes compute001 | grep 'state ='"))
    status = cluster.run("status", "--json", "openpbs")
    assert status.returncode != 0
    assert set(re.findall(r"job (\S+) is listed as running", status.stdout)) == {lost, unique}

    setup = cluster.run("setup", "openpbs")
    said = " ".join((setup.stdout + setup.stderr).split())
    assert setup.returncode == 0, said
    assert f"requeued job {lost}" in said
    wait_for(lambda: count_starts(cluster, "lost") == 2)
    assert unique in ssh(cluster, "qselect -s R")
    ssh(cluster, re.findall(r"cancel it with `(.*?)`", said)[0])
    assert (end(cluster, "lost"), end(cluster, "healthy")) == ("compute001", "compute002")
    assert "run_count = 1" in ssh(cluster, f"qstat -x -f {healthy}")
    Stream(cluster, "openpbs").wait_until(EMPTY)


def test_nodes_are_added_and_removed_while_jobs_run(cluster: Any) -> None:
    begin(cluster, "staying", "compute001")
    assert workers(cluster) == {"compute001": "busy", "compute002": "idle"}
    grown = cluster.run("resize", "-v", "--add", "1:compute", "openpbs")
    assert grown.returncode == 0, grown.stdout + grown.stderr
    begin(cluster, "going", "compute002")
    command = ["remove-node", "--yes", "openpbs", "compute002"]
    shrinking = cluster.begin(*command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    wait_for_drain(shrinking, "compute002")
    assert workers(cluster) == {"compute001": "busy", "compute002": "offline", "compute003": "idle"}
    assert end(cluster, "going") == "compute002"
    shrinking.communicate(timeout=90)
    assert shrinking.returncode == 0
    assert workers(cluster) == {"compute001": "busy", "compute003": "idle"}
    assert end(cluster, "staying") == "compute001"


def test_cluster_resumes_with_new_addresses(cluster: Any, engine: DockerClient) -> None:
    cluster.ok("pause", "--yes", "openpbs")
    with addresses_taken(engine, cluster, image(engine.api), 4):
        assert cluster.ok("resume", "openpbs").endswith("Your cluster `openpbs` is ready!\n")


def test_replaced_frontend_continues_the_job_ids(cluster: Any, engine: DockerClient) -> None:
    container(engine, cluster, "frontend001").remove(force=True)
    cluster.ok("start", "openpbs", timeout=1800)
    assert 10_000 < int(ssh(cluster, "qsub -h -- /bin/true").partition(".")[0]) < 10_010
    query = yaml.safe_load((PLAYBOOKS / "roles/pbspro/vars/main.yml").read_text())["pbspro_job_ids"]["query"]
    as_root(
        cluster, engine, "frontend001", query.replace("{{ pbspro_home }}", "/var/spool/pbs") + " | grep 1000"
    )


def test_stopping_the_cluster_leaves_no_resources(cluster: Any, residue: Any) -> None:
    (uuid,) = cluster.uuids()
    assert residue(uuid)
    cluster.ok("stop", "--yes", "--force", "openpbs")
    assert residue(uuid) == []
