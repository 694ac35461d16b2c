"""Random sequences of commands, failures and edits never lose data, end jobs or touch foreign resources."""

import os
from contextlib import ExitStack

import pytest
from hypothesis import HealthCheck, Phase, note, seed, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, invariant, rule, run_state_machine_as_test
from tests.simulation.invariants import Snapshot, Step
from tests.simulation.nodes import EXT4, RAW_DATA
from tests.simulation.world import KILLED, create_world

from elasticluster.model import VolumeSpec
from elasticluster.state.store import DiskStore

SEED = int(os.environ.get("INVARIANTS_SEED", "1"))
REJECTED = {os.EX_CANTCREAT, os.EX_CONFIG, os.EX_NOINPUT, 2}

clusters = st.sampled_from("aab")
crashes = st.sampled_from([None] * 60 + [*range(20)])
removal_flags = st.sampled_from(
    ["", "", "", "--force", "--no-setup", "--discard-data", "--no-setup --discard-data"]
)
edits = st.sampled_from(
    [
        {"volumes": "data:10:/data"},
        {"volumes": "data:20:/data, more:10:/more"},
        {"volumes": "more:10:/data"},
        {"volumes": "theirs:10:/theirs"},
        {"volumes": ""},
        {"compute_nodes": 1},
        {"compute_nodes": 3},
    ]
)


class Commands(RuleBasedStateMachine):
    """Two clusters, `a` and `b`, in an account where a colleague also has a cluster `a`."""

    def __init__(self, cloud, directory):
        super().__init__()
        self.stack = ExitStack()
        self.world = self.stack.enter_context(create_world(cloud, directory))
        self.nodes = self.world.nodes
        self.raw_disks = set()
        self.passed = False

    @initialize(cold=st.sampled_from([False, False, True]))
    def set_up_account(self, cold):
        template = self.world.config["cluster/a"]
        self.world.ok("bake a", computer="colleague")
        template |= {"volumes": "theirs:10:/theirs", "compute_nodes": 0}
        self.world.ok("start a", computer="colleague")
        template |= {"volumes": "data:10:/data", "compute_nodes": 2}
        self.observe()
        self.foreign = self.state.ids
        if not cold:
            self.run("bake a")
            self.start("a", None)

    def observe(self):
        self.world.settle()
        self.state = Snapshot.take(self.world)

    def run(self, command, crash=None):
        self.passed = False
        before, result = self.state, self.world.run(command, kill_after=crash)
        note(f"$ elasticluster {command}\n{result.output}[exit {result.code}]")
        self.observe()
        step = Step({*command.split()}, result, before, self.state)
        step.check(self.nodes)
        self.nodes.jobs &= self.state.running
        if result.code in REJECTED or "--dry-run" in command:
            step.check_unchanged()
        return step

    def run_after_dry_run(self, command, crash):
        dry = self.run(f"{command} --dry-run").result
        step = self.run(command, crash)
        if step.result.code != KILLED and (dry.code or step.result.code in REJECTED):
            assert step.result.code == dry.code, "the dry run and the real run disagree"
            step.check_unchanged()
        return step

    def use_if_ready(self, name, step):
        """Check that the template's volumes were applied or reported, then keep all workers busy."""
        if step.result.code:
            return
        sizes = {volume.name: volume.size for volume in self.state.volumes.values() if volume.instance}
        for text in filter(None, self.world.config[f"cluster/{name}"].get("volumes", "").split(",")):
            spec = VolumeSpec.parse(text)
            applied = spec.mount in self.nodes.mounts[name] and sizes.get(spec.name) == spec.size
            assert applied or f"'{spec.name}'" in step.result.output, f"ignored volume {spec}"
        workers = self.state.records[name].of_kind("compute")
        self.nodes.jobs |= {node.instance_id for node in workers if node.usable}

    def choose_node(self, name, index):
        nodes = self.state.records[name].nodes if name in self.state.records else ()
        return nodes[-index % len(nodes)] if nodes else None

    @rule(name=clusters, crash=crashes)
    def start(self, name, crash):
        self.use_if_ready(name, self.run_after_dry_run(f"start {name}", crash))

    @rule(name=clusters, command=st.sampled_from(["setup", "resume"]), crash=crashes)
    def set_up_or_resume(self, name, command, crash):
        self.use_if_ready(name, self.run(f"{command} {name}", crash))

    @rule(name=clusters)
    def fail_setup(self, name):
        self.nodes.setup_fails = True
        self.run(f"setup {name}")
        self.nodes.setup_fails = False

    @rule(name=clusters, crash=crashes)
    def grow(self, name, crash):
        self.run_after_dry_run(f"resize {name} --add 1:compute --yes", crash)

    @rule(name=clusters, flags=removal_flags, crash=crashes)
    def shrink(self, name, flags, crash):
        self.run_after_dry_run(f"resize {name} --remove 1:compute --yes {flags}", crash)

    @rule(name=clusters, index=st.integers(1, 4), flags=removal_flags, crash=crashes)
    def remove_node(self, name, index, flags, crash):
        if node := self.choose_node(name, index):
            self.run_after_dry_run(f"remove-node {name} {node.name} --yes {flags}", crash)

    @rule(name=clusters, crash=crashes)
    def pause(self, name, crash):
        self.run(f"pause {name} --yes", crash)

    @rule(name=clusters, flags=st.sampled_from(["", "--force", "--remove"]), crash=crashes)
    def bake(self, name, flags, crash):
        self.run(f"bake {name} {flags}", crash)

    @rule(volume=st.sampled_from(["data", "more", "theirs"]), crash=crashes)
    def remove_volume(self, volume, crash):
        self.run(f"volumes --remove {volume} --yes", crash)

    @rule(lose_record=st.booleans(), crash=crashes)
    def collect_garbage(self, lose_record, crash):
        if lose_record:
            DiskStore(str(self.world.storage())).delete("b")
            self.observe()
        self.run_after_dry_run("gc --yes", crash)

    @rule(name=st.sampled_from("bba"), crash=crashes)
    def stop(self, name, crash):
        result = self.run_after_dry_run(f"stop {name} --yes", crash).result
        assert result.code == KILLED or name not in self.state.records, "stop must always work"

    @rule(name=clusters, edit=edits)
    def edit_template(self, name, edit):
        self.world.config[f"cluster/{name}"] |= edit

    @rule(name=clusters, index=st.integers(1, 4))
    def lose_instance(self, name, index):
        node = self.choose_node(name, index)
        if node and node.instance_id in self.state.instances:
            assert not self.world.provider().stop_instances([node.instance_id])
            self.nodes.jobs.discard(node.instance_id)
            self.observe()

    @rule()
    def write_to_unformatted_volume(self):
        """A start fails before it can inspect a new volume, the user writes to the raw disk, and retries."""
        self.edit_template("b", {"volumes": "raw:10:/raw"})
        known, self.nodes.disks_hidden = {*self.state.volumes}, True
        self.run("start b")
        self.nodes.disks_hidden = False
        for key in self.state.volumes.keys() - known:
            self.raw_disks.add(self.state.volumes[key].uuid)
            self.nodes.disks[self.state.volumes[key].uuid] = RAW_DATA
        self.start("b", None)

    @invariant()
    def foreign_resources_and_raw_data_are_intact(self):
        assert self.foreign <= self.state.ids, "deleted a foreign resource"
        assert EXT4 not in {self.nodes.disks[uuid] for uuid in self.raw_disks}, "formatted a disk with data"
        self.passed = True

    def teardown(self):
        with self.stack:
            if self.passed:
                self.clean_up_from_another_computer()

    def clean_up_from_another_computer(self):
        """Everything billable can be found and deleted without any record."""
        world = self.world
        for computer in ("laptop", "colleague"):
            owner = world.owner(computer)
            world.ok(f"gc --yes --owner {owner}", computer="spare")
            world.settle()
            world.ok(f"gc --images --yes --owner {owner}", computer="spare")
        for key in self.state.volumes:
            assert key in world.ok("volumes", computer="spare")
            world.ok(f"volumes --yes --adopt {key}", computer="spare")
            world.ok(f"volumes --yes --remove {key}", computer="spare")
        self.observe()
        assert not self.state.ids
        assert not world.provider().list_resources()


@pytest.mark.parametrize(
    ("cloud", "sequences"),
    [
        ("fake", 25),
        pytest.param("fake", 200, marks=pytest.mark.full),
        pytest.param("ec2", 4, marks=pytest.mark.full),
        pytest.param("google", 8, marks=pytest.mark.full),
        pytest.param("openstack", 3, marks=pytest.mark.full),
    ],
)
def test_invariants_hold_for_any_sequence(cloud, sequences, tmp_path_factory):
    run_state_machine_as_test(
        seed(SEED)(lambda: Commands(cloud, tmp_path_factory.mktemp("sequence"))),
        settings=settings(
            max_examples=sequences,
            stateful_step_count=15,
            deadline=None,
            derandomize=False,
            database=None,
            phases=[Phase.generate],  # shrinking takes minutes, and the transcript is short enough
            suppress_health_check=[*HealthCheck],
        ),
    )
