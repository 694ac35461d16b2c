# ruff: noqa: INP001 - runs on nodes
"""Grid Engine queries, states and queue operations, shared by the role's scripts."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple
from xml.etree import ElementTree as ET

from elasticluster.playbooks.nodelib import output, run

CHECK_JOB = "elasticluster-check"  # the prefix of the test jobs' names
ROOT = Path("/var/lib/gridengine")
PROGRAMS = Path("/usr/lib/gridengine")
EXECD_PORT = 6445
ACCOUNTING = ROOT / "default/common/accounting"
LIMIT_EXCEEDED, SIGNALLED = "37", "100"  # values of `failed`; see sge_status(5)
LEAVING = ROOT / "elasticluster-leaving"  # the queues that we disabled
BUCKET_FAULT = "bucket_fault"  # a load value, which is 1 while a bucket fails on the node
LIST_QUEUES = ("-f", "-explain", "a")  # the options of qstat that `parse_queues` needs
ELIGIBLE = ("qw", "Rq")  # states of jobs that wait only for slots
BROKEN, WITHHELD, FULL = "broken", "withheld", "full"  # a full queue recovers when jobs finish


class Condition(NamedTuple):
    """Why a queue instance accepts no jobs."""

    kind: str
    name: str
    reason: str


CONDITIONS = {  # by the state letters of qstat(1), in order of precedence
    "u": Condition(BROKEN, "unreachable", "not responding to the master"),
    "E": Condition(BROKEN, "error", "see qstat -f -explain E, then clear it with sudo qmod -cq '*@{node}'"),
    "d": Condition(WITHHELD, "disabled", "enable it with sudo qmod -e '*@{node}' on the master"),
    "c": Condition(BROKEN, "ambiguous", "conflicting configuration; see qstat -f -explain c"),
    "o": Condition(WITHHELD, "orphaned", "removed from the queue but still running jobs"),
    "D": Condition(WITHHELD, "disabled", "by a calendar"),
    "s": Condition(WITHHELD, "suspended", "resume it with sudo qmod -usq '*@{node}' on the master"),
    "C": Condition(WITHHELD, "suspended", "by a calendar"),
    "0": Condition(WITHHELD, "disabled", "no slots"),  # this letter and the next are our own
    "b": Condition(BROKEN, "alarm", "a bucket has failed; see /run/elasticluster-bucket-fault on {node}"),
    "S": Condition(FULL, "suspended", "by another queue"),
    "a": Condition(FULL, "overloaded", "see qstat -f -explain a"),
    "A": Condition(FULL, "overloaded", "see qstat -f -explain A"),
}


class Job(NamedTuple):
    """A job, a running array task, or an array's pending tasks."""

    number: str
    tasks: str
    name: str
    state: str

    @property
    def id(self) -> str:
        return f"{self.number}.{self.tasks}" if self.tasks else self.number

    @property
    def task_ranges(self) -> list[range]:
        ranges = re.findall(r"(\d+)(?:-(\d+))?(?::(\d+))?", self.tasks)
        return [range(int(low), int(high or low) + 1, int(step or 1)) for low, high, step in ranges]

    @property
    def task_count(self) -> int:
        return sum(map(len, self.task_ranges)) or 1

    @property
    def task_ids(self) -> list[str]:
        return [f"{self.number}.{task}" for tasks in self.task_ranges for task in tasks] or [self.number]

    @property
    def is_pending(self) -> bool:
        return "q" in self.state

    @property
    def has_failed(self) -> bool:
        return "E" in self.state

    @property
    def is_check(self) -> bool:
        return self.name.startswith(CHECK_JOB)


class Queue(NamedTuple):
    """A queue instance: one queue on one node."""

    name: str
    state: str
    slots: int
    used: int
    reserved: int
    mem_free: str
    jobs: list[Job]

    @property
    def node(self) -> str:
        return self.name.rpartition("@")[2]

    @property
    def is_busy(self) -> bool:
        return bool(self.jobs or self.reserved)

    @property
    def is_responding(self) -> bool:
        return "u" not in self.state

    @property
    def is_disabled(self) -> bool:
        return "d" in self.state

    @property
    def is_placeholder(self) -> bool:
        """Whether this is the master standing in for the workers of a cluster that has none."""
        return not (self.slots or self.jobs) and self.node == os.uname().nodename.partition(".")[0]

    def find_condition(self, *kinds: str) -> Condition | None:
        """Return the most important condition of the given kinds (default: any kind)."""
        letters = self.state + ("" if self.slots else "0")
        for letter, condition in CONDITIONS.items():
            if letter in letters and (not kinds or condition.kind in kinds):
                return condition._replace(reason=condition.reason.format(node=self.node))
        return None


def skip_wrappers() -> None:
    """Make later commands bypass Debian's wrapper scripts, which run the C preprocessor each time."""
    if (PROGRAMS / "qstat").exists():
        os.environ.setdefault("SGE_ROOT", str(ROOT))
        os.environ["PATH"] = f"{PROGRAMS}:{os.environ['PATH']}"


def bypass(defaults: str) -> tuple[str, ...]:
    """Return a command prefix that runs as ``nobody`` if the user's `defaults` file exists.

    Switching users bypasses the file. Changing $HOME would not, because Grid Engine ignores that variable.
    """
    if not os.path.lexists(Path.home() / defaults):
        return ()
    return ("sudo", "-n", "-u", "nobody") if os.getuid() else ("runuser", "--user=nobody", "--")


def build_qstat(*options: str) -> tuple[str, ...]:
    """Return a qstat command that ignores the user's default filters."""
    return (*bypass(".sge_qstat"), "qstat", *options)


def qstat(*options: str, timeout: float = 60) -> ET.Element:
    """Query the jobs of all users; exit if qstat fails."""
    text = output(*build_qstat("-xml", "-u", "*", *options), timeout=timeout)
    return ET.fromstring(text)  # noqa: S314 - trusted qmaster output


def parse_job(element: ET.Element) -> Job:
    return Job(*(element.findtext(name, "") for name in ("JB_job_number", "tasks", "JB_name", "state")))


def parse_pending(root: ET.Element) -> list[Job]:
    return [parse_job(element) for element in root.findall("job_info/job_list")]


def parse_queues(root: ET.Element) -> list[Queue]:
    return [
        Queue(
            name=element.findtext("name", ""),
            state=element.findtext("state", "")
            + ("b" if f"{BUCKET_FAULT}=1" in element.findtext("load-alarm-reason", "") else ""),
            slots=int(element.findtext("slots_total", "0")),
            used=int(element.findtext("slots_used", "0")),
            reserved=int(element.findtext("slots_resv", "0")),
            mem_free=element.findtext("resource[@name='mem_free']", ""),
            jobs=[parse_job(job) for job in element.iter("job_list")],
        )
        for element in root.iter("Queue-List")
    ]


def query_jobs(states: str = "prs") -> list[Job]:
    """Return the jobs that ``qstat -s STATES`` selects."""
    return [parse_job(element) for element in qstat("-s", states).iter("job_list")]


def query_queues(*nodes: str) -> list[Queue]:
    """Return the queue instances of the given nodes (default: all)."""
    return [
        queue for queue in parse_queues(qstat(*LIST_QUEUES, "-s", "rs")) if not nodes or queue.node in nodes
    ]


def group_by_node(queues: Iterable[Queue]) -> dict[str, list[Queue]]:
    nodes: dict[str, list[Queue]] = {}
    for queue in queues:
        nodes.setdefault(queue.node, []).append(queue)
    return nodes


def read_closed() -> list[str]:
    return LEAVING.read_text().split() if LEAVING.exists() else []


def close_queues(queues: Iterable[Queue]) -> None:
    """Disable queue instances, recording them first so that the next setup can undo an interrupted drain.

    Those that are already disabled are not recorded, so that ElastiCluster never re-enables them.
    """
    if names := [queue.name for queue in queues if not queue.is_disabled]:
        with LEAVING.open("a") as file:
            file.writelines(f"{name}\n" for name in names)
        output("qmod", "-d", ",".join(names))


def requeue_or_delete(job: str, *force: str) -> bool:
    """Requeue a job and return True, or delete it if it is not rerunnable (``qsub -r n``)."""
    if "not restartable" not in run("qmod", "-rj", job).stdout:
        return True
    run("qdel", *force, job)
    return False
