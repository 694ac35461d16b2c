"""A command and its Python equivalent leave the same record and make the same cloud calls."""

import os
import pickle
import subprocess
from collections import Counter
from dataclasses import dataclass, replace

import pytest
from tests.simulation.memory_cloud import MemoryProvider
from tests.simulation.nodes import Nodes
from tests.simulation.shortcuts import make_calls_in_order
from tests.simulation.world import create_world

from elasticluster._api.start import TemplateStart
from elasticluster.cluster import Cluster
from elasticluster.engine.configure import StartOptions
from elasticluster.engine.events import Warned
from elasticluster.exceptions import (
    ClusterError,
    ClusterNotReady,
    ConfirmationRefused,
    QuotaError,
    UsageError,
)
from elasticluster.model import ClusterRecord, NodeState, Verdict
from elasticluster.providers.ansible_provider import AnsibleSetupProvider
from elasticluster.providers.common.connection import CloudClient


@dataclass
class Outcome:
    code: int
    record: ClusterRecord | None
    instances: dict
    jobs: set
    setups: list
    calls: Counter


def observe(directory, prepare, action):
    """Prepare a new world, then run a command or a program in it."""
    with create_world("fake", directory) as world:
        prepare(world)
        calls, setups, use = Counter(), [], CloudClient.use

        def count_call(client, name, *args):
            calls[name] += 1
            return use(client, name, *args)

        def record_setup(provider, job, tell):
            setups.append((job.joining, [*job.volumes], provider.environment))
            return Nodes.setup(world.nodes, job, tell)

        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(CloudClient, "use", count_call)
            patch.setattr(AnsibleSetupProvider, "setup", record_setup)
            result = world.run(action) if isinstance(action, str) else world.call(action)
        print(result.output)  # noqa: T201 - shown if the test fails
        instances = {key: machine.state for key, machine in MemoryProvider.service.machines.items()}
        record = world.records().get("a")
        return Outcome(result.code, record and normalize(record), instances, world.nodes.jobs, setups, calls)


def normalize(record):
    """Drop the values that are random, or that depend on the time or the directory."""
    nodes = tuple(
        replace(node, batch=None, uploads_checked=bool(node.uploads_checked)) for node in record.nodes
    )
    login = replace(record.login, user_key_private="", user_key_public="")
    secrets = dict.fromkeys(record.secrets)
    if uptime := record.ledger.uptime:
        since, ended = dict.fromkeys(uptime.since), dict.fromkeys(uptime.ended)
        uptime = replace(uptime, began=0, since=since, ended=ended, seconds=0, settled=0)
        record = replace(record, ledger=replace(record.ledger, uptime=uptime))
    return replace(record, uuid="", owner="", created=0, secrets=secrets, nodes=nodes, login=login)


@pytest.fixture
def compare(tmp_path, monkeypatch):
    make_calls_in_order(monkeypatch)

    def compare(prepare, command, program):
        expected = observe(tmp_path / "command", prepare, command)
        assert vars(observe(tmp_path / "program", prepare, program)) == vars(expected)
        return expected

    return compare


@pytest.fixture
def world(tmp_path):
    with create_world("fake", tmp_path) as world:
        yield world


def edited(section="cluster/a", *, before=("start a",), **keys):
    """Return a preparation that runs some commands and then edits the configuration."""

    def prepare(world):
        for command in before:
            world.ok(command)
        world.config[section] |= keys

    return prepare


def use_hosts(world):
    key = world.directory / "key"
    world.directory.mkdir(exist_ok=True)
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key], check=True)
    world.config["cloud/test"]["provider"] = "tests.simulation.host_pool:HostPool"
    world.config["login/test"]["user_key_private"] = key
    world.config["cluster/a"]["hosts"] = "node[1-4]"


def updated(creator):
    cluster = creator.load_cluster("a")
    creator.update(cluster)
    return cluster


def update_and_start(creator):
    updated(creator).start()


def update_and_set_up(creator):
    cluster = updated(creator)
    creator.check(cluster)
    assert cluster.setup()


def update_and_grow(creator):
    cluster = updated(creator)
    spec = creator.specs_to_grow(cluster, ["compute"])["compute"]
    if cluster.grow(cluster.add_specified(spec, 1), StartOptions()).verdict is Verdict.NOT_READY:
        raise ClusterNotReady("not ready")


def start(creator):
    TemplateStart.from_template(creator, "a").run()


def resize(*args, **options):
    return lambda creator: creator.load_cluster("a").resize(*args, **options)


def list_nodes(outcome):
    return [node.name for node in outcome.record.nodes]


GROWTH = pytest.mark.parametrize("program", [update_and_grow, resize(compute=2)], ids=["grow", "resize"])
STARTS = pytest.mark.parametrize(
    ("command", "program"), [("start a --no-setup", update_and_start), ("start a", start)], ids=["1.x", "new"]
)


def test_new_cluster_starts_identically_via_cli_and_api(compare):
    assert compare(edited(before=()), "start a", start).record.ready


@STARTS
def test_cli_and_api_both_record_a_volume_added_to_the_template(compare, command, program):
    outcome = compare(edited(volumes="data:10:/data"), command, program)
    assert [volume.name for volume in outcome.record.volumes] == ["data"]


def test_cli_and_api_both_mount_a_newly_configured_volume_during_setup(compare):
    outcome = compare(edited(volumes="data:10:/data"), "setup a", update_and_set_up)
    assert outcome.setups[0][1] == ["/data"]


@GROWTH
def test_resizing_leaves_a_newly_configured_volume_pending(compare, program):
    outcome = compare(edited(volumes="data:10:/data"), "resize a --add 1:compute", program)
    assert (outcome.record.volumes, outcome.record.pending_edits) == ((), ("volumes",))


def test_cli_and_api_do_not_apply_an_edited_variable_if_setup_is_skipped(compare):
    prepare = edited("setup/test", compute_var_greeting="hello")
    outcome = compare(prepare, "start a --no-setup", update_and_start)
    assert outcome.record.pending_edits == ("compute_var_greeting",)


def test_edited_variable_is_applied_even_if_setup_provider_is_already_loaded(compare):
    def program(creator):
        cluster = creator.load_cluster("a")
        cluster.pages()
        creator.update(cluster)
        cluster.setup()

    outcome = compare(edited("setup/test", compute_var_greeting="hello"), "setup a", program)
    assert outcome.setups[0][2]["compute"]["greeting"] == "hello"


@STARTS
def test_cli_and_api_both_use_a_flavor_corrected_in_the_template(compare, command, program):
    def prepare(world):
        world.config["cluster/a/compute"] = {"flavor": "smal"}
        assert world.run("start a").code
        del world.config["cluster/a/compute"]

    outcome = compare(prepare, command, program)
    assert (outcome.code, outcome.record.node("compute001").spec.flavor) == (0, "small")


@GROWTH
def test_failed_node_is_destroyed_if_the_template_requests_rollback(compare, program):
    def prepare(world):
        edited(start_failure="stop")(world)
        world.nodes.broken = {"compute002"}

    outcome = compare(prepare, "resize a --add 1:compute", program)
    assert (outcome.code, len(outcome.instances)) == (4, 2)


@pytest.mark.parametrize(
    ("command", "program"),
    [
        ("setup a --yes", update_and_set_up),
        ("start a --yes", start),
        ("resize a -a 1:compute -y", resize(compute=2)),
    ],
    ids=["setup", "start", "resize"],
)
def test_cli_and_api_both_reject_a_template_edit_that_conflicts_with_an_existing_host(
    compare, command, program
):
    def prepare(world):
        use_hosts(world)
        edited("setup/test", before=["start a --yes"], frontend_groups="slurm_master,ganglia_master")(world)

    outcome = compare(prepare, command, program)
    assert (outcome.code, outcome.setups, outcome.record.ready) == (os.EX_UNAVAILABLE, [], True)


def test_cli_and_api_both_claim_existing_hosts_after_confirmation(compare):
    def prepare(world):
        use_hosts(world)
        world.ok("start a --yes")

    outcome = compare(prepare, "resize a --add 1:compute --yes", resize(compute=2, change_hosts=True))
    assert outcome.record.node("compute002").spec.host == "node3"


def test_python_api_does_not_claim_existing_hosts_without_confirmation(world):
    use_hosts(world)
    with pytest.raises(ConfirmationRefused, match="node1 becomes frontend001"):
        start(world.creator())
    assert not world.records()
    world.ok("start a --yes")
    before = world.records()
    with pytest.raises(ConfirmationRefused, match="change_hosts=True"):
        resize(compute=2)(world.creator())
    assert world.records() == before


@pytest.mark.parametrize(
    ("command", "program"), [("start a", start), ("resize a --add 1:compute", resize(compute=2))]
)
def test_local_checks_come_before_any_cloud_call(compare, command, program):
    outcome = compare(edited("setup/test", frontend_groups="slurm_worker"), command, program)
    assert (outcome.code, outcome.calls) == (os.EX_CONFIG, {})


def test_stray_ansible_argument_is_rejected_before_creating_instances(compare):
    def program(creator):
        TemplateStart.from_template(creator, "a", options=StartOptions(extra_args=("stray",))).run()

    outcome = compare(edited(before=()), "start a -- stray", program)
    assert (outcome.code, outcome.instances) == (2, {})


def test_resume_applies_edits_and_runs_setup(compare):
    prepare = edited(before=["start a", "pause a --yes"], volumes="data:10:/data")
    outcome = compare(prepare, "resume a", lambda creator: creator.load_cluster("a").resume(setup=True))
    assert outcome.record.ready
    assert outcome.setups[0][1] == ["/data"]


def test_resume_can_skip_setup(compare):
    prepare = edited(before=["start a", "pause a --yes"])
    assert not compare(prepare, "resume a --no-setup", lambda c: c.load_cluster("a").resume()).setups


def test_pause_is_identical_via_cli_and_api(compare):
    assert compare(edited(), "pause a --yes", lambda creator: creator.load_cluster("a").pause()).record.paused


def test_stop_is_identical_via_cli_and_api(compare):
    def program(creator):
        cluster = creator.load_cluster("a")
        cluster.preview_losses()  # the command prints these
        cluster.stop()

    outcome = compare(edited(), "stop a --yes", program)
    assert (outcome.record, outcome.instances) == (None, {})


def test_idle_nodes_are_removed_first(compare):
    def prepare(world):
        world.ok("start a --nodes 3:compute")
        world.nodes.jobs = {world.records()["a"].node("compute003").instance_id}

    outcome = compare(prepare, "resize a --remove 2:compute --yes", resize({"compute": 1}))
    assert (list_nodes(outcome), len(outcome.jobs)) == (["frontend001", "compute003"], 1)


@pytest.mark.parametrize(("option", "code"), [("", 1), ("--discard-data", 0)])
def test_cli_and_api_both_require_the_discard_data_option_to_remove_a_storage_node(compare, option, code):
    def prepare(world):
        world.config["setup/test"]["compute_groups"] = "slurm_worker,glusterfs_server"
        world.ok("start a")

    program = resize(compute=0, discard_data=bool(option))
    outcome = compare(prepare, f"resize a --remove 1:compute --yes {option}", program)
    assert (outcome.code, len(outcome.instances)) == (code, 1 + code)


def test_cli_and_api_both_create_a_replacement_node_from_the_current_template(compare):
    def program(creator):
        cluster = creator.load_cluster("a")
        cluster.resize(replace=cluster.choose({"compute": 1}), template="a")

    command = "resize a -t a --add 1:compute --remove 1:compute --yes"
    outcome = compare(edited(image_id="newer"), command, program)
    assert [(node.name, node.spec.image_id) for node in outcome.record.of_kind("compute")] == [
        ("compute002", "newer")
    ]


def test_cli_and_api_both_reject_a_resize_above_the_autoscaling_maximum(compare):
    prepare = edited(compute_nodes_max=2)
    assert compare(prepare, "resize a --add 2:compute", resize(compute=3)).code == UsageError.exit_code


def test_replacing_a_node_while_shrinking_leaves_the_requested_node_count(world):
    world.ok("start a --nodes 4:compute")
    cluster = world.creator().load_cluster("a")
    cluster.resize(compute=2, replace=["compute001"])
    assert [node.name for node in cluster.nodes["compute"]] == ["compute002", "compute003"]
    assert cluster.record == world.records()["a"]


def test_resize_to_the_current_size_changes_nothing(world):
    world.ok("start a")
    before = world.records()
    world.creator().load_cluster("a").resize(compute=1)
    assert world.records() == before


@pytest.mark.parametrize(
    "counts", [{"compute": -1}, {"compute": 1.5}, {"compute": True}, {"comptue": 2}, {"gpu": 0}]
)
def test_invalid_count_is_rejected(world, counts):
    world.ok("start a")
    with pytest.raises(UsageError, match=next(iter(counts))):
        world.creator().load_cluster("a").resize(counts)


def test_cluster_that_was_not_started_cannot_be_resized(world):
    with pytest.raises(ClusterError, match="not running"):
        world.creator().create_cluster("a").resize(compute=2)


def test_partly_failed_resize_raises_an_error_that_includes_the_report(world):
    world.config["cluster/a"]["compute_nodes_min"] = 1
    world.ok("start a")
    world.nodes.broken = {"compute002"}
    with pytest.raises(ClusterNotReady, match="compute002") as raised:
        world.creator().load_cluster("a").resize(compute=2)
    report = pickle.loads(pickle.dumps(raised.value)).report  # noqa: S301 - as in a process pool
    assert (report.verdict, [*report.lost]) == (Verdict.PARTLY_READY, ["compute002"])


def test_failed_replacement_keeps_the_old_node(world):
    world.ok("start a")
    world.nodes.broken = {"compute002"}
    with pytest.raises(ClusterNotReady):
        world.creator().load_cluster("a").resize(replace="compute001")
    assert world.records()["a"].node("compute001").state is NodeState.READY


def test_resize_reads_the_current_template_and_warns_about_skipped_edits(world):
    world.ok("start a")
    cluster, events = world.creator().load_cluster("a"), []
    cluster.listener = events.append
    world.config["setup/test"]["compute_var_greeting"] = "hello"
    world.creator()  # saves the file
    cluster.resize(compute=2)
    assert any(isinstance(event, Warned) and "elasticluster setup a" in event.text for event in events)


def test_start_rejected_by_a_quota_check_leaves_the_cluster_object_and_record_unchanged(world):
    def reject(*_args):
        raise QuotaError("over quota")

    world.ok("start a")
    world.config["cluster/a"] |= {"volumes": "data:10:/data", "start_timeout": 7}
    world._patch.setattr(MemoryProvider, "preflight", reject)
    workflow = TemplateStart.from_template(world.creator(), "a")
    before = workflow.cluster.record
    with pytest.raises(QuotaError):
        workflow.run()
    assert workflow.cluster.record == before == world.records()["a"]


def test_planning_a_start_changes_neither_the_cluster_object_nor_the_stored_record(world):
    edited(start_timeout=7)(world)
    workflow = TemplateStart.from_template(world.creator(), "a")
    assert workflow.plan(dry_run=True).draft.record.start_timeout == 7
    assert workflow.cluster.start_timeout == world.records()["a"].start_timeout == 600
    assert not workflow.created


def test_node_kind_with_a_minimum_count_can_be_added_to_a_running_cluster(world):
    edited(gpu_nodes=1, gpu_nodes_min=1)(world)
    world.config["setup/test"]["gpu_groups"] = "slurm_worker"
    world.ok(world.run("start a").find_command("resize"))
    assert world.records()["a"].node("gpu001").usable


@pytest.mark.parametrize(
    ("key", "parameter"), [("start_timout", "start_timeout"), ("repositry", "repository")]
)
def test_misspelled_cluster_constructor_argument_causes_a_warning(key, parameter):
    with pytest.warns(UserWarning, match=f"'{key}'.*'{parameter}'") as caught:
        Cluster("a", **{key: 5})
    assert caught[0].filename == __file__


@pytest.mark.filterwarnings("error")
def test_cluster_constructor_accepts_extra_metadata_arguments_without_a_warning():
    assert Cluster("a", template="b", ssh_to="c", project="x", owner="y", names=[], started=1).extra
