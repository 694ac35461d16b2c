"""Our programs with Debian's rclone and ufw, each time in a new container without a network."""

import json
import subprocess
from pathlib import Path

import pytest
from tests.clouds import strict_s3
from tests.support.e2e.images import built
from tests.support.playbooks.modules import JSONARGS

from elasticluster.providers.docker.client import Engine
from elasticluster.providers.docker.images import ensure
from elasticluster.setup.settings import PLAYBOOKS

pytestmark = [pytest.mark.e2e, pytest.mark.integration]

RECIPE = """
FROM {base}
RUN apt-get -qq update && apt-get -qq install --no-install-recommends fuse3 iproute2 python3 rclone ufw
"""
MOUNTS = {
    PLAYBOOKS: "/playbooks",
    Path(strict_s3.__file__): "/s3.py",
}
BUCKETS = "python3 /playbooks/roles/elasticluster_storage/files/buckets.py"
# There is no systemd, so a test starts the mount itself.
SERVE_S3 = """
ln -s /bin/true /usr/local/bin/systemctl
python3 /s3.py 9000 >/dev/null 2>&1 &
timeout 60 sh -c 'until ss -ltn | grep -q :9000; do sleep 0.1; done'
"""
# A connection from the namespace `peer`, which has an address in the node's subnet and one outside it.
ENABLE_UFW = """
ip netns add peer; ip link add node type veth peer name eth0 netns peer
ip address add 10.0.0.1/24 dev node; ip link set node up; ip route add 10.9.0.2 dev node
for address in 10.0.0.2/24 10.9.0.2; do ip -n peer address add $address dev eth0; done
ip -n peer link set eth0 up
sed -i s/^IPV6=.*/IPV6=no/ /etc/default/ufw; ufw logging off; ufw default reject; ufw --force enable
"""
CONNECT = """
import socket, subprocess, sys
server = socket.create_server(("10.0.0.1", {port}))
client = "import socket; socket.create_connection(('10.0.0.1', {port}), 60, ('{source}', 0))"
print(subprocess.call(["ip", "netns", "exec", "peer", sys.executable, "-c", client]) == 0)
"""


@pytest.fixture
def run(engine):
    """Yield a function that runs a script in the container, and returns its output."""
    base = ensure(Engine(), "debian-13")
    container = engine.containers.run(
        built(engine.api, f"elasticluster/test:programs_{base.partition(':')[2]}", RECIPE.format(base=base)),
        entrypoint=["sleep", "3600"],
        network_mode="none",
        cap_add=["NET_ADMIN", "SYS_ADMIN"],
        security_opt=["seccomp=unconfined", "apparmor=unconfined"],
        devices=["/dev/fuse"],
        volumes=[f"{source}:{target}:ro" for source, target in MOUNTS.items()],
        detach=True,
    )

    def run(script, stdin=""):
        command = ["docker", "exec", "--interactive", container.id, "sh", "-ec", script]
        result = subprocess.run(command, input=stdin, capture_output=True, text=True, check=False)
        assert result.returncode == 0, result.stdout + result.stderr
        return result.stdout.strip()

    yield run
    container.remove(force=True, v=True)


def describe_bucket(name, access, region=""):
    bucket = {"service": "s3", "path": name, "mount": "/data", "access": access}
    key = {"service": "s3", "id": "AKIAEXAMPLE", "secret": "not-checked"}
    return json.dumps(
        {"buckets": [bucket], "endpoint": "http://127.0.0.1:9000", "region": region, "key": key}
    )


def mount(run):
    wait = "timeout 60 sh -c 'until mountpoint -q /data; do sleep 0.1; done'"
    run(f"{BUCKETS} serve /data >/log 2>&1 & {wait}")


def test_file_that_is_not_uploaded_yet_is_found_in_the_cache_of_rclone(run):
    run(SERVE_S3)
    run(f"{BUCKETS} apply", describe_bucket("encrypted", "rw"))
    mount(run)
    run("exec 3>/data/output; echo result >&3; sleep 3000 >/dev/null 2>&1 &")  # keeps the file open
    program = f"p = runpy.run_path({BUCKETS.split()[1]!r}); print(*p['list_pending'](p['load']()['/data']))"
    assert run("python3", f"import runpy; {program}") == "/data/output"


@pytest.mark.full
@pytest.mark.parametrize(("name", "access"), [("encrypted", "ro"), ("encrypted", "rw"), ("milan", "rw")])
def test_bucket_with_kms_encryption_or_in_an_opt_in_region_is_usable(run, name, access):
    run(SERVE_S3)
    assert run(f"{BUCKETS} apply", describe_bucket(name, access)) == "changed"
    mount(run)
    assert run("cat /data/input") == "GATTACA"
    if access == "rw":
        assert run(f"echo result >/data/output; {BUCKETS} flush first") == ""
    assert "corrupted" not in run("cat /log")
    assert run(f"{BUCKETS} apply", describe_bucket(name, access)) == ""


@pytest.mark.full
def test_wrong_bucket_region_is_reported_with_the_right_one(run):
    run(SERVE_S3)
    output = run(f"! {BUCKETS} apply 2>&1", describe_bucket("milan", "ro", region="eu-west-1"))
    assert output.endswith("bucket_region=eu-south-1")


@pytest.mark.full
def test_ufw_admits_the_subnet_or_the_nodes_and_exactly_the_open_ports(run):
    def connects(source, port):
        return run("python3", CONNECT.format(source=source, port=port)) == "True"

    def open_ports(*entries, nodes=()):
        task = {"state": "absent", "open": entries, "nodes": {address: [] for address in nodes}}
        arguments = json.dumps({"_ansible_check_mode": False, **task})
        source = (PLAYBOOKS / "library/elasticluster_firewall.py").read_text()
        return json.loads(run("python3", source.replace(JSONARGS, arguments)))["changed"]

    trust = "sh /playbooks/roles/common/files/firewall.sh '10.0.0.1 10.0.0.7'"
    assert (run(trust), open_ports("8000/tcp")) == ("", False)  # ufw is installed, but not active
    run(ENABLE_UFW)
    assert not connects("10.0.0.2", 2049)
    assert [run(trust), run(trust)] == ["changed", ""]
    assert [connects(source, 2049) for source in ("10.0.0.2", "10.9.0.2")] == [True, False]

    assert [open_ports("8000-8001/tcp", "53/udp") for _ in range(2)] == [True, False]
    assert [connects("10.9.0.2", port) for port in (8001, 8002)] == [True, False]
    assert open_ports("8002/tcp")
    assert [connects("10.9.0.2", port) for port in (8001, 8002)] == [False, True]
    assert [open_ports(), open_ports(), connects("10.9.0.2", 8002)] == [True, False, False]

    run("ufw allow from 10.9.0.2")  # the administrator's rule
    assert [open_ports(nodes=["10.0.0.1", "10.0.0.2", "10.9.0.2"]) for _ in range(2)] == [True, False]
    assert connects("10.0.0.2", 2049)
    assert open_ports(nodes=["10.0.0.1"])
    assert [connects(source, 2049) for source in ("10.0.0.2", "10.9.0.2")] == [False, True]
