"""Simulated nodes: their disks, their scheduler, and the outcome of SSH and Ansible on them."""

import contextlib
import json
import re
import subprocess
import time
from collections import defaultdict
from dataclasses import replace

from tests.simulation.scheduler import Scheduler
from tests.support.fakes import FakeNetwork, FakeSetup

from elasticluster._node import NODE_PROGRAMS
from elasticluster._util.remote import build_script_argv
from elasticluster.engine.interfaces.holds import HeldJob
from elasticluster.engine.interfaces.systems import Partition, SystemStatus
from elasticluster.exceptions import ReadinessError, SetupProviderError
from elasticluster.model import SetupResult
from elasticluster.providers.ansible_provider import AnsibleSetupProvider
from elasticluster.setup import demand, holds, runner, usage
from elasticluster.ssh.probe import SshProber
from elasticluster.ssh.runner import Runner

ZEROS, RANDOM, RAW_DATA, EXT4 = "zeros", "random bytes", "raw data", "ext4"
BY_HAND = build_script_argv(NODE_PROGRAMS / "by_hand.py")[-1]


def probe(targets):
    """Reach every node, with a well-formed host key so that `import` accepts the cluster."""
    keys = ("ssh-ed25519 AAAA",)
    return FakeNetwork().probe([replace(target, host_keys=target.host_keys or keys) for target in targets])


def reject_playbook(*_args, **_kwargs):
    raise AssertionError("Ansible would connect to the simulated nodes' addresses; simulate this call too")


def reject_openssh(start_process):
    """Guard the tests that run outside the harness's network namespace."""

    def start(process, args, *others, **options):
        assert args[0] not in ("ssh", "sftp", "ssh-keyscan"), f"{args[0]} would connect to a simulated node"
        start_process(process, args, *others, **options)

    return start


def split_words(script):
    """Undo `shlex.join`. Commands embed whole scripts, for which `shlex.split` is too slow."""
    words = re.findall(r"""(?:'[^']*'|"[^"]*"|[^\s'"]+)+""", script)
    return [
        re.sub(r"""'([^']*)'|"([^"]*)\"""", lambda part: part[1] or part[2] or "", word) for word in words
    ]


class Nodes:
    """Replaces everything that would connect to a node. Roles and variables are still validated.

    Attributes:
        disks: contents of volumes, by file system UUID; `new_disk` for all others.
        jobs: IDs of the instances that run a job. A job ends when its node is drained.
        programs: IDs of the instances on which somebody runs a program by hand.
        homes: IDs of the instances that serve /home.
        files: whether each file in /home is a colleague's, and its time, by instance ID and path.
        chosen_home_server: the node that exports /home if the record names none, as Ansible would decide.
        occupied: the instance ID and path of each directory that has files on the boot disk.
        mounts: mount points of volumes, by cluster name.
        schedulers: the schedulers of elastic clusters, by cluster name.
        broken: names of the nodes whose setup fails.
    """

    def __init__(self, patch, on_call):
        self.disks, self.new_disk = {}, ZEROS
        self.jobs, self.homes, self.mounts = set(), set(), {}
        self.programs, self.occupied = set(), set()
        self.chosen_home_server, self.files = None, defaultdict(dict)
        self.setup_fails = self.disks_hidden = False
        self.schedulers, self.broken = defaultdict(lambda: Scheduler(self)), set()
        self._on_call = on_call
        for name in ("query_demand", "close_nodes", "reopen_nodes"):
            patch.setattr(demand, name, self._simulate_script(getattr(demand, name), Scheduler.run_script))
        patch.setattr(usage, "report_jobs", self._simulate_script(usage.report_jobs, Scheduler.report_usage))
        patch.setattr(holds, "control_holds", self._simulate_holds(holds.control_holds))
        patch.setattr(SshProber, "probe", staticmethod(probe))
        patch.setattr(SshProber, "output", self.output)
        for name in ("setup", "bake", "busy", "find_refusals", "leave", "status"):
            patch.setattr(AnsibleSetupProvider, name, getattr(self, name))
        patch.setattr(AnsibleSetupProvider, "stand_by", lambda *_: contextlib.nullcontext())
        patch.setattr(runner, "start_ansible", reject_playbook)
        patch.setattr(Runner, "presents_pinned_key", lambda *_: False)
        patch.setattr(subprocess.Popen, "__init__", reject_openssh(subprocess.Popen.__init__))

    def output(self, target, command, seconds):
        """Model format-volume.sh, which has its own tests on real block devices."""
        self._on_call()
        words = command.argv
        if b'"targets"' in command.stdin:  # a search for results on the node's own disks
            return '{"paths": []}'
        if b'"others_only"' in command.stdin:  # a search for new files in /home
            files = self.list_new_files(target.instance_id, json.loads(command.stdin))
            return json.dumps({"files": files, "now": int(time.time() * 10**9)})
        if BY_HAND in words:
            return json.dumps({"use": "train (PID 7)" if target.instance_id in self.programs else ""})
        if (target.instance_id, words[-1]) in self.occupied and "not-empty" in words[-2]:
            return "not-empty\n"
        if "format-volume" in words:
            uuid, _, step, *_ = words[words.index("format-volume") + 1 :]
            if self.disks_hidden:
                raise ReadinessError("device not found")
            if step == "check-zeros" and self.disks.get(uuid, self.new_disk) not in (ZEROS, EXT4):
                raise ReadinessError("the disk is not empty")
            if step == "format":
                self.disks[uuid] = EXT4
        return ""

    def write_file(self, key, path, *, is_colleagues=False):
        """Return the file's time."""
        self.files[key][path] = (is_colleagues, int(time.time() * 10**9))
        return self.files[key][path][1]

    def list_new_files(self, key, request):
        """A run's start is the time of a real file, so its search ignores the simulated clock."""
        return [
            [path, 1, changed, changed]
            for path, (is_colleagues, changed) in self.files[key].items()
            if (is_colleagues if request["others_only"] else changed >= request["since"])
        ]

    def _simulate_script(self, function, script):
        def call(settings, cluster, ask, *args):
            def answer(node, command):
                malformed = ask(node, command)  # fails unless the master is running
                words = command.argv
                output = script(self.schedulers[cluster.name], *words[words.index("python3") + 5 :])
                return malformed or output

            return function(settings, cluster, answer, *args)

        return call

    def _simulate_holds(self, function):
        def call(settings, cluster, ask, verb, jobs):
            def answer(node, command):
                malformed = ask(node, command)
                return malformed or self.schedulers[cluster.name].control_holds(verb, command.stdin.decode())

            return function(settings, cluster, answer, verb, jobs)

        return call

    def setup(self, job, tell):
        self._on_call()
        cluster = job.cluster
        if not self.setup_fails:
            if server := cluster.node(cluster.home_server) or cluster.node(self.chosen_home_server):
                self.homes.add(server.instance_id)
            self.mounts[cluster.name] = {*job.volumes}
        failing = {node.name: "no such package" for node in cluster.nodes if self.setup_fails}
        result = FakeSetup(failing=failing | dict.fromkeys(self.broken, "no such package")).setup(job, tell)
        self.schedulers[cluster.name].register(map(cluster.node, sorted(result.checked)))
        exports = {name: cluster.node(name).instance_id in self.homes for name in result.checked}
        return replace(result, exports_home=exports)

    def bake(self, job, tell):
        self._on_call()
        return SetupResult()

    def busy(self, job, tell):
        if not self.has_controller(job.cluster):
            raise SetupProviderError("the controller is unreachable")
        return {node.name: "job 17" for node in job.cluster.nodes if node.instance_id in self.jobs}

    def find_refusals(self, job):
        return {}

    def leave(self, job, tell):
        self._on_call()
        if not self.has_controller(job.cluster):
            return SetupResult(error="the controller is unreachable")
        if job.wait_for_jobs:
            self.jobs -= {job.cluster.node(name).instance_id for name in job.leaving}
        self.schedulers[job.cluster.name].unregister(job.leaving)
        return SetupResult()

    def status(self, cluster, ask):
        status = SystemStatus(name="slurm")
        if not self.has_controller(cluster):
            return [replace(status, error="the controller is unreachable")]
        running = sum(node.instance_id in self.jobs for node in cluster.nodes)
        held = json.loads(self.schedulers[cluster.name].control_holds("list", ""))["jobs"]
        status = replace(status, held_jobs=tuple(HeldJob(system="slurm", **job) for job in held))
        return [replace(status, partitions=(Partition(name="main", state="up", running=running),))]

    def is_up(self, instance_id):
        return True

    def has_controller(self, cluster):
        return any(node.usable for node in cluster.of_kind("frontend"))
