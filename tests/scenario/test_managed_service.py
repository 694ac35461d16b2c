"""Installing the autoscaler on a simulated frontend, and the rules that it follows there."""

import json
from dataclasses import replace

import pytest
from tests.simulation.frontends import PUBLIC_KEY, Frontends, ManagedProvider
from tests.simulation.memory_cloud import MemoryProvider
from tests.simulation.world import create_world

from elasticluster._node.autoscaler import installer
from elasticluster.cluster import Autoscaler
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._frontend import requests
from elasticluster.cluster._managed import service
from elasticluster.config import inputs
from elasticluster.config.inputs import find_problems
from elasticluster.engine.ssh_targets import build_ssh_target
from elasticluster.exceptions import ClusterLocked, ConfigurationError, CredentialsError, ReadinessError
from elasticluster.model import InstanceState
from elasticluster.ssh.probe import SshProber


class Managed:
    """The managed cluster `a`. `replies` overrides the installer's, by verb."""

    def __init__(self, world, patch):
        self.world, self.cloud, self.patch = world, MemoryProvider.service, patch
        self.frontends = Frontends(world, world._patch)
        self.template = world.config["cluster/a"]
        self.template |= {"compute_nodes": 0, "compute_nodes_max": 4, "autoscaler": "managed"}
        self.requests, self.replies, send = {}, {}, requests.send

        def record_request(target, verb, args, bundle=None):
            self.requests[verb] = args
            if isinstance(reply := self.replies.get(verb, {}), Exception):
                raise reply
            return requests.decode(verb, json.dumps(send(target, verb, args, bundle) | reply), target.name)

        world._patch.setattr(requests, "send", record_request)

    @property
    def record(self):
        return self.world.records()["a"]

    @property
    def frontend(self):
        return self.record.nodes[0].instance_id

    def run_round(self, jobs):
        self.world.nodes.schedulers["a"].submit(jobs)
        return self.frontends.run_round(self.frontend)

    def load(self):
        cluster = self.frontends.load(self.frontend)
        return cluster.record, Handle.of(cluster).context()


@pytest.fixture
def world(tmp_path):
    with create_world("fake", tmp_path) as world:
        yield world


@pytest.fixture
def managed(world, monkeypatch):
    return Managed(world, monkeypatch)


@pytest.mark.parametrize("command", ["start a", "start a --dry-run"])
@pytest.mark.parametrize(
    ("method", "answer", "named"),
    [
        ("_size", {"cpus": 1, "memory_mb": 512}, "512 MB"),
        ("os_release", {"ID": "ubuntu", "ID_LIKE": "debian", "VERSION_ID": "22.04"}, "ubuntu 22.04"),
    ],
)
def test_unsuitable_frontend_is_rejected_before_creating_instances(managed, command, method, answer, named):
    managed.patch.setattr(ManagedProvider, method, lambda *_: answer)
    result = managed.world.run(command)
    assert result.code == ConfigurationError.exit_code
    assert named in result.output
    assert (managed.cloud.machines, managed.cloud.identities, managed.world.records()) == ({}, {}, {})


def test_enabling_the_autoscaler_on_an_undersized_frontend_is_rejected(world, managed):
    managed.template["autoscaler"] = ""
    world.ok("start a")
    before = managed.record
    managed.template["autoscaler"] = "managed"
    managed.patch.setattr(ManagedProvider, "_size", lambda *_: {"cpus": 1, "memory_mb": 512})
    assert world.run("setup a").code == ConfigurationError.exit_code
    assert (managed.record, managed.requests) == (before, {})


def test_setting_that_depends_on_the_local_environment_is_rejected_before_creating_instances(world, managed):
    world._patch.setattr(inputs, "find_problems", find_problems)
    world.config["setup/test"]["global_var_token"] = "{{ lookup('env', 'TOKEN') }}"  # noqa: S105
    result = world.run("start a")
    assert result.code == ConfigurationError.exit_code
    assert "`token`" in result.output
    assert not managed.cloud.machines


def test_autoscaler_is_not_started_if_its_firewall_rule_or_trial_run_fails(world, managed):
    managed.replies["prepare"] = ReadinessError("nft failed")
    assert "nft failed" in world.run("start a").output
    assert not managed.cloud.identities

    managed.replies = {"verify": {"error": "Access denied: \x1b[2J{{ 7 * 7 }}"}}
    result = world.run("start a")
    assert result.code == 1
    assert "{{ 7 * 7 }}" in result.output
    assert "\x1b" not in result.output
    assert managed.requests.keys() == {"protect", "prepare", "verify"}
    assert not managed.record.stored_on

    managed.replies = {}
    world.ok(result.find_command("setup"))
    assert managed.frontends.can_scale(managed.frontend)


@pytest.mark.parametrize("key", [None, f"{PUBLIC_KEY}\nssh-rsa AAAA", f'command="x" {PUBLIC_KEY}'])
def test_invalid_public_key_from_frontend_is_rejected(world, managed, key):
    managed.replies["prepare"] = {"public_key": key}
    assert ("not an Ed25519 public key" if key else "public_key: expected a string") in world.run(
        "start a"
    ).output
    assert not managed.record.autoscaler.public_key


def test_autoscaler_is_not_installed_if_setup_is_skipped(world, managed):
    world.ok("start a --no-setup")
    assert not managed.requests


def test_metadata_service_is_firewalled_even_if_setup_fails(world, managed):
    world.nodes.setup_fails = True
    assert world.run("start a").code
    assert managed.requests.keys() == {"protect"}


def test_metadata_service_is_firewalled_on_a_replacement_frontend_before_its_first_setup(world, managed):
    world.ok("start a")
    del managed.cloud.machines[managed.frontend]
    managed.requests.clear()
    world.ok("start a")
    assert next(iter(managed.requests)) == "protect"


def test_nothing_is_set_up_until_the_metadata_service_is_firewalled(world, managed):
    managed.replies["protect"] = ReadinessError("apt-get failed")
    for command in ("start a", "setup a", "resize a --add 1:compute"):
        result = world.run(command)
        assert (result.code, "apt-get failed" in result.output) == (1, True), result.output
        assert not world.nodes.mounts  # every setup leaves an entry
    managed.replies = {}
    world.ok("start a")
    assert managed.frontends.can_scale(managed.frontend)


def test_metadata_rule_is_installed_from_the_package_mirror(world, managed):
    managed.template["global_var_common_package_mirror"] = mirror = "http://mirror.example/debian"
    managed.replies["protect"], output = ReadinessError("apt-get failed"), SshProber.output

    def bootstrap(target, command, seconds):
        if mirror in command.argv:
            assert not world.nodes.mounts
            managed.replies.clear()
        return output(target, command, seconds)

    world._patch.setattr(SshProber, "output", staticmethod(bootstrap))
    world.ok("start a")
    assert managed.frontends.can_scale(managed.frontend)


def test_cluster_never_has_a_second_autoscaler(world, managed):
    managed.template["autoscaler"] = ""
    world.ok("start a")
    managed.template["autoscaler"] = "managed"
    with Autoscaler(world.creator().load_cluster("a")):
        assert world.run("setup a").code == ClusterLocked.exit_code
    world.ok("setup a")
    with pytest.raises(ClusterLocked, match="frontend001"):
        Autoscaler(world.creator().load_cluster("a")).run_once()


def test_autoscaler_trial_run_detects_an_ansible_collection_missing_on_the_frontend(world, managed, tmp_path):
    world.ok("start a")
    trial, playbook = managed.requests["verify"]["trial"], tmp_path / "after.yml"
    trial["record"]["cluster"]["setup"]["args"]["after"] = str(playbook)
    managed.patch.setattr(installer, "RUNTIME", tmp_path)
    playbook.write_text("- {hosts: all, tasks: [{my.own.module: {}}]}")
    assert "my.own.module" in service.verify(trial)["error"]


def test_autoscaler_uses_dedicated_key_and_private_addresses(world, managed):
    world.ok("start a")
    record, context = managed.load()
    record = replace(record, login=replace(record.login, proxy_command="nc %h %p"))
    for public_ip in ("198.51.100.7", None):
        node = replace(record.nodes[0], public_ip=public_ip, private_ip="10.0.0.7")
        target = build_ssh_target(record, node, context.store.key_pair(record))
        assert (target.host, target.via, target.proxy_command) == ("10.0.0.7", None, "")
        assert target.key_path == str(installer.KEY)


def test_all_new_workers_authorize_the_autoscaler_key(world, managed):
    launches, make = [], managed.cloud.make
    managed.patch.setattr(managed.cloud, "make", lambda *args: launches.append(args[0]) or make(*args))
    world.ok("start a")
    assert managed.run_round(1).code == 0
    world.ok("resize a --add 1:compute --yes")
    assert [PUBLIC_KEY in request.spec.image_userdata for request in launches] == [False, True, True]
    assert not any(node.spec.image_userdata for node in managed.record.nodes)


@pytest.mark.parametrize("limit", [{"lifetime": "2h"}, {"budget": 2, "hourly_cost": 1}])
def test_no_worker_is_launched_after_limit_expires(world, managed, limit):
    managed.template |= limit
    world.ok("start a")
    world.advance(2 * 3600 + 1)
    assert next(iter(limit)) in managed.run_round(2).output
    assert [*managed.cloud.machines] == [managed.frontend]


@pytest.mark.parametrize("event", ["nothing", "resume", "workers run"])
def test_autoscaler_waits_for_stopped_workers_to_resume_after_the_frontend_boots(
    world, managed, tmp_path, event
):
    world.ok("start a")
    managed.run_round(1)
    (record, context), marker, slept = managed.load(), tmp_path / "resumed", []
    worker = record.nodes[1].instance_id
    managed.cloud.set_state(worker, InstanceState.STOPPED)

    class Clock:
        def now(self):
            return sum(slept)

        def sleep(self, seconds):
            slept.append(seconds)
            if event == "resume":
                marker.touch()
            elif event == "workers run":
                managed.cloud.set_state(worker, InstanceState.RUNNING)

    service.wait_for_resume(record, replace(context, clock=Clock()), marker)
    assert sum(slept) == service.RESUME_TIMEOUT if event == "nothing" else len(slept) == 1
    slept.clear()
    service.wait_for_resume(record, replace(context, clock=Clock()), marker)  # a restart without a boot
    assert not slept


def test_autoscaler_pauses_the_frontend_last(world, managed):
    world.ok("start a")
    managed.run_round(4)
    order, set_state = [], managed.cloud.set_state
    managed.patch.setattr(managed.cloud, "set_state", lambda *args: order.append(args[0]) or set_state(*args))
    service.pause_instances(*managed.load())
    assert {item.state for item in managed.cloud.machines.values()} == {InstanceState.STOPPED}
    assert len(order) > 1
    assert order[-1] == managed.frontend


def test_autoscaler_trial_run_retries_permission_errors_before_reporting_them(world, managed, tmp_path):
    world.ok("start a")
    errors = [CredentialsError("not yet")] * 2

    def check_launch_access(_provider, _cluster, requests):
        assert [request.spec.kind for request in requests] == ["compute"]
        if errors:
            raise errors.pop()

    managed.patch.setattr(installer, "RUNTIME", tmp_path)
    managed.patch.setattr(ManagedProvider, "check_launch_access", check_launch_access)
    assert service.verify(managed.requests["verify"]["trial"]) == {}
    errors += [CredentialsError("may not launch")] * 1000
    assert service.verify(managed.requests["verify"]["trial"]) == {"error": "may not launch", "denied": True}


def test_metadata_service_stays_blocked_until_the_identity_is_detached(world, managed):
    world.ok("start a")
    managed.template["autoscaler"] = ""
    with managed.patch.context() as patch:
        patch.setattr(ManagedProvider, "detach_identity", lambda *_: "It is still attached.")
        assert "still attached" in world.ok("setup a")
    assert managed.requests["uninstall"] == {"unblock": False}
    assert not managed.frontends.can_scale(managed.frontend)

    world.ok("setup a")
    assert managed.requests["uninstall"] == {"unblock": True}
    assert (managed.record.autoscaler, managed.cloud.identities) == (None, {})


def test_extending_the_lifetime_renews_an_identity_that_would_expire_first(world, managed):
    managed.template["lifetime"] = "1h"
    managed.patch.setattr(ManagedProvider, "identity_term", 3 * 3600)
    world.ok("start a")
    before = managed.record.autoscaler.identity.expires
    managed.requests.clear()
    world.ok("extend a 1h")
    assert not managed.requests
    world.ok("extend a 2h")
    assert managed.requests.keys() == {"start"}
    assert managed.record.autoscaler.identity.expires > before
