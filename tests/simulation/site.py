"""The in-memory cloud with a clock, prices, limits, buckets, scratch space and faults.

Every change of an instance's state is passed on to the models of the bill and of the user's data.
"""

import contextlib
import json
import math
import time
from collections import defaultdict
from dataclasses import replace
from functools import partial

from tests.simulation import nodes as simulated_nodes
from tests.simulation.bill import Bill
from tests.simulation.data import ACCIDENT, DEFAULT_LIMIT, JOB, SCRATCH, TEMPORARY, UPLOAD, USER_LIMIT, Data
from tests.simulation.faults import Faults
from tests.simulation.frontends import Frontends, ManagedProvider, _Channel
from tests.simulation.memory_cloud import MemoryProvider, MemoryService, is_builder
from tests.simulation.timers import Timer
from tests.support.providers import toy_cloud

from elasticluster.cluster._mirror.session import DisconnectedError
from elasticluster.engine.interfaces.storage import LocalDisks
from elasticluster.exceptions import ReadinessError, SetupProviderError
from elasticluster.model import Failure, InstanceState, Layer, Price, ProbeResult
from elasticluster.providers.ansible_provider import AnsibleSetupProvider
from elasticluster.providers.common.errors import NoAnswerError
from elasticluster.ssh.probe import SshProber
from elasticluster.ssh.runner import Runner

PRICES = {"small": 1.0, "large": 3.0}
RUNNING, STOPPED, TERMINATED = InstanceState.RUNNING, InstanceState.STOPPED, InstanceState.TERMINATED
SHUTDOWN = 120  # seconds by which a coordinator outlasts its workers
SCRATCH_MOUNT = "/scratch"
BUCKETS = "/usr/local/libexec/elasticluster-storage/buckets"
REFUSAL = "failed '/results/out' not uploaded: bucket s3:results denied writing"
ROUND = frozenset({"autoscale", "frontend"})


class SiteProvider(ManagedProvider):
    local_disks = LocalDisks(models=("Instance Storage",))
    site = None  # set by the site

    def explain_missing_disks(self, spec):
        return ""

    def has_prices(self):
        return self.site.lists_prices

    def get_price(self, spec):
        return Price(hourly=PRICES[spec.flavor], currency="USD", source="the price list")

    def console_output(self, instance_id):
        return self.site.consoles.get(instance_id, "login:" * self.site.keeps_consoles)


class Site:
    """Connects a world on the cloud `fake` to the models.

    Attributes:
        cause: the words of the command at work, or None between commands.
        lists_prices: whether the cloud has a price list. Otherwise every instance costs 1 per hour.
        reports_stops: whether the cloud reports when an instance stopped, as Google does.
        keeps_consoles: whether it keeps the console output of stopped instances.
        bucket_refuses: whether uploads fail.
        idle_limits: the templates in which the user has set `pause_when_idle` to a duration.
        budgets: every budget that the user has set, by template.
        abandoned_jobs: IDs of the dead instances on which the scheduler still lists a job.
        sold_out: the flavors on which no stopped instance can start.
        stale: IDs of the instances that still mount the /home of a deleted one, so that logins hang.
        builders: IDs of all the image builders so far.
        violations: found inside a command, where an exception might be caught.
    """

    def __init__(self, world, patch):
        self.world, self.nodes, self.cloud = world, world.nodes, MemoryProvider.service
        self.frontends = Frontends(world, patch)
        self.now = time.time()
        self.bill, self.data, self.faults = Bill(lambda: self.now), Data(), Faults()
        self.cause = None
        self.lists_prices = self.reports_stops = self.keeps_consoles = self.bucket_refuses = False
        self.timers, self.consoles, self.idle_limits = {}, {}, set()
        self.budgets = defaultdict(set)
        self.abandoned_jobs, self.violations = set(), []
        self.sold_out, self.stale, self.builders = set(), set(), set()
        self._set_state = MemoryService.set_state
        world.config["cloud/test"]["provider"] = f"{__name__}:SiteProvider"
        patch.setattr(SiteProvider, "site", self)
        patch.setitem(toy_cloud.FLAVORS, "large", toy_cloud.FLAVORS["small"])
        patch.setattr(time, "time", self._tick)
        self._patch_cloud(patch)
        self._patch_nodes(patch)

    def _tick(self):
        self.now += 0.001
        return self.now

    @contextlib.contextmanager
    def acting(self, cause):
        """Attribute the events in the block to a command. With None, remote calls do not fail."""
        outer, self.cause = self.cause, cause
        try:
            yield
        finally:
            self.cause = outer

    def call(self, name, function, error):
        return self.faults.call(name, function, error) if self.cause else function()

    # The cloud

    def _patch_cloud(self, patch):
        make, describe = MemoryService.make, toy_cloud.ToyProvider._describe
        set_flavor = MemoryService.set_flavor

        def create(service, request, places):
            known = {*service.machines}
            machines = make(service, request, places)
            return [self._boot_new(item, request.spec) if item.id not in known else item for item in machines]

        def create_or_fail(*args):
            return self.call("cloud create", lambda: create(*args), NoAnswerError)

        def set_state_or_fail(_service, key, state):
            cause, machine = self.cause or set(), self.cloud.machines.get(key)
            if state is RUNNING and machine and machine.state is STOPPED and machine.flavor in self.sold_out:
                raise toy_cloud.ToyError(f"NoRoom: {machine.flavor}")
            self.call(f"cloud {state.value}", lambda: self.set_state(key, state, cause), NoAnswerError)

        def describe_or_fail(*args, **kwargs):
            return self.call("cloud list", lambda: describe(*args, **kwargs), NoAnswerError)

        patch.setattr(MemoryService, "make", create_or_fail)
        patch.setattr(MemoryService, "set_state", set_state_or_fail)
        patch.setattr(
            MemoryService, "set_flavor", self._make_fallible("cloud flavor", set_flavor, NoAnswerError)
        )
        patch.setattr(
            MemoryService, "reboot", self._make_fallible("cloud reboot", self._reboot, NoAnswerError)
        )
        for name, call in (("create_server_image", "cloud image"), ("delete_image", "cloud delete image")):
            patch.setattr(MemoryService, name, self._make_image_call(call, getattr(MemoryService, name)))
        patch.setattr(MemoryService, "stop_server", self._stop_for_snapshot)
        patch.setattr(toy_cloud.ToyProvider, "_describe", describe_or_fail)

    def _make_image_call(self, name, function):
        """Only the calls about worker images fail. Pausing an instance also creates an image here."""

        def call(service, key, *args):
            server = service.snapshots[key].instance_uuid if key in service.snapshots else key
            is_fallible = server in self.builders and (not args or args[-1])
            run = partial(function, service, key, *args)
            return self.call(name, run, NoAnswerError) if is_fallible else run()

        return call

    def _stop_for_snapshot(self, key):
        toy_cloud.ToyService.set_state(self.cloud, key, STOPPED)
        self.bill.stop(key)
        if self.reports_stops:
            self.cloud.machines[key] = replace(self.cloud.machines[key], stopped_at=self.now)

    def _boot_new(self, machine, spec):
        self._report_start(machine.id)
        self._start_billing(machine)
        timer = self.timers[machine.id] = Timer(booted=self.now)
        if "install.sh" in spec.image_userdata:
            timer.install(simulated_nodes.split_words(spec.image_userdata))
        if is_builder(machine):
            self.builders.add(machine.id)
            timer.builder_deadline = float(spec.image_userdata.split()[-1])
        if spec.kind == "frontend":  # with an empty queue
            self.nodes.schedulers.pop(machine.tags.name, None)
        return self.cloud.machines[machine.id]

    def _start_billing(self, machine, cause=()):
        hourly = PRICES[machine.flavor] if self.lists_prices else 1
        self.bill.start(machine.tags.uuid, machine.id, hourly, is_unrecorded=ACCIDENT in cause)

    def _reboot(self, _service, key):
        uuid = self.cloud.machines[key].tags.uuid
        if any(
            (item.tags.uuid, item.tags.kind) == (uuid, "frontend") for item in self.cloud.machines.values()
        ):
            self.violations.append("a node is rebooted although its frontend exists")
        self.data.secure(JOB, key)  # it was lost with the queue
        self.nodes.jobs.discard(key)
        self.stale.discard(key)
        self.timers[key].shut_down(self.now)
        self.timers[key].booted, self.timers[key].is_current = self.now, False

    def _report_start(self, key):
        if hasattr(self.cloud.machines[key], "started_at"):  # so that 2.0.0 can be run for comparison
            self.cloud.machines[key] = replace(self.cloud.machines[key], started_at=self.now)

    def set_state(self, key, state, cause):
        before = self.cloud.machines.get(key)
        self._set_state(self.cloud, key, state)
        if state is before.state:
            return
        if state is RUNNING:
            self._start_billing(before, cause)
            self.stale.discard(key)
            self._report_start(key)
            self.data.power_on(key)
            self.timers[key].booted, self.timers[key].is_current = self.now, False
            self.abandoned_jobs.discard(key)
            return
        at_limit = bool(cause & {USER_LIMIT, DEFAULT_LIMIT})
        is_reported = state is STOPPED and (self.reports_stops or (at_limit and self.keeps_consoles))
        is_unseen = (at_limit or ACCIDENT in cause) and not is_reported
        is_hidden = is_unseen and "budget" not in cause
        self.bill.stop(key, at_limit=at_limit, is_lost=ACCIDENT in cause, is_hidden=is_hidden)
        if state is TERMINATED and ACCIDENT in cause:
            self.bill.delete(key)
        if before.state is RUNNING:
            self.timers[key].shut_down(self.now)
        if is_unseen:
            self.bill.obscure(before.tags.uuid)
        if "node flush" in self.faults.blocked and cause & {"autoscale", "remove-node", "resize"}:
            self.data.forfeit(key)  # it looks dead, and a dead node must be removable
        (self.data.delete if state is TERMINATED else self.data.power_off)(key, cause)
        if state is STOPPED and self.reports_stops:
            self.cloud.machines[key] = replace(self.cloud.machines[key], stopped_at=self.now)

    def lose(self, key, state):
        """Stop or terminate an instance behind ElastiCluster's back."""
        if state is TERMINATED and key in self.nodes.homes:
            self.stale.update({*self._list_peers(key)} - {key})
        self.set_state(key, state, {ACCIDENT})
        if key in self.nodes.jobs:
            self.nodes.jobs.remove(key)
            self.abandoned_jobs.add(key)

    def is_running(self, key):
        return key in self.cloud.machines and self.cloud.machines[key].state is RUNNING

    def list_running(self, name, kind=None):
        machines = (item for item in self.cloud.machines.values() if item.state is RUNNING)
        machines = (item for item in machines if item.id not in self.builders)
        return [item.id for item in machines if item.tags.name == name and kind in (None, item.tags.kind)]

    # Time

    def pass_time(self, seconds):
        """Let the nodes upload their files and reach their limits."""
        end = self.now + seconds
        self.cloud.finish_snapshots()
        for key in filter(self.is_running, self.timers):
            if not self.bucket_refuses:
                self.data.secure(UPLOAD, key)
        while (events := [event for event in self._list_power_offs() if event[0] <= end]) != []:
            self._advance(min(events)[0])
            for due, reason, key in events:
                if due <= self.now:
                    self._power_off(key, reason)
        self._advance(end)

    def is_powering_off(self, key):
        """Return whether a limit has been reached, and a coordinator is only waiting for its workers."""
        return any(item == key and due - self.now <= SHUTDOWN for due, _, item in self._list_power_offs())

    def _list_power_offs(self):
        for key in filter(self.is_running, self.timers):
            peers, timer = self._list_peers(key), self.timers[key]
            coordinator = next(
                (self.timers[peer] for peer in peers if self.timers[peer].is_coordinator), None
            )
            if coordinator:
                timer.follow(coordinator)
            heard = peers if coordinator else [key]
            is_busy = any(peer in self.nodes.jobs or self._finds_files(peer) for peer in heard)
            due, reason = timer.find_power_off(coordinator, is_busy=is_busy)
            if due < math.inf:
                yield due, reason, key

    def _finds_files(self, key):
        """Return whether a node's monitor has been told to search a place that holds data."""
        places = self.timers[key].monitor.get("volatile") or {"directories": [], "scratch": []}
        searched = {
            TEMPORARY: "/tmp" in places["directories"],  # noqa: S108
            SCRATCH: "/scratch" in places["scratch"],
            UPLOAD: "/" in places["directories"],
        }
        return any(self.data.find(kind, key) for kind in searched if searched[kind])

    def _list_peers(self, key):
        uuid, machines = self.cloud.machines[key].tags.uuid, self.cloud.machines.values()
        return [item.id for item in machines if item.tags.uuid == uuid and item.state is RUNNING]

    def _advance(self, to):
        self.now = max(self.now, to)
        for key in filter(self.is_running, self.nodes.jobs):
            for peer in self._list_peers(key):
                self.timers[peer].active = self.now

    def _power_off(self, key, reason):
        tags = self.cloud.machines[key].tags
        is_default = reason == "idle" and tags.template not in self.idle_limits
        if reason == "budget":
            self.bill.check_exhausted(tags.uuid, min(self.budgets[tags.template]), by_timer=True)
        self.set_state(key, STOPPED, {DEFAULT_LIMIT if is_default else USER_LIMIT, reason})
        self.nodes.jobs.discard(key)
        self.timers[key].powered_off = round(self.now)
        if self.keeps_consoles:
            self.consoles[key] = f"elasticluster-power-off {reason} {self.now:.0f}"

    # The nodes

    def _patch_nodes(self, patch):
        patch.setattr(self.nodes, "is_up", self.is_running)
        patch.setattr(SshProber, "output", self._output)
        patch.setattr(SshProber, "probe", self._probe)
        patch.setattr(Runner, "presents_pinned_key", lambda _, target: self.answers(target.instance_id))
        patch.setattr(
            Frontends, "install", self._make_fallible("node installer", Frontends.install, ReadinessError)
        )
        patch.setattr(
            _Channel, "answer", self._make_fallible("node store", _Channel.answer, DisconnectedError)
        )
        patch.setattr(self.nodes, "has_controller", self._has_controller)
        patch.setattr(AnsibleSetupProvider, "leave", self._leave)
        bake = self._make_fallible("node bake", AnsibleSetupProvider.bake, SetupProviderError)
        patch.setattr(AnsibleSetupProvider, "bake", lambda _self, job, tell: self._bake(bake, job, tell))
        for name in ("setup", "busy", "leave"):
            method = self._make_fallible(
                "node ansible", getattr(AnsibleSetupProvider, name), SetupProviderError
            )
            patch.setattr(AnsibleSetupProvider, name, staticmethod(method))

    def _bake(self, fallible, job, tell):
        is_for_workers = any(node.instance_id in self.builders for node in job.cluster.nodes)
        return (fallible if is_for_workers else self.nodes.bake)(job, tell)

    def _make_fallible(self, name, function, error):
        return lambda *args, **kwargs: self.call(name, lambda: function(*args, **kwargs), error)

    def answers(self, key):
        return self.is_running(key) and (self.cause == ROUND or key not in self.frontends.unreachable)

    def _has_controller(self, cluster):
        answers = any(node.usable and self.answers(node.instance_id) for node in cluster.of_kind("frontend"))
        with contextlib.suppress(ReadinessError):
            return self.call("node scheduler", lambda: answers, ReadinessError)
        return False

    def _leave(self, job, tell):
        dead = getattr(job, "find_dead", set)()  # a drain does not wait for these; 2.0.0 has no such query
        awaited = [
            job.cluster.node(name).instance_id for name in {*job.leaving} - {*dead} if job.wait_for_jobs
        ]
        if self.abandoned_jobs.intersection(awaited) and self._has_controller(job.cluster):
            self.violations.append("a removal waits for a job on a dead instance")
        return self.nodes.leave(job, tell)

    def _probe(self, targets):
        silent = ProbeResult(failure=Failure(layer=Layer.TIMED_OUT, message="did not respond"))
        results = simulated_nodes.probe(targets)
        answering = {item.name for item in targets if self.answers(item.instance_id)}
        answering -= {item.name for item in targets if item.instance_id in self.stale}
        return {name: result if name in answering else silent for name, result in results.items()}

    def _output(self, target, command, seconds):
        self.world.count_side_effect()
        key, words = target.instance_id, command.argv
        if not self.answers(key):
            if BUCKETS in words:
                self.faults.blocked.add("node flush")
            raise ReadinessError(f"node {target.name} did not respond within {seconds:g} s")
        if BUCKETS in words:
            return self.call("node flush", lambda: self._flush(key), ReadinessError)
        if any("elasticluster-limits" in word for word in words):
            return self.call("node limits", lambda: self._update_timer(key, words), ReadinessError)
        if SCRATCH_MOUNT in words:
            return self.call("node command", lambda: self._find_in_scratch(key, words), ReadinessError)
        return self.call("node command", lambda: self.nodes.output(target, command, seconds), ReadinessError)

    def _flush(self, key):
        if not self.bucket_refuses:
            self.data.secure(UPLOAD, key)
        return REFUSAL if self.data.find(UPLOAD, key) else ""

    def _find_in_scratch(self, key, words):
        paths = words[words.index(SCRATCH_MOUNT) + 1 :] if self.data.find(SCRATCH, key) else ()
        return json.dumps({"paths": [path for path in paths if path.startswith(SCRATCH_MOUNT)]})

    def _update_timer(self, key, words):
        if "install.sh" in words:
            self.timers[key].install(words)
        elif "release.sh" in words:
            self.timers[key].files["awake-until"] = 0 if "continue" in words else self.now
        elif "remove.sh" in words:
            self.timers[key].files.clear()
        elif "report.sh" in words:
            return self.timers[key].report(self.now)
        return ""

    def start_foreign_job(self, key):
        self.nodes.jobs.add(key)
        self.data.write(JOB, key)
