"""Fault injection on OpenStack: error reporting and recovery.

The services are real. Tests add faults through a proxy with `inject`, `amend` and `down`.
"""

import subprocess

import pytest
from tests.clouds.openstack import guests
from tests.support.providers.openstack_program import Program, ShortTimeoutProvider
from tests.support.snapshots import contains_value

from elasticluster.exceptions import CloudProviderError, SecurityGroupError
from elasticluster.model import KeyPair

pytestmark = [pytest.mark.e2e, pytest.mark.full]

MOMENTS = {
    "login": ("POST", "/auth/tokens$"),
    "preflight": ("GET", "/flavors"),
    "prepare": ("POST", "/security-groups$"),
    "create": ("POST", "/servers$"),
    "wait": ("GET", "/servers/detail"),
}
AT_THE_END = {"stop": ("DELETE", "/servers/"), "release": ("DELETE", "/security-groups/")}


def assert_values(text, *values):
    assert all(contains_value(text, value) for value in values), (values, text)


@pytest.fixture(scope="module")
def servers():
    with guests.stand_in("ec-test-luck") as stand_in:
        yield stand_in


@pytest.fixture
def new_program(servers, tmp_path, monkeypatch, capsys):
    """Return a factory that configures the CLI for a project."""
    monkeypatch.setenv("HOME", str(tmp_path))
    servers.cloud.reset()

    def make(project):
        program = Program(home=tmp_path, cloud=servers.cloud, project=project, read_output=capsys.readouterr)
        program.configure()
        return program

    yield make
    servers.cloud.reset()


@pytest.fixture
def program(servers, new_program):
    """Return the CLI for a dedicated project, and stop the cluster afterwards."""
    program = new_program(servers.new_project())
    yield program
    servers.cloud.reset()
    if (program.home / ".elasticluster/storage/mine.json").exists():
        assert program.stop().status == 0
    assert program.project.things() == {}


@pytest.fixture(scope="module")
def shared_project(servers):
    """Return a project that must stay empty."""
    project = servers.new_project(instances=2)
    yield project
    assert project.things() == {}


@pytest.fixture
def shared_program(shared_project, new_program):
    """Return the CLI for the shared project, for tests that create no servers."""
    return new_program(shared_project)


# -- preflight errors --


def test_wrong_password_is_reported(shared_program):
    shared_program.configure({"password": "wrong"})
    result = shared_program.start()
    assert result.status == 77
    assert_values(result.err, 401, "clouds.yaml")


def test_revoked_token_is_reported(shared_program):
    token = shared_program.project.connect().auth_token
    shared_program.configure({"password": "", "username": "", "token": token})
    shared_program.cloud.revoke(token)
    result = shared_program.start()
    assert result.status == 77
    assert_values(result.err, "Failed to validate token", 404)


def test_expired_token_is_renewed(shared_program):
    provider = ShortTimeoutProvider(**shared_program.project.section)
    assert provider.list_instances() == []
    shared_program.cloud.expire_tokens()
    assert provider.list_instances() == []
    assert shared_program.cloud.calls().count("keystone POST /v3/auth/tokens") == 2


@pytest.mark.parametrize(
    ("settings", "values"),
    [
        ({"image_id": "debain-13"}, ["debain-13", "debian-13", "debian-12"]),
        ({"image_id": "needs-a-large-disk"}, ["needs-a-large-disk", 500, "m1.small", 20, "boot_disk_size"]),
        ({"flavor": "m1.smal"}, ["m1.smal", "m1.small", "m1.large"]),
        ({"network_ids": "privat"}, ["network_ids", "privat", "private", "public-v4"]),
        ({"security_group": "defalt"}, ["defalt", "default"]),
        ({"security_group": "default"}, ["default", 22, "openstack security group rule create"]),
        ({"availability_zone": "nowa"}, ["nowa", "nova"]),
        (
            {"request_floating_ip": "yes", "floating_network_id": "publik"},
            ["floating_network_id", "publik", "public"],
        ),
        ({}, ["instances", 3, 0, 2]),
    ],
    ids=["image", "disk", "flavor", "network", "group", "port 22", "zone", "external network", "quota"],
)
def test_invalid_settings_are_rejected_before_creating_resources(shared_program, settings, values):
    shared_program.configure(**settings)
    result = shared_program.start()
    assert result.status == 69
    assert_values(result.err, *values)


def test_outage_exceeding_timeout_is_reported(shared_program):
    shared_program.cloud.down(60)
    provider = ShortTimeoutProvider(**shared_program.project.section)
    with pytest.raises(CloudProviderError) as error:
        provider.list_instances()
    assert_values(
        error.value.message, f"{shared_program.cloud.auth_url}/auth/tokens", "Connection reset by peer"
    )
    assert error.value.hint


def test_security_group_in_use_is_reported_and_removed_later(shared_program, new_cluster, tmp_path):
    private = tmp_path / "key"
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(private)], check=True)
    key = KeyPair(name="", public_path=f"{private}.pub", private_path=str(private))
    cluster, provider = new_cluster(), ShortTimeoutProvider(**shared_program.project.section)
    provider.prepare(cluster, key)
    user = shared_program.project.connect().network
    group = next(one for one in user.security_groups() if one.name != "default")
    port = user.create_port(network_id=shared_program.project.network_id, security_groups=[group.id])
    with pytest.raises(SecurityGroupError, match=group.id):
        provider.release(cluster.uuid)
    user.delete_port(port.id)
    provider.release(cluster.uuid)
    assert shared_program.project.things() == {}


# -- failures during start and stop --


def test_quota_exhausted_during_start_fails_only_excess_nodes(program):
    program.project.set_quota(instances=2)
    program.cloud.amend("GET", "/limits", lambda body: body["limits"]["absolute"].update(maxTotalInstances=9))
    program.configure(frontend_nodes=3, frontend_nodes_min=1, compute_nodes=0)
    result = program.start()
    assert result.status == 3
    # Nova checks the quota on the request and again on the build, so either step can fail.
    refused = "Quota exceeded for instances: Requested 1, but already used 2 of 2 instances"
    assert refused in result.get_failure("frontend003")
    assert sorted(program.project.things()["server"])[:2] == ["mine-frontend-1", "mine-frontend-2"]


def test_no_valid_host_error_is_reported(program):
    program.project.set_quota(cores=-1)
    program.configure(flavor="m1.impossible", compute_nodes=0)
    result = program.start()
    assert result.status == 4
    assert_values(result.get_failure("frontend001"), "No valid host was found")
    assert_values(result.out, "flavor", "availability_zone")


def test_boot_timeout_is_reported(program):
    def building(body):
        for server in body["servers"]:
            server |= {
                "status": "BUILD",
                "OS-EXT-STS:vm_state": "building",
                "OS-EXT-STS:task_state": "spawning",
            }

    program.cloud.amend("GET", "/servers/detail", building)
    program.configure(start_timeout=6, compute_nodes=0)
    result = program.start()
    assert result.status == 4
    assert_values(result.get_failure("frontend001"), "boot", 6)


def test_ssh_timeout_is_reported(servers, program):
    program.project = servers.new_project(pool=servers.silent)
    program.configure(start_timeout=10, compute_nodes=0)
    result = program.start()
    assert result.status == 4
    (server,) = program.project.connect().compute.servers()
    address = server.addresses["private"][0]["addr"]
    assert_values(result.get_failure("frontend001"), address, "No route to host")


def test_throttling_and_already_deleted_servers_cause_no_errors(program):
    slowly = {"status": 429, "times": 2, "headers": {"Retry-After": "1"}}
    faults = [program.cloud.inject(method, path, **slowly) for method, path in MOMENTS.values()]
    assert program.start().status == 0
    assert len(program.project.things()["server"]) == 3
    assert len(program.nodes()) == 3
    assert [fault.path for fault in faults if fault.hits <= 2] == []

    compute = program.project.connect().compute
    for server in compute.servers():
        compute.delete_server(server.id)
    result = program.stop()
    assert result.status == 0, result
    assert program.project.things() == {}


def test_lost_replies_do_not_create_duplicate_servers(program):
    lost = program.cloud.inject("POST", "/servers$", drop_reply=True, times=2)
    assert program.start().status == 0
    assert lost.hits == 2
    servers = program.project.connect().compute.servers()
    assert {server.id for server in servers} == {node["instance_id"] for node in program.nodes().values()}
    assert len(program.nodes()) == 3


def test_start_and_stop_survive_brief_outage_in_each_phase(program):
    _survive(program, {**MOMENTS, **AT_THE_END}, 1.5)


@pytest.mark.parametrize("moment", [*MOMENTS, *AT_THE_END])
def test_start_and_stop_survive_30_second_outage(program, moment):
    _survive(program, {moment: {**MOMENTS, **AT_THE_END}[moment]}, 30)


def _survive(program, moments, outage):
    """Start and stop a cluster, with an outage of `outage` seconds at each of the given API calls."""
    faults = [program.cloud.inject(method, path, outage=outage) for method, path in moments.values()]
    assert program.start().status == 0
    assert len(program.project.things()["server"]) == 3
    result = program.stop()
    assert result.status == 0, result
    assert all(fault.hits for fault in faults)


# -- lost cluster records --


def test_orphaned_servers_can_be_adopted_or_garbage_collected(program):
    assert program.start().status == 0
    made = {name: node["instance_id"] for name, node in program.nodes().items()}
    record = program.home / ".elasticluster/storage/mine.json"
    record.unlink()
    assert program.run("adopt", "mine", "--template", "mine").status == 0
    assert {name: node["instance_id"] for name, node in program.nodes().items()} == made
    assert program.start().status == 0
    assert len(program.project.things()["server"]) == len(made)

    record.unlink()
    result = program.run("gc", "--yes")
    assert result.status == 0
    assert program.project.things() == {}
