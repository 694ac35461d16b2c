"""The Enterprise Linux and Ubuntu code paths, run with Debian's dnf, firewalld and needrestart."""

import json

import pytest
from tests.support.e2e.images import built
from tests.support.e2e.nodes import container
from tests.support.paths import SUPPORT
from tests.support.playbooks.modules import JSONARGS

from elasticluster._node.hosts.claim import STATE
from elasticluster.providers.docker.client import Engine
from elasticluster.providers.docker.images import ensure
from elasticluster.setup.systems import ROLES

pytestmark = [pytest.mark.e2e, pytest.mark.full]

RECIPE = """
FROM {base}
RUN apt-get -qq update && DEBIAN_FRONTEND=noninteractive apt-get -qq -o Dpkg::Options::=--force-unsafe-io \\
    install --no-install-recommends createrepo-c dnf firewalld gnupg needrestart nftables prometheus \\
    prometheus-node-exporter rpm && systemctl disable firewalld prometheus prometheus-node-exporter
"""
CONFIGURATION = """
[cloud/local]
provider=docker
[login/local]
image_user=debian
[setup/el]
provider=ansible
frontend_groups={groups}
global_var_common_epel_mirror=http://127.0.0.1:8000/epel
global_var_common_vendor_mirror=http://127.0.0.1:8000/vendor
[cluster/el]
cloud=local
login=local
setup=el
image_id={image}
flavor=2cpu-1ram
frontend_nodes=1
"""
GROUPS = "prometheus_server,prometheus_node"
TRUSTED_ZONE = "/etc/firewalld/zones/trusted.xml"
EXTRA_TASKS = [("common", "machine"), ("htcondor", "install"), ("slurm", "redhat")]
PREPARE = """
mkdir /etc/slurm
systemctl unmask systemd-logind
echo '$nrconf{restart} = "a";' >>/etc/needrestart/conf.d/automatic.conf
sed -i s/^IPv6_rpfilter=.*/IPv6_rpfilter=no/ /etc/firewalld/firewalld.conf
systemctl start firewalld
rpm --install /srv/repo/files/noarch/slurm-1-*
printf '#!/bin/sh\\ntouch /dev/nvidia0\\n' >/usr/bin/nvidia-smi; chmod +x /usr/bin/nvidia-smi
"""


@pytest.fixture(scope="module")
def shell(user, engine):
    """Set up a one-node cluster, and yield a function that runs a script on it as root."""

    def run(script, *args):
        status, output = container(engine, user, "frontend001").exec_run(["sh", "-ec", script, "sh", *args])
        assert status == 0, output.decode()
        return output.decode().strip()

    base = ensure(Engine(), "debian-13")
    image = built(engine.api, f"elasticluster/test:dnf_{base.partition(':')[2]}", RECIPE.format(base=base))
    user.configure(CONFIGURATION.format(groups=GROUPS, image=image))
    tasks = [{"include_role": {"name": role, "tasks_from": file}} for role, file in EXTRA_TASKS]
    playbook = user.home / "extra.yml"
    playbook.write_text(json.dumps([{"hosts": "all", "gather_facts": False, "tasks": tasks}]))
    try:
        user.ok("start", "--no-setup", "el")
        run((SUPPORT / "e2e/enterprise-linux.sh").read_text() + PREPARE)
        user.ok("setup", "el", "--", str(playbook))
        yield run
    finally:
        user.run("stop", "--yes", "--force", "el")


def test_prometheus_comes_from_the_epel_mirror_with_dependencies_from_crb(shell):
    assert len(shell("rpm --query prometheus node-exporter library").split()) == 3


def test_vendor_repository_installs_only_signed_packages(shell):
    assert shell("rpm --query condor").startswith("condor-1")
    assert "not signed" in shell("! dnf -y install unsigned")


def test_slurm_keeps_its_state_directory_after_an_upgrade(shell):
    shell("rpm --upgrade /srv/repo/files/noarch/slurm-2-*")
    assert shell("stat -c %U /var/spool/slurm/ctld") == "slurm"


def test_firewalld_trusts_the_cluster_network(shell):
    subnet = shell("ip -4 route show scope link").split()[0]
    assert subnet in shell("firewall-cmd --zone=trusted --list-sources").split()


def trust_nodes(shell, *addresses):
    """Apply the rules for a network without a cloud firewall, and return the trusted sources."""
    task = {"state": "extended", "subnets": [], "nodes": {address: [] for address in addresses}}
    source = (ROLES.parent / "library/elasticluster_firewall.py").read_text()
    shell('python3 -c "$1"', source.replace(JSONARGS, json.dumps({"_ansible_check_mode": False, **task})))
    return {*shell("firewall-cmd --zone=trusted --list-sources").split()}


def test_firewalld_stops_trusting_a_removed_node_but_keeps_the_administrators_sources(shell):
    shell("firewall-cmd --permanent --zone=trusted --add-source=10.250.0.9")
    before = trust_nodes(shell, "10.250.0.1", "10.250.0.2", "10.250.0.9")
    assert before - trust_nodes(shell, "10.250.0.1") == {"10.250.0.2"}


@pytest.mark.parametrize("owner", ["setup", "administrator", "administrator before the claim"])
def test_firewalld_stops_trusting_the_subnet_only_if_an_earlier_setup_has_added_it(shell, owner):
    route = json.loads(shell("ip --json -4 route show scope link"))[0]
    subnet, own, add = route["dst"], route["prefsrc"], "firewall-cmd --permanent --zone=trusted --add-source="
    shell(f"rm -f {TRUSTED_ZONE} /etc/elasticluster/firewalld-sources.json; firewall-cmd --reload")
    if owner == "administrator":
        shell(add + subnet)
    elif owner == "administrator before the claim":
        shell(f"{add}{own}; {add}{subnet}; install -D {TRUSTED_ZONE} {STATE}/originals{TRUSTED_ZONE}")
    shell((ROLES / "common/files/firewall.sh").read_text(), f"10.250.0.1 {own}")
    shell(f"{add}10.251.0.0/24; firewall-cmd --reload")

    kept = {own, "10.251.0.0/24"} | (set() if owner == "setup" else {subnet})
    try:
        assert trust_nodes(shell, own, "10.250.0.1") == {*kept, "10.250.0.1"}
    finally:
        shell(f"rm -rf {STATE}")


def test_needrestart_restarts_no_service(shell):
    shell("cp /usr/bin/sleep /usr/bin/job; systemd-run --unit=job --service-type=exec /usr/bin/job 1h")
    before = shell("systemctl show --property=MainPID job")
    assert "job.service" in shell("cp --remove-destination /usr/bin/sleep /usr/bin/job; needrestart -l")
    assert shell("systemctl show --property=MainPID job") == before


def test_gpu_device_files_are_created_during_setup_and_at_boot(shell):
    assert shell("test -e /dev/nvidia0; systemctl is-enabled elasticluster-gpus") == "enabled"


def test_archive_server_is_listening_by_the_time_its_script_exits(shell):
    script = (ROLES / "common/files/serve-archive.sh").read_text()
    assert len(shell(f"{script}\nbash -c '</dev/tcp/127.0.0.1/8099'", "/etc/passwd", "8099")) == 64


def test_status_notes_security_updates_from_the_cache_until_setup_installs_them(shell, user):
    def read_notes():
        status = json.loads(user.run("status", "el", "--json").stdout)
        return " ".join(note for system in status["systems"] for note in system["notes"])

    shell("cd /srv/repo/files/noarch; rpm --install vulnerable-1-* ordinary-1-*; dnf makecache")
    shell("find /var/cache/dnf /etc/ssh -exec touch --date=-40days {} +; mv /srv/repo /srv/unreachable")
    notes = read_notes()
    shell("mv /srv/unreachable /srv/repo; rpm --erase vulnerable")
    assert "pending security updates (vulnerable)" in notes
    assert "for over 30 days" in read_notes()

    shell("rpm --install /srv/repo/files/noarch/vulnerable-1-*")
    user.ok("config", "set", "el", "global_var_common_update_id=2027-01-15")
    user.ok("setup", "el")
    assert shell("rpm --query --queryformat='%{version} ' vulnerable ordinary") == "2 2"
    assert "security updates" not in read_notes()


@pytest.mark.usefixtures("shell")
def test_failed_setup_reports_unsupported_release(user):
    path = user.home / ".elasticluster/config"
    path.write_text(path.read_text().replace(GROUPS, f"{GROUPS},ganglia_master"))
    result = user.run("setup", "el")
    assert result.returncode != 0
    assert "rocky 10.1" in result.stdout + result.stderr
