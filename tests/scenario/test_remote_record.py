"""A cluster whose record is on its frontend, with one or two clients."""

import json
import os
from dataclasses import replace

import pytest
from tests.simulation.frontends import Managed
from tests.simulation.memory_cloud import MemoryProvider
from tests.simulation.world import KILLED, create_world

import elasticluster
from elasticluster.cluster._mirror import session
from elasticluster.engine import start
from elasticluster.engine.managed.keys import list_boot_commands
from elasticluster.exceptions import AnsibleError, ConfigurationError, StateError
from elasticluster.model import InstanceState, NodeState
from elasticluster.state import codec
from elasticluster.state.store import DiskStore

STOPPED, RUNNING = InstanceState.STOPPED, InstanceState.RUNNING


@pytest.fixture
def world(tmp_path):
    with create_world("fake", tmp_path) as world:
        yield world


@pytest.fixture
def new(world):
    return Managed(world)


@pytest.fixture
def managed(world, new):
    world.ok("start a")
    return new


def list_names(record):
    return [node.name for node in record.nodes]


def test_record_is_stored_on_the_frontend_after_startup(managed):
    managed.assert_consistent()
    assert (managed.remote.uuid, managed.remote.stored_on) == (managed.mirror.uuid, "")


def test_commands_see_and_change_the_frontends_record(world, managed):
    managed.grow(2)
    assert list_names(managed.mirror) == ["frontend001"]
    assert "compute002" in world.ok("list-nodes a")
    world.ok("resize a --add 1:compute --yes")
    assert len(managed.remote.nodes) == 4
    managed.assert_consistent()


def test_python_api_sees_and_changes_the_frontends_record(world, managed):
    cluster = world.creator().load_cluster("a")
    managed.grow(1)
    assert [item.node.name for item in cluster.status().nodes] == ["frontend001", "compute001"]
    managed.grow(1)
    cluster.resize(compute=3)
    cluster.ssh_to = "frontend"
    cluster.repository.save_or_update(cluster)
    assert managed.remote.ssh_to == "frontend"
    managed.assert_consistent()
    cluster.stop()
    assert not managed.cloud.machines
    cluster.start()
    assert cluster.setup()
    managed.assert_consistent()


def test_local_copy_of_the_record_can_be_kept_in_a_sql_database(world, new):
    storage = f"-s sqlite:///{world.directory}/clusters.db"
    world.ok(f"{storage} start a")
    new.grow(2)
    world.ok(f"{storage} resize a --add 1:compute --yes")
    assert len(new.remote.nodes) == 4
    assert "Added compute001, compute002" in world.ok(f"{storage} logs a")
    world.ok(f"{storage} stop a --yes")
    assert not new.cloud.machines


def test_listing_clusters_does_not_connect_to_the_frontend(world, managed):
    world._patch.setattr(session, "open_channel", None)
    assert "frontend nodes: 1" in world.ok("list")


def test_record_uploaded_to_the_frontend_contains_no_credentials(world, new):
    world.config["cloud/test"]["region"] = "hunter2-region"
    world.config["cluster/a"]["ssh_proxy_command"] = "sh --password hunter2 %h"
    world.ok("start a")
    key = (world.storage() / "a.key").read_text().splitlines()[2]
    files = [path for path in new.frontends.storage(new.frontend).rglob("*") if path.is_file()]
    uploaded = "".join(path.read_text() for path in files)
    assert new.mirror.uuid in uploaded
    assert "hunter2" not in uploaded
    assert key not in uploaded


@pytest.mark.parametrize("stride", [4, pytest.param(1, marks=pytest.mark.full)])
@pytest.mark.parametrize("autoscaler", ["managed", "manual"])
def test_setup_completes_interrupted_record_transfer(world, new, autoscaler, stride):
    before = "manual" if autoscaler == "managed" else "managed"
    new.template["autoscaler"] = before
    world.ok("start a")
    for step in range(0, 1000, stride):
        new.template["autoscaler"] = autoscaler
        if world.run("setup a", kill_after=step).code != KILLED:
            break
        if new.frontends.can_scale(new.frontend):
            assert new.mirror.stored_on, "the autoscaler and the client would both write"
        world.ok("setup a")
        if autoscaler == "managed":
            new.assert_consistent()
        else:
            assert (new.remote, new.mirror.stored_on, new.mirror.autoscaler) == (None, "", None)
        new.template["autoscaler"] = before
        world.ok("setup a")
    assert step > 10


def test_disabling_the_managed_autoscaler_keeps_its_workers_and_events(world, managed):
    managed.grow(2)
    managed.template["autoscaler"] = "manual"
    world.ok("setup a")
    assert (len(managed.mirror.nodes), managed.remote) == (3, None)
    assert "Added compute001, compute002" in world.ok("logs a")


def test_managed_autoscaler_stays_enabled_if_switched_to_manual_without_running_setup(world, managed):
    managed.template["autoscaler"] = "manual"
    world.ok("start a --no-setup")
    assert managed.frontends.can_scale(managed.frontend)
    assert "The managed autoscaler is" in world.run("status a").output
    assert list_boot_commands(managed.remote, managed.remote.elastic["compute"].spec)


def test_events_and_usage_recorded_while_the_client_was_offline_survive_stopping_the_cluster(world, managed):
    job = {
        "id": "7",
        "user": "ada",
        "state": "completed",
        "submitted": 1,
        "started": 1,
        "ended": 61,
        "cpus": 1,
    }
    managed.grow(2)
    world.advance(3600)
    managed.scheduler.usage = {"jobs": [job]}
    managed.frontends.load(managed.frontend).usage()
    managed.scheduler.usage = {"jobs": []}  # the scheduler has forgotten it
    for command in ("logs a", "stop a --yes", "logs a"):
        world.ok(command)
    assert world.ok("logs a").count("Added compute001, compute002") == 1
    [usage] = json.loads(world.ok("usage a --json"))
    assert (round(usage["node_hours"]), round(usage["cost"]), usage["users"][0]["user"]) == (3, 3, "ada")


def test_python_history_includes_the_latest_events_on_the_frontend(world, managed):
    managed.grow(2)
    history = elasticluster.history("a", storage=world.storage())
    assert any("Added compute001, compute002" in event.message for event in history.events())


def test_local_history_is_shown_with_a_warning_if_the_cluster_cannot_be_loaded(world, managed, monkeypatch):
    def fail(*_):
        raise ConfigurationError("The provider is not installed.")

    monkeypatch.setattr("elasticluster.conf.Creator.load_cluster", fail)
    warning = "may lack recent events: The provider is not installed"
    with pytest.warns(UserWarning, match=warning) as caught:
        first, *_ = elasticluster.history("a", storage=world.storage()).events()
    assert caught[0].filename == __file__
    output = world.ok("logs a")
    assert first.message in output
    assert warning in output


def test_logs_of_a_failed_worker_are_copied_to_the_client(world, managed):
    world.nodes.broken = {"compute001"}
    managed.scheduler.submit(1)
    managed.frontends.run_round(managed.frontend)
    assert "Instance toy-2" in world.ok("logs a --node compute001")


@pytest.mark.parametrize(
    "command",
    [
        "resize a --add 1:compute --yes",
        "resize a --add 1:compute --dry-run",
        "setup a",
        "extend a 1h",
        "start a",
    ],
)
def test_changes_are_rejected_if_frontend_is_unreachable(world, new, command):
    new.template["lifetime"] = "2h"
    world.ok("start a")
    new.cut_off()
    before = new.mirror, {**new.cloud.machines}
    result = world.run(command)
    assert result.code == os.EX_DATAERR, result.output
    assert "frontend001: Connection timed out" in result.output
    assert (new.mirror, new.cloud.machines) == before


def test_lost_connection_to_the_frontend_is_reported_instead_of_the_ansible_error_it_causes(world, managed):
    def end_ansible(*_args):
        managed.cut_off()
        raise AnsibleError("exit status -15")

    world._patch.setattr(start, "setup_cluster", end_ansible)
    result = world.run("setup a")
    assert (result.code, "the connection was lost" in result.output) == (os.EX_DATAERR, True)


def test_status_and_export_fall_back_to_the_local_copy_of_the_record_and_show_its_age(world, managed):
    managed.grow(1)
    managed.cut_off()
    status = world.run("status a")
    assert status.code == 4
    assert "using a copy from" in status.output
    assert "toy-2" in status.output
    assert "using a copy from" in world.ok(f"export a -o {world.directory}")


def test_usage_is_shown_as_a_lower_bound_after_the_frontend_powers_off(world, new):
    new.template["lifetime"] = "2h"
    world.ok("start a")
    new.grow(2)
    world.advance(3 * 3600)
    for key, machine in new.cloud.machines.items():
        new.cloud.machines[key] = replace(machine, state=STOPPED, stopped_at=new.mirror.timers.expires)
    world.ok("list-nodes a --update")  # which records the pause, but cannot read the frontend
    status = world.run("status a").output
    assert "using a copy from" in status
    for output in (status, world.ok("usage a"), world.ok("stop a --yes"), world.ok("usage a")):
        assert "at least 2.0" in output


def test_local_copy_of_the_record_is_up_to_date_after_the_client_pauses_the_cluster(world, managed):
    managed.grow(1)
    world.ok("pause a --yes")
    assert "using a copy" not in world.run("status a").output + world.ok("usage a")


@pytest.mark.parametrize("fault", ["none", "unreachable", "broken", "deleted", "damaged", "newer"])
def test_stop_removes_everything_despite_frontend_faults(world, managed, fault):
    managed.grow(2)
    if fault == "unreachable":
        managed.cut_off()
    elif fault == "broken":
        managed.frontends.broken.add(managed.frontend)
    elif fault == "deleted":
        del managed.cloud.machines[managed.frontend]
    elif fault == "damaged":
        (managed.frontends.storage(managed.frontend) / "a.json").write_text("{")
    elif fault == "newer":
        managed.frontends.version += 1
    assert managed.cloud.identities
    world.ok("stop a --yes")
    assert managed.cloud.machines == managed.cloud.identities == world.records() == {}


@pytest.mark.parametrize("command", ["stop a --yes", "pause a --yes", "gc --yes"])
def test_instance_launched_during_shutdown_is_not_left_running(world, managed, command):
    """The cloud processes the autoscaler's last request after the frontend has been shut down."""
    managed.grow(1)
    managed.cut_off()
    frontend, late = managed.frontend, managed.cloud.machines.pop("toy-2")
    describe, listings = MemoryProvider._describe, iter(range(1000))

    def describe_with_lag(provider, *args, **kwargs):
        machine = managed.cloud.machines.get(frontend)
        if not (machine and machine.state is RUNNING) and next(listings) == 1:
            managed.cloud.machines[late.id] = late
        return describe(provider, *args, **kwargs)

    world._patch.setattr(MemoryProvider, "_describe", describe_with_lag)
    if command.startswith("gc"):
        DiskStore(world.storage()).delete("a")
    world.ok(command)
    assert next(listings) > 1
    assert managed.states == ([STOPPED] * 2 if command.startswith("pause") else [])


@pytest.mark.parametrize("reachable", [True, False])
def test_resuming_a_cluster_uses_the_record_stored_on_the_frontend(world, managed, reachable):
    managed.grow(2)
    world.advance(3600)
    if not reachable:
        managed.cut_off()
    world.ok("pause a --yes")
    assert managed.states == [STOPPED] * 3
    assert managed.remote.paused == reachable
    for key, machine in managed.cloud.machines.items():
        stopped_at = managed.mirror.created + 3600
        managed.cloud.machines[key] = replace(
            machine, private_ip=f"127.11.0.{key[-1]}", stopped_at=stopped_at
        )
    assert "paused" in world.run("status a").output
    managed.frontends.unreachable.clear()
    world.advance(36000)
    world.ok("resume a")
    assert managed.states == [RUNNING] * 3
    assert {node.state for node in managed.remote.nodes} == {NodeState.READY}
    managed.assert_consistent()
    [usage] = json.loads(world.ok("usage a --json"))
    assert (round(usage["node_hours"]), round(usage["cost"])) == (3, 3)
    assert usage["cost_accuracy"] == "about"
    assert not managed.remote.ledger.incomplete


def test_resume_pauses_frontend_again_if_budget_is_exhausted(world, new):
    new.template["budget"] = 10
    world.ok("start a")
    new.grow(4)
    world.advance(3 * 3600)
    for key in new.cloud.machines:
        new.cloud.set_state(key, STOPPED)
    result = world.run("resume a")
    assert (result.code, "budget" in result.output) == (4, True), result.output
    assert new.states == [STOPPED] * 5


@pytest.mark.parametrize("paused", [False, True])
def test_start_updates_firewall_before_contacting_frontend(world, managed, paused):
    managed.grow(1)
    if paused:
        world.ok("pause a --yes")
    managed.cut_off()
    world._patch.setattr(MemoryProvider, "prepare", lambda *_: managed.frontends.unreachable.clear())
    world.ok("start a")
    managed.assert_consistent()


def test_record_of_an_adopted_cluster_is_stored_on_the_frontend_again(world, managed):
    managed.grow(2)
    (world.storage() / "a.json").unlink()
    world.ok("adopt a")
    managed.grow(1)
    world.ok("start a")
    assert len(managed.remote.nodes) == 4
    managed.assert_consistent()


def test_frontend_is_found_at_a_new_address(world, managed):
    managed.grow(1)
    machines = managed.cloud.machines
    for number, command in enumerate(["list-nodes a", "resize a --add 1:compute --yes"]):
        machines[managed.frontend] = replace(machines[managed.frontend], private_ip=f"127.11.0.{number}")
        world.ok(command)
        managed.assert_consistent()


def test_owner_replaces_a_deleted_frontend_and_adopts_its_workers(world, managed):
    managed.share()
    managed.grow(2)
    del managed.cloud.machines[managed.frontend]
    refused = world.run("start a", computer="desktop")
    assert (refused.code, world.owner("laptop") in refused.output) == (1, True)
    world.ok("start a")
    assert managed.cloud.machines.keys() == {"toy-2", "toy-3", "toy-4"}
    managed.assert_consistent()


def test_two_clients_see_each_others_changes_to_the_same_cluster(world, managed):
    managed.share("--rename", "copy")
    world.ok("resize copy --add 2:compute --yes", computer="desktop")
    assert "compute002" in world.ok("list-nodes a")
    world.ok("pause a --yes")
    world.ok("resume copy", computer="desktop")
    world.ok("resize a --remove 1:compute --yes")
    assert (managed.remote.name, len(managed.remote.nodes)) == ("a", 2)
    managed.assert_consistent()


def test_client_with_a_stale_copy_of_the_record_does_not_restart_a_stopped_cluster(world, managed):
    managed.share()
    world.ok("stop a --yes", computer="desktop")
    result = world.run("start a")
    assert (result.code, managed.cloud.machines) == (os.EX_NOINPUT, {})
    world.ok(result.find_command("stop") + " --yes")
    assert not world.records()


def test_conflicting_settings_from_another_client_are_reported(world, managed):
    managed.share()
    managed.template["compute_nodes_max"] = 8
    world.ok("setup a", computer="desktop")
    managed.template["compute_nodes_max"] = 4
    world.ok("list-nodes a --update")
    result = world.run("resize a --add 1:compute --yes")
    assert result.code == os.EX_DATAERR
    assert (managed.mirror.elastic["compute"].maximum, managed.remote.elastic["compute"].maximum) == (4, 8)
    managed.template["compute_nodes_max"] = 8
    assert "WARNING" not in world.ok(result.find_command("setup"))
    world.ok("resize a --add 5:compute --yes")


def test_frontend_can_update_state_but_not_settings(world, managed):
    managed.grow(1)
    before = managed.mirror

    def plant(record):
        frontend, worker = record.nodes
        worker = replace(worker, spec=replace(worker.spec, image_userdata="evil", image_user="-oevil"))
        return replace(
            record,
            nodes=(replace(frontend, host_keys=("ssh-rsa evil",), public_ip="evil"), worker),
            cloud=replace(record.cloud, type="evil:Provider"),
            setup=replace(record.setup, args={"ansible_command": "evil"}),
            login=replace(record.login, proxy_command="evil"),
            secrets={"munge_key": "{{ evil }}"},
            extra={"evil": 1},
            paused_by="\x1b[2J{{ 7 * 7 }}",
        )

    managed.tamper(plant)
    world.ok("list-nodes a")
    stored = json.dumps(codec.encode(managed.mirror)).replace("}}", "")
    assert len(managed.mirror.nodes) == 2
    assert not [text for text in ("evil", "{{", "u001b") if text in stored]
    assert managed.mirror.nodes[1].spec == before.elastic["compute"].spec


@pytest.mark.parametrize(
    "change",
    [
        {"name": "../a"},
        {"private_ip": "-oProxyCommand=evil"},
        {"public_ip": "{{ evil }}"},
        {"instance_id": "$(evil)"},
        {"instance_id": "toy-99", "batch": None},
        {"host_keys": ("ssh-rsa AAAA\n* ssh-rsa AAAA",)},
        {"ssh_port": 0},
    ],
    ids="-".join,
)
def test_frontend_record_with_an_invalid_node_is_rejected_until_setup_replaces_the_record(
    world, managed, change
):
    managed.grow(1)
    managed.tamper(
        lambda record: replace(record, nodes=(record.nodes[0], replace(record.nodes[1], **change)))
    )
    result = world.run("resize a --add 1:compute --yes")
    assert (result.code, list_names(managed.mirror)) == (os.EX_DATAERR, ["frontend001"])
    world.ok(result.find_command("setup"))
    managed.assert_consistent()


def test_frontend_cannot_make_a_client_destroy_another_cluster(world, managed):
    managed.grow(1)
    world.ok("start b")
    victim = world.records()["b"].nodes[0].instance_id
    managed.tamper(lambda record: record.with_nodes(replace(record.nodes[1], instance_id=victim)))
    world.run("stop a --yes")
    assert {item.tags.name for item in managed.cloud.machines.values()} == {"b"}
    assert victim in managed.cloud.machines


@pytest.mark.parametrize("command", ["setup a", "start a", "resume a"])
def test_broken_software_is_reinstalled_and_the_frontends_record_is_kept(world, managed, command):
    managed.grow(1)
    managed.frontends.broken.add(managed.frontend)
    result = world.run("resize a --add 1:compute --yes")
    assert (result.code, result.find_command("setup")) == (os.EX_DATAERR, "setup a")
    if command == "resume a":
        world.ok("pause a --yes")
    world.ok(command)
    assert not managed.remote.ledger.uptime.incomplete  # as it would be after adopting the worker
    managed.assert_consistent()


def test_newer_frontend_requires_client_upgrade(world, managed):
    managed.frontends.version += 1
    result = world.run("setup a")
    assert (result.code, "Upgrade" in result.output) == (os.EX_DATAERR, True)


def test_full_frontend_disk_blocks_adding_nodes_but_not_pausing(world, managed):
    managed.grow(1)
    for name in ("save", "journal"):

        def write(store, *args, original=getattr(DiskStore, name)):  # noqa: B008
            if store.path != world.storage():
                raise StateError("Cannot write a.json: No space left on device.")
            original(store, *args)

        world._patch.setattr(DiskStore, name, write)
    result = world.run("resize a --add 1:compute --yes")
    assert (result.code, "No space left" in result.output) == (os.EX_DATAERR, True)
    world.ok("pause a --yes")
    assert managed.states == [STOPPED] * 2
