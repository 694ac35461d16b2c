"""The `ssh` provider on containers, which cannot use NFS; `test_machine_hosts.py` covers that."""

import json
import os
import signal
import subprocess
import sys
import urllib.request
from pathlib import Path

import pytest
from tests.lifecycle.driver import load_driver
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.existing_hosts import Lab, build_config
from tests.support.e2e.images import slurm_image
from tests.support.e2e.outsider import PROBE, run_in
from tests.support.e2e.pages import page
from tests.support.e2e.python_index import python_index

pytestmark = [pytest.mark.e2e, pytest.mark.integration]

SLURM = """
global_var_common_shared_home=none
global_var_slurm_accounting=no
global_var_slurm_mpi=no
"""
VARIABLES = {
    kind: {"common_shared_home": "none", "slurm_accounting": False, "slurm_mpi": False}
    for kind in ("frontend", "compute")
}
TOOL_ROLE = {
    "meta/service.yml": "class: storage\ngroups: {tool: {}}\nanswers: tool\nfootprint: {links: [/opt/tool]}",
    "tasks/main.yml": "- command: ln -sfn /opt/tool-2 /opt/tool",
    "tasks/check.yml": "- command: test -d /opt/tool",
}
WEB_ROLE = {
    "meta/service.yml": (
        "class: data\ngroups: {web_master: {nodes: 1}, web_worker: {}}\nanswers: web_master\n"
        "unauthenticated_ports: [7000]\nfootprint: {services: [web.service]}"
    ),
    "tasks/main.yml": "- raw: systemd-run -u web python3 -m http.server -d /srv 7000 || true",
}
QUIET = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
CLAIM_WITHOUT_RESULT = """
import os, sys
from elasticluster.cli.app import main
from elasticluster.providers.ssh.provider import SshProvider
claim = SshProvider.create_instances
SshProvider.create_instances = lambda self, request: (claim(self, request), os.kill(os.getpid(), 9))
main(sys.argv[1:])
"""


@pytest.fixture(scope="module")
def lab(engine, tmp_path_factory):
    lab = Lab(engine, tmp_path_factory.mktemp("lab"))
    yield lab
    lab.close()


@pytest.fixture(scope="module")
def hosts(lab, engine):
    return [lab.add(name, slurm_image(engine.api)) for name in ("alpha", "beta", "gamma")]


@pytest.fixture
def make_user(new_user, lab, hosts):
    """Yield a factory for users of the hosts. Afterwards, the hosts must be free and unchanged."""
    before, users = [host.snapshot() for host in hosts], []

    def make(**options):
        head, *workers = (host.address for host in hosts)
        settings = {"frontend": head, "compute": ",".join(workers), "setup": SLURM, **options}
        users.append(new_user())
        users[-1].configure(build_config(lab.key, **settings))
        return users[-1]

    yield make
    claimed = [host.address for host in hosts if host.is_claimed()]
    for user in users:
        if user.uuids():
            user.run("stop", "--yes", "--force", "lab")
    assert not claimed
    assert [host.snapshot() ^ old for host, old in zip(hosts, before, strict=True)] == [set()] * len(hosts)


def reject(user, *arguments):
    result = user.run("start", "lab", *arguments)
    assert result.returncode
    assert not user.uuids()
    return result.stderr


def write_role(user, role, files):
    for name, text in files.items():
        path = user.home / ".elasticluster/roles" / role / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)


def test_host_in_the_same_subnet_reaches_unauthenticated_ports_only_while_it_is_a_node(make_user, hosts):
    head, worker, neighbor = hosts
    user = make_user(groups=("web_master", "web_worker"), setup="global_var_common_shared_home=none")
    write_role(user, "web", WEB_ROLE)

    def list_open_ports(source, *targets):
        return [
            sorted(run_in(source.container, PROBE, host.address, "22", "7000").split()) for host in targets
        ]

    user.ok("start", "lab", "--yes")
    wait_for(lambda: list_open_ports(worker, head) == [["22", "7000"]])  # the server takes a moment to listen
    assert list_open_ports(neighbor, head, worker) == [["22"]] * 2
    user.ok("resize", "lab", "--add", "1:compute", "--yes")
    wait_for(lambda: list_open_ports(neighbor, head, worker) == [["22", "7000"]] * 2)
    user.ok("remove-node", "--yes", "lab", "compute002")
    assert list_open_ports(neighbor, head, worker) == [["22"]] * 2
    user.ok("stop", "--yes", "lab")


def test_init_checks_the_hosts_and_writes_a_template_for_them(make_user, lab, hosts):
    user, addresses = make_user(), [host.address for host in hosts]
    options = [
        "--key",
        str(lab.key),
        "--set=ssh_probe_timeout=30",
        "--set=global_var_common_shared_home=none",
    ]
    rejected = user.run("init", "ssh", "--user=nobody", *addresses, *options)
    assert (rejected.returncode, "--user" in rejected.stderr) == (os.EX_UNAVAILABLE, True), rejected.stderr
    user.ok("init", "ssh", "--user=admin", *addresses, *options)
    plan = user.ok("start", "slurm-on-ssh", "--dry-run")
    for address, node in zip(addresses, ("frontend001", "compute001", "compute002"), strict=True):
        assert f"{address} becomes {node}" in plan


def test_start_command_lists_planned_host_changes_and_requires_confirmation(make_user, hosts):
    errors = reject(make_user())
    assert f"{hosts[1].address} becomes compute001 (Debian GNU/Linux 13" in errors
    for text in ("beta -> compute001", "name resolution", "slurmd", "not in known_hosts", "--yes"):
        assert text in errors


def test_all_unsuitable_hosts_are_reported_before_any_change(make_user, hosts):
    head, first, second = hosts
    head.run("useradd --uid 1500 --no-create-home ann; cp /bin/sleep /tmp/condor_master")
    head.run("mkdir -p /var/lib/slurm/slurmctld; touch /var/lib/slurm/slurmctld/job_state")
    head.run("systemd-run --unit=foreign /tmp/condor_master 600")
    first.run("useradd --uid 1501 --no-create-home ann; touch /home/admin/thesis.tex")
    first.run("cp /bin/sh /tmp/java")
    first.run("systemd-run --unit=foreign /tmp/java -c 'sleep 600; :' org.apache.spark.deploy.worker.Worker")
    second.run("mv /etc/sudoers.d/admin /root")
    try:
        errors = reject(make_user(count=2, setup=""), "--yes")
    finally:
        head.run("systemctl stop foreign; rm /var/lib/slurm/slurmctld/job_state")
        first.run("systemctl stop foreign; rm /home/admin/thesis.tex")
        second.run("mv /root/admin /etc/sudoers.d")
        for host in (head, first):
            host.run("userdel ann")
    assert f"{head.address} already runs HTCondor" in errors
    assert f"{first.address} already runs Spark" in errors
    assert f"{first.address} has UID 1501 for user ann, who has UID 1500 on {head.address}" in errors
    assert "/home/admin/thesis.tex" in errors
    assert "/var/lib/slurm/slurmctld/job_state" in errors
    assert f"{second.address} has no passwordless sudo" in errors


def test_uid_and_gid_conflicts_between_hosts_are_rejected_even_without_a_shared_home(make_user, hosts):
    head, worker, _ = hosts
    head.run("useradd --uid 1500 -M alice; useradd --uid 700 -M -N --shell /bin/sh carol")
    worker.run("useradd --uid 1500 -M bob; useradd --system --uid 700 -N --home-dir / backups")
    try:
        errors = reject(make_user(), "--yes")
    finally:
        head.run("userdel alice; userdel carol")
        worker.run("userdel bob; userdel backups")
    assert f"has UID 1500 for user bob, but that UID belongs to alice on {head.address}" in errors
    assert "has GID 1500 for group bob, but that GID belongs to alice" in errors
    assert "has UID 700 for user backups, but that UID belongs to carol" in errors
    assert "usermod --uid" in errors


def test_host_is_rejected_if_its_key_differs_from_the_users_known_hosts_file(make_user, hosts):
    user = make_user()
    known = user.home / ".ssh/known_hosts"
    known.parent.mkdir()
    keys = [host.run("cat /etc/ssh/ssh_host_ecdsa_key.pub") for host in hosts]
    known.write_text(f"{hosts[0].address} {keys[0]}{hosts[1].address} {keys[2]}")
    subprocess.run(["ssh-keygen", "-q", "-H", "-f", known], check=True, **QUIET)
    errors = reject(user, "--yes")
    assert f"{hosts[1].address} does not match known_hosts" in errors
    assert hosts[0].address not in errors
    known.write_text(f"{hosts[0].address} {keys[0]}{hosts[1].address} {keys[1]}")
    assert "known_hosts" not in user.ok("start", "lab", "--dry-run")


def test_only_one_of_two_competing_clusters_claims_a_host(make_user, hosts):
    users = [make_user(count=0) for _ in range(2)]
    starts = [user.begin("start", "lab", "--yes", "--no-setup", **QUIET) for user in users]
    codes = [start.wait() for start in starts]
    assert codes.count(0) == 1
    winner, loser = users if codes[0] == 0 else users[::-1]
    loser.run("stop", "--yes", "lab")
    assert winner.uuids()[0] in hosts[0].run("cat /var/lib/elasticluster-host/claim.json")
    errors = reject(loser, "--yes")
    assert "already claimed as frontend001 by cluster 'lab'" in errors
    hosts[0].run(errors.split("sudo ")[-1])  # follow the hint
    loser.ok("start", "lab", "--yes", "--no-setup")
    winner.ok("stop", "--yes", "lab")
    assert hosts[0].is_claimed()
    loser.ok("stop", "--yes", "lab")


@pytest.mark.parametrize("restart", [False, True])
def test_hosts_claimed_by_a_killed_start_command_can_be_reused_or_released(make_user, hosts, restart):
    user = make_user()
    command = [sys.executable, "-c", CLAIM_WITHOUT_RESULT, "start", "lab", "--yes"]
    killed = subprocess.run(command, env=user.environment(), check=False, **QUIET)
    assert killed.returncode == -signal.SIGKILL
    assert any(host.is_claimed() for host in hosts)
    if restart:
        user.ok("start", "lab", "--yes", "--no-setup")
        assert [host.is_claimed() for host in hosts] == [True, True, False]
    user.ok("stop", "--yes", "lab")


@pytest.mark.full
def test_slurm_cluster_survives_a_killed_start_command_a_resize_and_an_offline_host(make_user, hosts):
    user, (head, first, second) = make_user(), hosts
    start = user.begin("start", "lab", "--yes", **QUIET)
    wait_for(lambda: "Written by ElastiCluster" in first.run("cat /etc/resolv.conf"))
    start.kill()
    start.wait()
    wait_for(lambda: user.run("stop", "--dry-run", "lab").returncode == 0)
    assert user.ok("start", "lab").endswith("is ready!\n")  # no new host, so no question
    assert user.ssh("echo kept > mark; srun hostname", "lab") == "compute001\n"
    assert user.run("pause", "--yes", "lab").returncode == os.EX_UNAVAILABLE

    assert user.run("resize", "lab", "--add", "1:compute").returncode
    assert not second.is_claimed()
    user.ok("resize", "lab", "--add", "1:compute", "--yes")
    assert "no free host" in user.run("resize", "lab", "--add", "1:compute", "--yes").stderr
    assert user.run("remove-node", "--yes", "--no-setup", "--discard-data", "lab", "frontend001").returncode
    first.run("umask 077; echo mine > /etc/systemd/system/slurmd.service.d/notes")
    user.ok("remove-node", "--yes", "lab", "compute001")
    assert first.run("hostname") == "beta\n"
    archived = first.run("find /var/lib/elasticluster-released -type f")
    assert "/notes" in archived
    assert "munge.key" not in archived
    user.ssh("sbatch --wrap 'sleep 4242'", "lab")
    wait_for(lambda: "4242" in second.run("cat /proc/[0-9]*/cmdline || :"))

    second.run("systemctl stop ssh")
    nodes = json.loads(user.run("status", "--json", "lab").stdout)["nodes"]
    assert "unreachable" in nodes[-1]["problem"]
    stopped = user.run("stop", "--yes", "lab")
    assert stopped.returncode
    assert second.address in stopped.stderr
    assert head.is_claimed()
    second.run("systemctl start ssh")
    user.ok("stop", "--yes", "lab")
    assert "4242" not in second.run("cat /proc/[0-9]*/cmdline || :")
    assert head.run("cat /home/admin/mark") == "kept\n"


@pytest.mark.full
def test_uid_conflict_blocks_adding_hosts_but_allows_setup_and_removal(make_user, hosts):
    head, worker, spare = hosts
    user = make_user()
    user.ok("start", "lab", "--yes")
    head.run("useradd --uid 1500 -M alice")
    worker.run("useradd --uid 1500 -M bob")
    spare.run("useradd --uid 1500 -M eve")
    try:
        assert "for user eve" in user.run("resize", "lab", "--add", "1:compute", "--yes").stderr
        assert not spare.is_claimed()
        setup = user.run("setup", "lab")
        assert (setup.returncode, "belongs to alice" in setup.stderr) == (0, True)
        user.ok("remove-node", "--yes", "lab", "compute001")
    finally:
        user.ok("stop", "--yes", "lab")
        for host, name in zip(hosts, ("alice", "bob", "eve"), strict=True):
            host.run(f"userdel {name}")


@pytest.mark.full
def test_short_hostnames_resolve_and_ansible_check_mode_is_rejected(make_user, hosts):
    user = make_user()
    user.ok("start", "lab", "--yes")
    try:
        for host in hosts[:2]:
            assert hosts[2].address in host.run("getent ahostsv4 gamma")
            assert hosts[1].address in host.run("getent hosts compute001")
        assert user.run("setup", "lab", "--", "-DC").returncode == 2
        user.ok("status", "lab")
    finally:
        user.ok("stop", "--yes", "lab")


@pytest.mark.full
def test_permanently_lost_host_can_be_force_removed(make_user, hosts):
    user = make_user(count=2)
    user.ok("start", "lab", "--yes", "--no-setup")
    hosts[2].container.stop()
    try:
        assert user.run("remove-node", "--yes", "lab", "compute002").returncode
        forced = user.run("remove-node", "--yes", "--force", "lab", "compute002")
        user.ok("stop", "--yes", "lab")
    finally:
        hosts[2].boot()
    assert forced.returncode == 0
    assert hosts[2].is_claimed()
    hosts[2].run(forced.stderr.split("sudo ")[-1].splitlines()[0])


@pytest.mark.full
def test_resize_is_rejected_if_a_new_mount_would_hide_files_on_the_frontend(make_user, lab, hosts):
    user = make_user(count=0)
    user.ok("start", "lab", "--yes")
    hosts[0].run("mkdir /data; touch /data/thesis")
    setup = f'{SLURM}global_var_common_mounts=["tmpfs /data tmpfs defaults"]'
    user.configure(build_config(lab.key, hosts[0].address, hosts[1].address, count=0, setup=setup))
    assert "/data/thesis" in user.run("resize", "lab", "--add", "1:compute", "--yes").stderr
    assert not hosts[1].is_claimed()
    user.ok("status", "lab")
    hosts[0].run("rm /data/thesis")
    assert "Not applied" in user.run("setup", "lab", "--yes", "--", "--tags", "slurm").stderr
    assert "common_mounts" in user.run("setup", "lab").stderr  # the edit is still pending
    hosts[0].run(
        "mountpoint /data; systemctl stop ssh; /var/lib/elasticluster-host/release; systemctl start ssh"
    )
    user.ok("stop", "--yes", "lab")
    assert "/data" not in hosts[0].run("cat /proc/mounts")


@pytest.mark.full
def test_stopping_the_cluster_restores_host_settings_that_are_behind_symlinks(new_user, lab, engine):
    host, user = lab.add("linked", slurm_image(engine.api)), new_user()
    host.run("""set -e
        echo PRETTY_HOSTNAME=Lab >/etc/machine-info
        mkdir -p /srv/data /srv/settings /opt/mine /opt/tool-2; echo mine >/srv/settings/notes
        ln -s /srv/data /data; ln -s /srv/settings /etc/elasticluster; ln -s mine /opt/tool
        ln -s /opt/app-1 /opt/app
        ln -s /$(printf %0300d 0) /opt/unreadable""")  # following this link fails even for root
    facts = "cat /etc/machine-info /proc/mounts; find /srv; cat /srv/settings/notes; readlink /opt/tool"
    before = host.run(facts)
    setup = f'{SLURM}global_var_common_mounts=["tmpfs /scratch/ tmpfs rw", "tmpfs /data tmpfs rw"]'
    groups = ("slurm_master,tool", "slurm_worker")
    user.configure(build_config(lab.key, host.address, "localhost", groups, count=0, setup=setup))
    write_role(user, "tool", TOOL_ROLE)
    user.ok("start", "lab", "--yes")
    assert host.run("readlink /opt/tool") == "/opt/tool-2\n"
    assert host.run("grep -c ' /scratch \\| /srv/data ' /proc/mounts") == "2\n"
    host.run("echo ours >/etc/elasticluster/notes")
    host.run("ln -sfn /opt/app-2 /opt/app")  # the owner's own upgrade
    user.ok("stop", "--yes", "lab")
    assert host.run("readlink /opt/app") == "/opt/app-2\n"
    assert [line for line in host.run(facts).splitlines() if "/run/user" not in line] == before.splitlines()


@pytest.mark.full
def test_adding_prometheus_needs_confirmation_and_keeps_existing_metrics(new_user, lab, engine):
    host, user = lab.add("monitored", slurm_image(engine.api)), new_user()
    host.run("mkdir -p /var/lib/prometheus/metrics2; touch /var/lib/prometheus/metrics2/block")
    config = build_config(lab.key, host.address, "localhost", count=0, setup=SLURM)
    user.configure(config)
    user.ok("start", "lab", "--yes", "--no-setup")
    user.configure(config.replace("slurm_master", "slurm_master,prometheus_server"))
    for arguments in (("start", "--dry-run"), ("start", "--yes"), ("setup", "--yes")):
        rejected = user.run(*arguments, "lab")
        assert rejected.returncode
        assert "/var/lib/prometheus/metrics2/block" in rejected.stderr
    host.run("mv /var/lib/prometheus/metrics2/block /root")
    assert "prometheus: services" in user.ok("start", "lab", "--dry-run")
    for command in ("setup", "start", "setup"):
        declined = user.run(command, "lab")
        assert declined.returncode == os.EX_TEMPFAIL
        assert f"Further changes on {host.address}:\n  prometheus: services" in declined.stderr
    assert host.run("hostname") == "monitored\n"
    user.ok("stop", "--yes", "lab")


@pytest.mark.full
def test_removing_a_node_does_not_apply_unconfirmed_template_edits(make_user, lab, hosts, tmp_path):
    after = tmp_path / "after.yml"
    after.write_text("- {hosts: compute001, gather_facts: false, tasks: [fail: {msg: broken}]}\n")
    setup = f"{SLURM}after={after}\n"
    user = make_user(setup=setup)
    assert "broken" in user.run("start", "lab", "--yes").stdout
    setup += 'global_var_common_mounts=["tmpfs /unconfirmed tmpfs rw"]'
    user.configure(build_config(lab.key, hosts[0].address, hosts[1].address, setup=setup))
    user.ok("remove-node", "--yes", "lab", "compute001")
    mounts, asked = hosts[0].run("cat /proc/mounts"), user.run("setup", "lab")
    user.ok("stop", "--yes", "lab")
    assert "/unconfirmed" not in mounts
    assert asked.returncode == os.EX_TEMPFAIL


@pytest.mark.full
def test_resizing_does_not_mount_over_files_on_a_host_that_was_offline(new_user, lab, engine):
    head, first, second = (lab.add(name, slurm_image(engine.api)) for name in ("x", "y", "z"))
    user, groups = new_user(), ("slurm_master", "slurm_worker")
    config = build_config(lab.key, head.address, second.address, groups, count=0, setup=SLURM)
    config = config.replace("compute_groups", "submit_groups=slurm_submit\ncompute_groups")
    config = config.replace("compute_nodes", "submit_nodes=1\nsubmit_nodes_min=0\ncompute_nodes")
    config += f"[cluster/lab/submit]\nhosts={first.address}\n"
    user.configure(config)
    user.ok("start", "lab", "--yes")
    first.run("mkdir /data; touch /data/thesis; systemctl stop ssh")
    user.configure(config.replace(SLURM, f'{SLURM}submit_var_common_mounts=["tmpfs /data tmpfs rw"]'))
    user.run("setup", "lab", "--yes")  # stores the edit without having checked the host
    first.run("systemctl start ssh")
    resized = user.run("resize", "lab", "--add", "1:compute", "--yes")
    files = first.run("ls /data")
    user.ok("stop", "--yes", "lab")
    assert files == "thesis\n"
    assert "/data/thesis" in resized.stdout


@pytest.mark.full
def test_documented_python_example_releases_its_hosts(new_user, lab, hosts, tmp_path):
    manual = (Path(__file__).parents[2] / "docs/ssh.md").read_text()
    program = manual.split("```python\n")[1].split("```")[0]
    for old, new in {
        "~/.ssh/id_ed25519": str(lab.key),
        "head.example.org": hosts[0].address,
        "node[01-08].example.org": hosts[1].address,
        '"compute", 4': '"compute", 1',
        '["slurm_worker"]}': f'["slurm_worker"]}}, environment_vars={VARIABLES}',
    }.items():
        assert old in program
        program = program.replace(old, new)
    command, environment = [sys.executable, "-c", program], new_user().environment()
    printed = subprocess.check_output(command, env=environment, cwd=tmp_path, text=True)
    assert printed == ""
    assert not any(host.is_claimed() for host in hosts)


@pytest.mark.full
def test_jupyter_opens_on_hosts_that_already_share_home(new_user, lab, engine, gateway, tmp_path):
    hosts, user = [lab.add(name, slurm_image(engine.api), home=tmp_path) for name in "ab"], new_user()
    hosts[0].run("chmod 755 /home")
    addresses, groups = [host.address for host in hosts], ("ipython_controller", "ipython_engine")
    user.configure(build_config(lab.key, *addresses, groups))
    assert "=volume" in reject(user, "--yes")
    with python_index(gateway, "ipyparallel", "jupyterlab", "joblib") as index:
        setup = f"global_var_common_shared_home=volume\nglobal_var_ipython_index_url={index}"
        user.configure(build_config(lab.key, *addresses, groups, setup=setup))
        assert user.ok("start", "lab", "--yes", timeout=1200).endswith("is ready!\n")
    with page(user, "open", "lab", "--no-browser") as url, urllib.request.urlopen(url) as response:  # noqa: S310
        assert response.status == 200
    user.ok("stop", "--yes", "lab")
    for host in hosts:
        assert not host.run(
            "mountpoint -q /home && ! grep -l 'ipyparalle[l]\\|jupyte[r]' /proc/[0-9]*/cmdline"
        )


@pytest.mark.full
def test_run_command_uses_existing_hosts_only_after_confirmation(make_user, tmp_path):
    user = make_user(groups=("slurm_master,slurm_worker", "slurm_worker"), count=0)
    (tmp_path / "job.sh").write_text("hostname > out; exit 7\n")
    arguments = ("run", "lab", str(tmp_path / "job.sh"), "--results", str(tmp_path / "results"))
    assert user.run(*arguments).returncode == 255
    assert user.run(*arguments, "--yes").returncode == 7
    assert (tmp_path / "results/out").read_text() == "frontend001\n"


@pytest.mark.full
@pytest.mark.parametrize(
    "groups",
    [
        ("slurm_master,prometheus_server", "slurm_worker,prometheus_node"),
        ("gridengine_master", "gridengine_worker"),
        ("condor_master", "condor_worker"),
        ("glusterfs_server,glusterfs_client", "glusterfs_client"),
    ],
    ids=["slurm", "gridengine", "htcondor", "glusterfs"],
)
def test_hosts_of_a_stopped_cluster_can_be_set_up_again_with_the_same_software(new_user, lab, engine, groups):
    setup = "global_var_slurm_mpi=no\nglobal_var_gridengine_mpi=no"
    start_and_release(new_user(), lab, slurm_image(engine.api), groups, setup)


@pytest.mark.full
@pytest.mark.parametrize("system", [pytest.param("hadoop", marks=pytest.mark.requires("maven")), "spark"])
def test_hosts_of_a_stopped_cluster_can_run_hadoop_or_spark_again(new_user, lab, engine, system):
    image = load_driver(system).build_image(engine.api)
    groups = (f"{system}_master", f"{system}_worker")
    start_and_release(new_user(), lab, image, groups, "global_var_hadoop_spark=no")


def start_and_release(user, lab, image, groups, setup):
    """Build three clusters on two hosts, swapping their roles each time."""
    hosts = [lab.add(name, image) for name in ("one", "two")]
    before = [{line for line in host.snapshot() if "/" not in line} for host in hosts]
    setup += "\nglobal_var_common_shared_home=none"
    for turn, (head, worker) in enumerate((hosts, hosts[::-1], hosts)):
        user.configure(build_config(lab.key, head.address, worker.address, groups, setup=setup))
        assert user.ok("start", "lab", "--yes").endswith("is ready!\n")
        user.ok("status", "lab")
        if "slurm_master" in groups[0]:
            assert int(user.ssh("srun printenv SLURM_JOB_ID", "lab")) >= turn * 10_000
        user.ok("stop", "--yes", "lab")
        assert [{line for line in host.snapshot() if "/" not in line} for host in hosts] == before
        for host in hosts:
            assert not host.run("grep -rIl 'Written by ElastiCluster' /etc /usr/local || :")
