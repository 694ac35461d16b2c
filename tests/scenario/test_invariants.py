"""Random sequences of commands, API calls, failures and edits never lose data, jobs or foreign resources."""

import os
from contextlib import ExitStack

import pytest
from hypothesis import HealthCheck, Phase, note, seed, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, invariant, rule, run_state_machine_as_test
from tests.simulation.frontends import Frontends
from tests.simulation.invariants import Snapshot, Step
from tests.simulation.nodes import EXT4, RAW_DATA
from tests.simulation.world import KILLED, create_world, print_event

from elasticluster.model import VolumeSpec
from elasticluster.state.store import DiskStore

SEED = int(os.environ.get("INVARIANTS_SEED", "1"))
REJECTED = {os.EX_CANTCREAT, os.EX_CONFIG, os.EX_NOINPUT, 2}

# Repeated entries are drawn more often.
REMOVALS = ["resize {name} --remove 1:compute --yes", "remove-node {name} {node} --yes"]
COMMANDS = [
    *["start {name}"] * 4,
    *["setup {name}", "resume {name}", "resize {name} --add 1:compute --yes"] * 2,
    *REMOVALS * 3,
    *(f"{removal} {flag}" for removal in REMOVALS for flag in ("--force", "--no-setup", "--discard-data")),
    *(f"bake {{name}} {flag}" for flag in ("", "", "--force", "--remove")),
    *(f"volumes --remove {volume} --yes" for volume in ("data", "theirs")),
    *["pause {name} --yes", "stop {name} --yes", "gc --yes", "gc --images --yes"],
]
WITH_DRY_RUN = ("start", "resize", "remove-node", "stop", "gc")
EVENTS = [
    *[""] * 5,
    *["fail_setup", "pause", "edit_template"] * 3,
    "lose_instance",
    "lose_record",
    "write_raw_data",
    *["cut_off_frontend", "switch_autoscaler"] * 2,
]
CRASHES = [*[None] * 60, *range(20)]
SCALING_EVENTS = [*["submit_jobs", "finish_jobs"] * 3, "lose_instance", "break_image"]
EDITS = [
    {"volumes": "data:10:/data"},
    {"volumes": "data:20:/data, more:10:/more"},
    {"volumes": "more:10:/data"},
    {"volumes": "theirs:10:/theirs"},
    {"volumes": ""},
    {"compute_nodes": 1},
    {"compute_nodes": 3},
]


def start(creator, cluster, _node):
    creator.update(cluster)
    cluster.start()
    cluster.setup()


def resize_by(change, **options):
    def resize(_creator, cluster, _node):
        count = sum(node.staying for node in cluster.record.of_kind("compute"))
        cluster.resize(compute=max(count + change, 0), **options)

    return resize


# Each call is keyed by the command that it corresponds to, which determines what it may delete or end.
CALLS = {
    "start {name}": start,
    "resume {name}": lambda _creator, cluster, _node: cluster.resume(setup=True),
    "resize {name} --add": resize_by(+1),
    "resize {name} --remove": resize_by(-1),
    "resize {name} --remove --force": resize_by(-1, force=True),
    "resize {name} --remove --discard-data": resize_by(-1, discard_data=True),
    "resize {name} --add --remove": lambda _creator, cluster, node: cluster.resize(replace=node),
    "pause {name}": lambda _creator, cluster, _node: cluster.pause(),
    "stop {name}": lambda _creator, cluster, _node: cluster.stop(),
}


class Commands(RuleBasedStateMachine):
    """Two clusters, `a` and `b`, in an account where a colleague also has a cluster `a`."""

    def __init__(self, cloud, directory):
        super().__init__()
        self.stack = ExitStack()
        self.world = self.stack.enter_context(create_world(cloud, directory))
        self.nodes = self.world.nodes
        self.frontends = Frontends(self.world, self.world._patch) if cloud == "fake" else None
        self.raw_disks = set()
        self.passed = False

    # Hypothesis favors repetitive values; a few dozen sequences cover more with uniform choices.
    @initialize(random=st.randoms(use_true_random=True))
    def set_up_account(self, random):
        self.random = random
        template = self.world.config["cluster/a"]
        self.world.ok("bake a", computer="colleague")
        template |= {"volumes": "theirs:10:/theirs", "compute_nodes": 0}
        self.world.ok("start a", computer="colleague")
        template |= {"volumes": "data:10:/data", "compute_nodes": 2}
        if random.random() < 0.5:
            template |= {"compute_nodes": random.choice([0, 1]), "compute_nodes_max": 3}
            if self.frontends and random.random() < 0.6:
                template["autoscaler"] = "managed"
        self.observe()
        self.foreign = self.state.ids
        self.run_command("bake a")
        self.run_command("start a")

    @rule()
    def run_command_after_event(self):
        self.passed = False
        name, event, command, crash = map(self.random.choice, ("aab", EVENTS, COMMANDS, CRASHES))
        if name not in self.state.records and "{name}" in command:
            command = "start {name}"
        if event:
            note(f"# {event} {name}")
            getattr(self, event)(name)
        node = self.choose_node(name)
        node_name = node.name if node else "compute001"
        self.run_command(command.format(name=name, node=node_name), crash)
        if name in self.state.records and self.random.random() < 0.4:
            self.call(name, node_name, self.random.choice(CRASHES))
        if self.frontends:
            self.frontends.unreachable.clear()
        if name in self.state.records and self.state.records[name].elastic:
            self.autoscale_after_event(name)

    def autoscale_after_event(self, name):
        """Run two rounds, between which timers expire. Jobs may start just before nodes are closed."""
        event, scheduler = self.random.choice(SCALING_EVENTS), self.nodes.schedulers[name]
        note(f"# {event} {name}")
        getattr(self, event)(name)
        scheduler.before_close = lambda: self.submit_jobs(name) if self.random.random() < 0.3 else None
        for _ in range(2):
            self.run_round(name, self.random.choice(CRASHES))
            self.world.advance(400)
        self.nodes.broken = set()

    def run_round(self, name, crash):
        command, record = f"autoscale {name} --once", self.world.records()[name]
        if not record.autoscaler:
            self.run(command, crash)
        elif (frontend := self.frontends.find(record)) and self.frontends.can_scale(frontend):
            before, result = self.state, self.frontends.run_round(frontend, kill_after=crash)
            self.check(f"frontend: {command}", result, before, prints=False)

    def submit_jobs(self, name):
        self.nodes.schedulers[name].submit(self.random.randint(1, 4), nodes=self.random.choice([1, 1, 2]))
        self.nodes.schedulers[name].dispatch()
        self.nodes.jobs &= self.state.running

    def finish_jobs(self, name):
        self.nodes.schedulers[name].queue.clear()
        self.nodes.schedulers[name].finish_jobs()

    def break_image(self, name):
        self.nodes.broken = {"compute002", "compute003"}
        self.submit_jobs(name)

    def run_command(self, command, crash=None):
        verb, name, *_ = command.split()
        step = (self.run_after_dry_run if verb in WITH_DRY_RUN else self.run)(command, crash)
        if verb in {"start", "setup", "resume"}:
            self.use_if_ready(name, step)
        elif verb == "stop" and step.result.code != KILLED:
            assert name not in self.state.records, "stop must always work"

    def call(self, name, node, crash):
        command, function = self.random.choice([*CALLS.items()])

        def program(creator):
            cluster = creator.load_cluster(name)
            cluster.listener = print_event
            function(creator, cluster, node)

        before, result = self.state, self.world.call(program, kill_after=crash)
        step = self.check(f"Python: {command.format(name=name)}", result, before, prints=False)
        if function is CALLS["resume {name}"]:
            self.use_if_ready(name, step)

    def observe(self):
        self.world.settle()
        self.state = Snapshot.take(self.world)

    def run(self, command, crash=None):
        before, result = self.state, self.world.run(command, kill_after=crash)
        return self.check(f"$ elasticluster {command}", result, before)

    def check(self, command, result, before, *, prints=True):
        note(f"{command}\n{result.output}[exit {result.code}]")
        self.observe()
        step = Step({*command.split()}, result, before, self.state, prints)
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

    def choose_node(self, name):
        nodes = self.state.records[name].nodes if name in self.state.records else ()
        return self.random.choice(nodes) if nodes else None

    def fail_setup(self, name):
        self.nodes.setup_fails = True
        self.run(f"setup {name}")
        self.nodes.setup_fails = False

    def pause(self, name):
        self.run(f"pause {name} --yes")

    def edit_template(self, name):
        edit = self.random.choice(EDITS)
        note(f"# {edit}")
        self.world.config[f"cluster/{name}"] |= edit

    def cut_off_frontend(self, name):
        if self.frontends and (record := self.world.records().get(name)):
            self.frontends.unreachable.add(self.frontends.find(record))

    def switch_autoscaler(self, name):
        template = self.world.config[f"cluster/{name}"]
        if self.frontends and "compute_nodes_max" in template:
            template["autoscaler"] = "manual" if template.get("autoscaler") == "managed" else "managed"

    def lose_instance(self, name):
        node = self.choose_node(name)
        if node and node.instance_id in self.state.instances:
            note(f"# {node.name}")
            assert not self.world.provider().stop_instances([node.instance_id])
            self.nodes.jobs.discard(node.instance_id)
            self.observe()

    def lose_record(self, name):
        DiskStore(str(self.world.storage())).delete(name)
        self.observe()
        self.run_command("gc --yes", self.random.choice(CRASHES))

    def write_raw_data(self, name):
        """A start fails before it can inspect a new volume, the user writes to the raw disk, and retries."""
        self.world.config[f"cluster/{name}"]["volumes"] = "raw:10:/raw"
        known, self.nodes.disks_hidden = {*self.state.volumes}, True
        self.run(f"start {name}")
        self.nodes.disks_hidden = False
        for key in self.state.volumes.keys() - known:
            self.raw_disks.add(self.state.volumes[key].uuid)
            self.nodes.disks[self.state.volumes[key].uuid] = RAW_DATA
        self.run_command(f"start {name}")

    @invariant()
    def foreign_resources_and_raw_data_are_intact(self):
        assert self.foreign <= self.state.ids, "deleted a foreign resource"
        assert EXT4 not in {self.nodes.disks[uuid] for uuid in self.raw_disks}, "formatted a disk with data"
        self.passed = True

    @invariant()
    def each_record_has_one_writer(self):
        for record in self.world.records().values() if self.frontends else ():
            scaling = any(self.frontends.can_scale(node.instance_id) for node in record.nodes)
            assert record.stored_on or not scaling, "both the client and the frontend write the record"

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
        ("fake", 16),
        pytest.param("fake", 200, marks=pytest.mark.full),
        pytest.param("ec2", 4, marks=pytest.mark.full),
        pytest.param("google", 8, marks=pytest.mark.full),
        pytest.param("openstack", 3, marks=pytest.mark.full),
    ],
)
def test_cluster_invariants_hold_for_random_command_sequences(cloud, sequences, tmp_path_factory):
    run_state_machine_as_test(
        seed(SEED)(lambda: Commands(cloud, tmp_path_factory.mktemp("sequence"))),
        settings=settings(
            max_examples=sequences,
            stateful_step_count=10,
            deadline=None,
            derandomize=False,
            database=None,
            phases=[Phase.generate],  # shrinking takes minutes, and the transcript is short enough
            suppress_health_check=[*HealthCheck],
        ),
    )
