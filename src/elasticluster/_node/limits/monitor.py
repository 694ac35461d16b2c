"""Detect when the cluster is idle, and keep this node's power-off deadlines up to date.

Each worker reports its activity to the coordinator node, which replies with the deadlines and whether the
cluster is idle. This service only writes the deadlines. ``check.sh`` enforces them, even if the service
hangs.

Runs on every node. Python 3.8, standard library only.
"""

from __future__ import annotations

import contextlib
import json
import logging
import os
import socket
import socketserver
import threading
import time
from pathlib import Path
from typing import Any, NamedTuple

from elasticluster._node.limits.probes import Probe
from elasticluster._node.limits.sessions import BASHRC, SshSessions, Terminals
from elasticluster._node.limits.volatile import VolatileFiles
from elasticluster.playbooks.nodelib import replace_file
from elasticluster.playbooks.nodelib import run as run_command

STATE = Path("/var/lib/elasticluster-limits")
RUN = Path("/run/elasticluster-limits")
HEARTBEAT = Path("/run/elasticluster-controller")
POLL_SECONDS = 10
REPORT_SECONDS = 15  # how long a worker may take to report activity
LEASE_SECONDS = 1800  # how long a worker stays on with neither a coordinator nor work
JUMP_SECONDS = 30  # that the clock may gain on the monotonic one between two samples
GAP_SECONDS = 600  # between two samples; a suspended virtual machine's monotonic clock can keep running
FINISHED = "finished"  # a file in RUN, which the autoscaler touches while only a run's results are left
FINISHED_SECONDS = 60  # how long that is valid
FINISHED_IDLE_LIMIT = 120  # the idle limit meanwhile
BACKUP_UNIT = Path("/etc/systemd/system/elasticluster-backup.service")
BACKUP_SECONDS = 1800  # how long a backup may delay an idle pause
POSTPONED = "postponed"  # a file in RUN, which says why an idle cluster has stayed on
POSTPONE_SECONDS = 360  # for how long at a time
FILES_SECONDS = 60  # how long a node's report of files that a pause would erase is valid
MAX_FILES_TEXT = 200  # characters
SHELLS = {"sh", "bash", "dash", "zsh", "ksh", "csh", "tcsh", "fish"}
EDITOR_DIRECTORIES = ("/.vscode-server", "/.vscodium-server", "/.cursor-server")
USER_IDS = range(1000, 60000)
BUSY_CPU = 0.1  # of one core
BUSY_BYTES = 100_000  # per second
ENCODED_COMMAND = '| base64 -d)"'  # part of every query that ElastiCluster sends
ACTIVE_FLAG = "elasticluster-active"  # appended to an encoded command that counts as activity

log = logging.getLogger(__name__)


class Process(NamedTuple):
    name: str
    parent: int
    uid: int
    terminal: bool
    command: str
    cpu_seconds: float
    transferred: int


def read_text(path: Path) -> str:
    try:
        return path.read_text(errors="replace")
    except OSError:
        return ""


def list_processes() -> dict[int, Process]:
    processes = {}
    for directory in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError, IndexError):  # it has exited
            name, _, rest = read_text(directory / "stat").partition("(")[2].rpartition(")")
            fields = rest.split()
            processes[int(directory.name)] = Process(
                name=name,
                parent=int(fields[1]),
                uid=directory.stat().st_uid,
                terminal=fields[4] != "0",
                command=read_text(directory / "cmdline"),
                cpu_seconds=sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK"),
                transferred=sum(map(int, read_text(directory / "io").split()[1:4:2])),
            )
    return processes


def is_query(process: Process, processes: dict[int, Process]) -> bool:
    """Return whether a process was started by a remote query from `status` or the autoscaler."""
    while ENCODED_COMMAND not in process.command:
        if process.parent not in processes:
            return False
        process = processes[process.parent]
    return ACTIVE_FLAG not in process.command


def is_idle_shell(process: Process) -> bool:
    """Return whether a process is a shell that was given no script or command, other than another shell."""
    words = process.command.replace("\0", " ").split()[1:]
    return process.name in SHELLS and all(word[0] == "-" or Path(word).name in SHELLS for word in words)


def is_editor(process: Process) -> bool:
    return any(directory in process.command for directory in EDITOR_DIRECTORIES)


def is_waiting(process: Process, processes: dict[int, Process]) -> bool:
    """Return whether a process only waits for its user, as an idle shell, tmux or an editor's server does."""
    if process.name == "sleep" and not process.terminal:  # an editor's startup script sleeps in a loop
        return any(is_editor(other) for other in processes.values() if other.parent == process.parent)
    return is_idle_shell(process) or is_editor(process) or process.name.split(":")[0] == "tmux"


def is_remote_command(pid: int, before: dict[int, Process], after: dict[int, Process]) -> bool:
    """Return whether a user started a process over SSH without a terminal, or in an editor's terminal."""
    process = after[pid]
    if is_waiting(process, after):
        return False
    while (parent := after.get(after[pid].parent)) is not None:
        if is_editor(parent):
            return process.terminal
        if parent.name.startswith("sshd"):
            return pid in before and not after[pid].terminal
        pid = after[pid].parent
    return False


def find_busy_process(
    before: dict[int, Process], after: dict[int, Process], seconds: float, job_processes: tuple[str, ...] = ()
) -> str:
    """Return the name of a process that shows that the node is in use, or an empty string.

    Jobs, remote commands, file transfers and active user processes all count as use.
    """
    for pid, process in after.items():
        earlier = before.get(pid, process)  # starting is not work: Prometheus keeps starting status scripts
        if process.name.startswith("sshd"):
            busy = "internal-sftp" in process.command
        else:
            job = process.name in job_processes or process.command.startswith(job_processes)
            remote = is_remote_command(pid, before, after)
            working = (
                process.cpu_seconds - earlier.cpu_seconds > BUSY_CPU * seconds
                or process.transferred - earlier.transferred > BUSY_BYTES * seconds
            )
            user = (process.uid in USER_IDS or process.terminal) and process.name != "systemd"
            busy = job or remote or (working and user)
        if busy and process.command and not is_query(process, after):
            return process.name
    return ""


class Sampler:
    """Detects activity on this node, including any that has ended since the previous check."""

    def __init__(
        self, probes: list[dict[str, Any]], job_processes: list[str], sessions: SshSessions | None = None
    ) -> None:
        self._sampled, self._probed = time.time(), 0.0
        self._probes = [Probe(config, self._sampled, HEARTBEAT) for config in probes]
        self._job_processes, self._processes = tuple(job_processes), list_processes()
        self._sessions, self._terminals = sessions, Terminals()

    def find_activity(self, time_left: float) -> str:
        """Describe any activity since the previous call, or return an empty string.

        The roles' scripts are expensive. They run once a minute, and more often as `time_left` runs out.
        """
        before, since = self._processes, self._sampled
        self._processes, self._sampled = list_processes(), time.time()
        seconds = max(self._sampled - since, POLL_SECONDS)
        has_session = self._sessions is not None and self._sessions.has_started()
        has_input = self._terminals.were_used()
        if name := find_busy_process(before, self._processes, seconds, self._job_processes):
            return f"process {name}"
        if has_input or has_session:
            return "terminal input" if has_input else "SSH session"
        if abs(self._sampled - self._probed) < min(time_left / 6, 60):
            return ""
        self._probed = self._sampled
        # Run them all, or a later one would report the same moment again at the next check.
        found = [probe.find_activity(self._sampled) for probe in self._probes]
        return next(filter(None, found), "")


def parse_serial(deadlines: str) -> int:
    """Return the serial number from the first line of `deadlines`, which begins with ``serial N``."""
    return int(deadlines.split()[1]) if deadlines else 0


class Monitor:
    """Tracks the cluster's idle state and power-off deadlines on one node.

    Attributes:
        idle_limit: the ``pause_when_idle`` setting in seconds, or None.
        time_left: the seconds until the cluster is idle, unless there is activity.
        verdict: when the coordinator declared the cluster idle, or None.
    """

    def __init__(self, config: dict[str, Any], now: float, state: Path = STATE, run: Path = RUN) -> None:
        self.idle_limit: float | None = config["idle"]
        self.time_left: float = self.idle_limit or 0
        self.verdict: float | None = None
        self._config, self._state, self._run = config, state, run
        self._last_active = now
        self._reported, self._has_workers = "", False
        self._backed_up_after, self._backup_deadline = 0.0, 0.0
        self._files, self._files_valid_until, self._postponed_until = "", 0.0, 0.0
        self._reported_files = ""

    def listen(self, address: str = "") -> socketserver.TCPServer:
        """Start and return a server that responds to the workers' polls in a background thread."""
        respond = self._respond

        class Handler(socketserver.StreamRequestHandler):
            timeout = 5

            def handle(self) -> None:
                with contextlib.suppress(OSError, ValueError, KeyError, TypeError):
                    self.wfile.write(respond(json.loads(self.rfile.readline(4096))))

        class Server(socketserver.ThreadingTCPServer):
            allow_reuse_address = daemon_threads = True
            request_queue_size = 1024

        server = Server((address, self._config["port"]), Handler)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        return server

    def _respond(self, request: dict[str, Any]) -> bytes:
        if request["cluster"] != self._config["cluster"]:
            return b""
        self._reported, self._has_workers = request["activity"] or self._reported, True
        self._reported_files = request.get("files") or self._reported_files
        state = {"idle": self.idle_limit, "time_left": self.time_left, "verdict": self.verdict}
        return json.dumps({"deadlines": read_text(self._state / "deadlines"), **state}).encode()

    def update(self, activity: str, now: float, files: str = "") -> None:
        """Process one activity sample, and update the file that holds this node's idle power-off time.

        Args:
            files: describes the files that a pause would erase on this node, if the limit yields to them.
        """
        awake_until = float(read_text(self._state / "awake-until") or 0)
        if self._config["coordinator"] is None:
            self._note_files(files, now)
            self._decide(activity, awake_until, now)
            lease_start = now
        else:
            self._reported = activity or self._reported  # kept until the coordinator has it
            if has_answered := self._poll(self._reported, files):
                self._reported = ""
            if has_answered or activity or files:
                self._last_active = now
            lease_start = self._last_active
        if self.verdict and self.verdict <= awake_until and self.verdict <= self._read_command_time():
            self.verdict = None  # only a later command cancels a shutdown
        due = self.verdict or lease_start + LEASE_SECONDS
        replace_file(self._run / "idle", f"{due:.0f} idle\n" if self.idle_limit else "")

    def _read_command_time(self) -> float:
        return (self._state / "awake-until").stat().st_mtime

    def _is_in_boot_grace(self, now: float) -> bool:
        booted, delays = read_text(self._run / "booted"), read_text(self._state / "delays").split()
        return bool(booted) and not (self._run / "current").exists() and now < int(booted) + int(delays[1])

    def _decide(self, activity: str, awake_until: float, now: float) -> None:
        activity, self._reported = activity or self._reported, ""
        if activity:
            self._last_active = now
            replace_file(self._run / "activity", f"{time.ctime(now)}: {activity!a}\n")
        if not self.idle_limit or awake_until > now or self._is_in_boot_grace(now):
            self.time_left = self.idle_limit or 0
            return
        self._last_active = max(self._last_active, awake_until)
        due = max(self._last_active + self._shorten(self.idle_limit, now), self._postponed_until)
        self.time_left = due - now
        is_idle = self.time_left <= (-REPORT_SECONDS if self._has_workers else 0)
        if self.verdict or not is_idle or self._awaits_backup(now):
            return
        if self._files:
            self._postponed_until = now + POSTPONE_SECONDS
            replace_file(self._run / POSTPONED, f"{time.ctime(now)}: {self._files!a}\n")
        else:
            self.verdict = now

    def _note_files(self, files: str, now: float) -> None:
        """Keep the latest report of files from any node. Busy nodes do not search for them."""
        files, self._reported_files = files or self._reported_files, ""
        if files:
            self._files, self._files_valid_until = files, now + FILES_SECONDS
        elif self._files and now > max(self._files_valid_until, self._last_active + FILES_SECONDS):
            self._files = ""
        if not self._files:
            (self._run / POSTPONED).unlink(missing_ok=True)

    def _awaits_backup(self, now: float) -> bool:
        """Start one backup per idle period, and return whether the pause should wait for it.

        A backup is not activity, or a daily one would keep a cluster with a longer idle limit on forever.
        """
        if not BACKUP_UNIT.exists():
            return False
        if self._backed_up_after != self._last_active:
            self._backed_up_after, self._backup_deadline = self._last_active, now + BACKUP_SECONDS
            run_command("systemctl", "start", "--no-block", BACKUP_UNIT.name)
            return True
        is_running = run_command("systemctl", "is-active", BACKUP_UNIT.name).stdout.strip() == "activating"
        return is_running and now < self._backup_deadline

    def _shorten(self, idle_limit: float, now: float) -> float:
        with contextlib.suppress(OSError):
            if now - (self._run / FINISHED).stat().st_mtime < FINISHED_SECONDS:
                return min(idle_limit, FINISHED_IDLE_LIMIT)
        return idle_limit

    def _poll(self, activity: str, files: str) -> bool:
        request = json.dumps({"cluster": self._config["cluster"], "activity": activity, "files": files})
        try:
            with socket.create_connection((self._config["coordinator"], self._config["port"]), 5) as peer:
                peer.sendall(f"{request}\n".encode())
                with peer.makefile() as stream:
                    response = json.loads(stream.read(4096))
            self.idle_limit, self.verdict = response["idle"], response["verdict"]
            self.time_left = response.get("time_left", self.time_left)  # older coordinators omit it
            if parse_serial(response["deadlines"]) > parse_serial(read_text(self._state / "deadlines")):
                replace_file(self._state / "deadlines", response["deadlines"])
        except (OSError, ValueError) as error:
            log.warning("Cannot get the deadlines from %s: %s", self._config["coordinator"], error)
            return False
        return True


def main() -> None:
    config = json.loads(read_text(STATE / "monitor.json"))
    RUN.mkdir(exist_ok=True)
    now, awake = time.time(), time.monotonic()
    monitor = Monitor(config, now)
    sessions = SshSessions(RUN / "ssh-session", bashrc=BASHRC)
    sampler = Sampler(config["probes"], config["job_processes"], sessions)
    volatile = VolatileFiles(config["volatile"]) if config.get("volatile") else None
    if config["coordinator"] is None:
        monitor.listen()
    while True:
        activity = sampler.find_activity(monitor.time_left) if monitor.idle_limit else ""
        files = volatile.describe(monitor.time_left, is_busy=bool(activity)) if volatile else ""
        name = socket.gethostname()
        files = files and f"{name} {files}"[:MAX_FILES_TEXT]
        before, awake_before, now, awake = now, awake, time.time(), time.monotonic()
        if now - before > min(awake - awake_before + JUMP_SECONDS, GAP_SECONDS):  # that time was not observed
            activity = activity or "jump of the clock"
        monitor.update(activity and f"{activity} on {name}", now, files)
        time.sleep(POLL_SECONDS)


if __name__ == "__main__":
    main()
