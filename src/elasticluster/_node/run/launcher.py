"""Run one task of a job on a worker. Python 3.8, standard library only.

The task's output goes both to the scheduler and to ``tasks/`` in the run's directory. Its exit code is saved
there too, because schedulers forget finished jobs. Otherwise, neither the script nor the scheduler should
notice this process: the script inherits its state and receives its signals, and both end the same way.
"""

from __future__ import annotations

import contextlib
import fcntl
import filecmp
import json
import math
import os
import resource
import select
import signal
import sys
import time
from pathlib import Path
from typing import Any, NamedTuple, NoReturn

ROOT = Path(__file__).parent
NAMES = "HUP INT QUIT ABRT USR1 USR2 ALRM TERM CONT URG XCPU VTALRM PROF WINCH IO PWR"
RELAYED = {*(signal.Signals[f"SIG{name}"] for name in NAMES.split()), *range(signal.SIGRTMIN, signal.NSIG)}
STOPPING = {signal.SIGHUP, signal.SIGINT, signal.SIGTERM, signal.SIGUSR1, signal.SIGUSR2, signal.SIGXCPU}
BROADCAST_SECONDS = 1  # the longest that a scheduler takes to signal all of a job's processes
DRAIN_SECONDS = 1  # `tee` outlives the script briefly, but other background processes may never end
TICK_SECONDS = 0.1
PIPE_SIZE = 1 << 20
F_SETPIPE_SZ = 1031  # in fcntl since Python 3.10


class Task(NamedTuple):
    """A task's number, and with ``--each``, its line. `total` is the size of its array or list."""

    number: int
    total: int
    line: str | None = None


class Stream:
    """A pipe that replaces one of the script's descriptors, and is copied to that descriptor and to logs.

    An `ordered` pipe holds a single write. Since epoll reports pipes in the order in which they were filled,
    two of them can be merged without reordering anything.
    """

    def __init__(self, descriptor: int, logs: list[Path], *, ordered: bool) -> None:
        self.descriptor, self.error = descriptor, ""
        self.reader, self.writer = os.pipe2(os.O_CLOEXEC | (os.O_DIRECT if ordered else 0))
        os.set_blocking(self.reader, False)
        with contextlib.suppress(OSError):  # above the user's limit
            fcntl.fcntl(self.reader, F_SETPIPE_SZ, 1 if ordered else PIPE_SIZE)
        self._logs = [os.open(log, os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o666) for log in logs]
        self._size = resource.getpagesize() if ordered else PIPE_SIZE

    def copy(self) -> bool:
        """Copy the pipe's contents, and return whether there were any."""
        try:
            data = os.read(self.reader, self._size)
        except BlockingIOError:
            return False
        for target in (self.descriptor, *self._logs):
            rest = data
            try:
                while rest:
                    rest = rest[os.write(target, rest) :]
            except OSError as error:  # a full disk does not end a job
                self.error = error.strerror or str(error)
        return bool(data)

    def flush(self) -> None:
        for log in self._logs:
            with contextlib.suppress(OSError):
                os.close(os.dup(log))  # closing makes the data visible over NFS


class Relay:
    """Passes on the signals that were meant for the script, but not those that it has received itself.

    A scheduler signals either the job's first process, which is this one, or all of its processes. An idle
    child, the witness, tells the two apart, because it receives only the second kind.
    """

    def __init__(self, script: int) -> None:
        self._script = script
        self.received: set[int] = set()
        self._due: dict[int, float] = {}
        self._witnessed: dict[int, float] = {}
        self.wakeup, own = os.pipe2(os.O_NONBLOCK)
        self._reports, report = os.pipe2(os.O_NONBLOCK)
        lifeline, held = os.pipe()
        for signum in (*RELAYED, signal.SIGCHLD):
            signal.signal(signum, lambda *_: None)
        self._witness = os.fork()
        signal.set_wakeup_fd(own if self._witness else report, warn_on_full_buffer=False)
        signal.pthread_sigmask(signal.SIG_UNBLOCK, RELAYED)
        if not self._witness:
            os.close(held)
            os.read(lifeline, 1)  # returns if the launcher gets SIGKILL, which it cannot pass on
            with contextlib.suppress(OSError):
                os.kill(script, signal.SIGKILL)
            os._exit(0)

    def update(self) -> None:
        now = time.monotonic()
        for signum in RELAYED.intersection(read_available(self.wakeup)):
            self.received.add(signum)
            self._due.setdefault(signum, now + BROADCAST_SECONDS)
        has_reported = bool(self._due) and self._is_witness_idle()  # on a busy node, it may lag behind
        self._witnessed.update(dict.fromkeys(read_available(self._reports), now))
        for signum, due in list(self._due.items()):
            if self._witnessed.get(signum, -math.inf) >= due - 2 * BROADCAST_SECONDS:
                del self._due[signum]
            elif now >= due and has_reported:
                del self._due[signum]
                with contextlib.suppress(PermissionError):  # after `exec sudo`
                    os.kill(self._script, signum)

    def _is_witness_idle(self) -> bool:
        return Path(f"/proc/{self._witness}/stat").read_text().rpartition(")")[2].split()[0] not in "RD"

    def close(self) -> None:
        os.kill(self._witness, signal.SIGKILL)
        os.waitpid(self._witness, 0)


def read_available(descriptor: int) -> bytes:
    try:
        return os.read(descriptor, 4096)
    except BlockingIOError:
        return b""


def load(name: str) -> Any:
    try:  # over NFS, a deleted file may still seem to exist
        return json.loads((ROOT / name).read_text())
    except FileNotFoundError:
        return {}


def find_task() -> Task:
    index = int(os.environ.get("ELASTICLUSTER_TASK") or 0)
    if "ELASTICLUSTER_OFFSET" not in os.environ:
        return Task(index, int(os.environ.get("ELASTICLUSTER_TASKS") or 1))
    listed = load("tasks/list")
    position = int(os.environ["ELASTICLUSTER_OFFSET"]) + index - load("launch.json")["first_task"]
    number = listed["order"][position]
    return Task(number, len(listed["lines"]), listed["lines"][str(number)])


def has_succeeded(task: Task) -> bool:
    """Return whether a task is being started again although its work is done.

    A script may also exit with 0 in order to continue later: after a signal, or after requeueing itself.
    """
    if (task.total == 1 and task.line is None) or load("launch.json")["requeues"]:
        return False
    status = load(f"tasks/{task.number}.json")
    return status.get("exit_code") == 0 and not status.get("signalled")


def find_log(task: Task) -> Path | None:
    """Return the file with the task's errors: its own log, or else the scheduler's."""
    if task.line is None:
        log = Path(os.path.realpath("/proc/self/fd/2"))
        return log if log.is_file() else None
    log = ROOT.resolve() / "work" / str(load("launch.json")["task_logs"]) / f"{task.number}.log"
    log.parent.mkdir(exist_ok=True)
    return log


def save_status(path: Path, **status: Any) -> None:
    temporary = path.with_suffix(".new")
    with temporary.open("w") as file:
        json.dump({**status, "session": os.getsid(0)}, file)
        file.flush()
        os.fsync(file.fileno())
    temporary.replace(path)


def is_first_job() -> bool:
    """Return whether this is the run's own job, and not a copy that it has submitted."""
    job, offset = os.environ.get("ELASTICLUSTER_JOB") or "unknown", os.environ.get("ELASTICLUSTER_OFFSET")
    claim = ROOT / (f"tasks/{offset}.claim" if offset else "first-job")
    with contextlib.suppress(FileExistsError):
        claim.symlink_to(job)
    return os.readlink(claim) == job  # noqa: PTH115 - Python 3.8


def build_environment(task: Task | None, settings: dict[str, Any]) -> dict[str, str]:
    items = os.fsdecode(Path("/proc/self/environ").read_bytes()).split("\0")
    environment = dict(item.split("=", 1) for item in items if "=" in item[1:])
    for name in ("ELASTICLUSTER_JOB", "ELASTICLUSTER_OFFSET"):
        environment.pop(name, None)
    if task and task.line is not None:
        environment.update(ELASTICLUSTER_TASK=str(task.number), ELASTICLUSTER_TASKS=str(task.total))
        environment.update(dict.fromkeys(settings.get("index_variables", ()), str(task.number)))
    environment.update({**settings["environment"], **load("variables")})
    if settings["path"]:
        environment["PATH"] = os.pathsep.join([*settings["path"], environment.get("PATH", os.defpath)])
    return environment


def insert_line(arguments: list[str], line: str) -> list[str]:
    if any("{}" in argument for argument in arguments):
        return [argument.replace("{}", line) for argument in arguments]
    return [*arguments, line]


def execute_script(task: Task | None) -> NoReturn:
    """Replace this process with the script, undoing what Python changed when it started.

    There is no `task` in a copy of the job that the script has submitted.
    """
    ignored, *arguments = sys.argv[1:]
    for signum in (signal.SIGPIPE, signal.SIGXFSZ):
        was_ignored = int(ignored.split()[-1], 16) >> (signum - 1) & 1
        signal.signal(signum, signal.SIG_IGN if was_ignored else signal.SIG_DFL)
    settings = load("launch.json")
    program, *command = load("command")
    script, original = ROOT / settings["script"], ROOT / "original" / settings["script"]
    first = command.index(str(script)) + 1
    if not task and arguments:  # they replace those of the run
        del command[first:]
    if task and task.line is not None:
        command[first:] = insert_line(command[first:], task.line)
    if not script.is_file() or not filecmp.cmp(script, original, shallow=False):  # schedulers run a copy
        command[first - 1] = str(original)
    try:
        argv = [settings["argv0"], *command, *arguments]
        os.execvpe(program, argv, build_environment(task, settings))  # noqa: S606
    except OSError as error:
        os.write(2, os.fsencode(f"{script.name}: cannot run {program}: {error.strerror}\n"))
        os._exit(127 if isinstance(error, FileNotFoundError) else 126)


def start_script(task: Task, streams: list[Stream]) -> tuple[int, Relay]:
    """Return the script's process ID and its relay. The script starts only once the witness exists."""
    mask, (gate, opener) = signal.pthread_sigmask(signal.SIG_BLOCK, RELAYED), os.pipe()
    if pid := os.fork():
        relay = Relay(pid)
        os.write(opener, b"\0")
        return pid, relay
    os.close(opener)
    os.read(gate, 1)
    for stream in streams:
        os.dup2(stream.writer, stream.descriptor)
    signal.pthread_sigmask(signal.SIG_SETMASK, mask)
    execute_script(task)


def supervise(task: Task, streams: list[Stream]) -> tuple[int, bool]:
    """Run the script, and copy its output. Return its wait status, and whether it was told to stop."""
    pipes, events = {stream.reader: stream for stream in streams}, select.epoll()
    for reader in pipes:
        events.register(reader, select.EPOLLIN | select.EPOLLET)
    script, relay = start_script(task, streams)
    events.register(relay.wakeup, select.EPOLLIN)
    ended = status = 0
    next_tick = 0.0
    while not ended:
        ready = [descriptor for descriptor, _ in events.poll(TICK_SECONDS)]
        for stream in streams:  # ssh and others set O_NONBLOCK, which would have no effect on a file
            os.set_blocking(stream.writer, True)
        for reader in filter(pipes.__contains__, ready):
            pipes[reader].copy()
        if relay.wakeup in ready or time.monotonic() >= next_tick:
            relay.update()
            for stream in streams:
                stream.flush()
            ended, status = os.waitpid(script, os.WNOHANG)
            next_tick = time.monotonic() + TICK_SECONDS
    relay.close()
    events.unregister(relay.wakeup)
    drain(events, pipes)
    return status, bool(STOPPING & relay.received)


def drain(events: select.epoll, pipes: dict[int, Stream]) -> None:
    for stream in pipes.values():
        os.close(stream.writer)
    deadline = time.monotonic() + DRAIN_SECONDS
    is_last = False
    while pipes and not is_last:
        is_last = time.monotonic() > deadline
        for reader, event in events.poll(TICK_SECONDS):
            pipes[reader].copy()
            if event & select.EPOLLHUP:
                while pipes[reader].copy():
                    pass
                del pipes[reader]


def list_unset_variables(task: Task) -> list[str]:
    """Return the other sites' variables that the script needs, but does not get."""
    settings = load("launch.json")
    environment = build_environment(task, settings)
    return [name for name in settings.get("site_variables", ()) if name not in environment]


def exit_like(status: int) -> NoReturn:
    """End with this wait status, since schedulers distinguish a signal from an exit code."""
    if os.WIFSIGNALED(status):
        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
        with contextlib.suppress(OSError):  # SIGKILL
            signal.signal(os.WTERMSIG(status), signal.SIG_DFL)
        os.kill(os.getpid(), os.WTERMSIG(status))
    os._exit(get_exit_code(status))


def get_exit_code(status: int) -> int:
    return 128 + os.WTERMSIG(status) if os.WIFSIGNALED(status) else os.WEXITSTATUS(status)


def finish_submission() -> None:
    """Do the last step of `submit.present_as_script` for this job, which may start before that ends."""
    offset = int(os.environ.get("ELASTICLUSTER_OFFSET") or 0)
    suffix = f".{offset}" if offset else ""
    with contextlib.suppress(FileNotFoundError):
        (ROOT / f"source.next{suffix}").replace(ROOT / f"source{suffix}")


def main() -> NoReturn:
    finish_submission()
    if not is_first_job():
        execute_script(None)
    Path("/proc/self/comm").write_text("elasticluster")  # out of reach of a script's `killall python3`
    task = find_task()
    if has_succeeded(task):
        sys.exit(0)
    result, out, err = (ROOT / "tasks" / f"{task.number}.{suffix}" for suffix in ("json", "out", "err"))
    if "PBS_JOBID" in os.environ and "PBS_O_INITDIR" not in os.environ:  # PBS starts in the home directory
        os.chdir(ROOT / "work")
    # HTCondor copies the files in its scratch directory back.
    is_scratch = os.environ.get("_CONDOR_SCRATCH_DIR") == str(Path.cwd())
    outside = "" if is_scratch or ROOT.resolve() in Path.cwd().parents else str(Path.cwd())
    if result.exists():
        with contextlib.suppress(OSError):
            result.with_suffix(f".{time.time_ns()}.restart").touch()  # the client reports it
    log = find_log(task)
    own_logs = [log] if log and task.line is not None else []
    name = str(log or "").replace(f"{ROOT.resolve()}/work/", "", 1)
    details = {"tasks": task.total, "outside": outside, "log": name}
    if unset := list_unset_variables(task):
        details["unset"] = unset
    save_status(result, exit_code=None, **details)
    if outside and not outside.startswith("/home/"):  # only the client knows whether it fetches those
        warn(err, f"A directive starts the job in {outside}, whose files are not fetched.")
    merged = os.path.sameopenfile(1, 2)
    streams = [Stream(1, [out, *own_logs], ordered=merged), Stream(2, [err, *own_logs], ordered=merged)]
    started = time.monotonic()
    status, signalled = supervise(task, streams)
    for error in {stream.error for stream in streams} - {""}:
        warn(err, f"Some of the job's output could not be written: {error}.")
    if own_logs and os.WIFSIGNALED(status):
        cause = f"signal {os.WTERMSIG(status)} ({signal.strsignal(os.WTERMSIG(status))})"
        warn(own_logs[0], f"The task was ended by {cause} after {time.monotonic() - started:.0f} s.")
    limit = load("launch.json")["resources"].get("seconds") or math.inf
    for target in (err, *own_logs) if signalled and time.monotonic() - started >= limit else ():
        warn(target, f"The time limit of {limit} s has passed. To raise it, use `--time`.")
    save_status(result, exit_code=get_exit_code(status), signalled=signalled, **details)
    exit_like(status)


def warn(log: Path, text: str) -> None:
    with contextlib.suppress(OSError), log.open("ab") as file:
        file.write(os.fsencode(f"WARNING: {text}\n"))


if __name__ == "__main__":
    main()
