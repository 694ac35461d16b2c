"""Runs the real command line in this process, on a test cloud with simulated nodes."""

import contextvars
import io
import json
import logging
import os
import shlex
import signal
import threading
import time
from contextlib import ExitStack, contextmanager, redirect_stderr, redirect_stdout
from dataclasses import dataclass, replace

import pytest
from tests.clouds.google.server import PROJECT
from tests.clouds.template import account
from tests.simulation.memory_cloud import MemoryProvider, MemoryService
from tests.simulation.nodes import Nodes
from tests.support.providers.clouds_under_test import CLOUDS

from elasticluster.cli.app import main
from elasticluster.cluster._core.handle import Handle
from elasticluster.conf import make_creator
from elasticluster.engine.events import message
from elasticluster.engine.wait import SystemClock, wait_until
from elasticluster.exceptions import ElastiClusterError
from elasticluster.providers.common.connection import CloudClient
from elasticluster.providers.common.provider import CommonCloudProvider
from elasticluster.repository import JsonRepository
from elasticluster.state import lock
from elasticluster.state.store import DiskStore

KILLED = -9
SECTIONS = {
    "ec2": lambda cloud: {"provider": "ec2_boto", **account(cloud.server)},
    "google": lambda cloud: {"provider": "google", "gce_project_id": PROJECT, "gce_url": cloud.server.url},
    "openstack": lambda cloud: cloud.project.section,
}
SPEEDUP = {"fake": 10_000, "ec2": 50, "google": 50, "openstack": 5}  # of the program's waits


class Killed(BaseException):
    """Raised by every side effect of a command once it has been killed."""


@dataclass
class Result:
    code: int
    output: str

    def find_command(self, beginning):
        """Return the arguments of a suggested command."""
        return beginning + self.output.split(f"elasticluster {beginning}")[1].splitlines()[0]


class World:
    """A user with the templates `a` and `b`, whose sections are in `config`."""

    def __init__(self, kind, cloud, directory, patch):
        self.kind, self.cloud, self.directory = kind, cloud, directory
        self.nodes = Nodes(patch, self.count_side_effect)
        self.frontends = None  # see `frontends.py`
        self._lifetime = self._interruption = None
        if cloud:
            section = {**SECTIONS[kind](cloud), "ssh_from": "127.0.0.1/32"}
        else:
            section = {"provider": "tests.simulation.memory_cloud:MemoryProvider"}
            patch.setattr(MemoryProvider, "service", MemoryService())
        template = {
            **dict.fromkeys(("cloud", "login", "setup"), "test"),
            "image_id": cloud.image if cloud else "any",
            "flavor": cloud.flavor if cloud else "small",
            "frontend_nodes": 1,
            "compute_nodes": 1,
        }
        self.config = {
            "cloud/test": section,
            "login/test": {"image_user": "admin"},
            "setup/test": {
                "provider": "ansible",
                "frontend_groups": "slurm_master",
                "compute_groups": "slurm_worker",
            },
            "cluster/a": {**template},
            "cluster/b": {**template},
        }
        self._patch = patch
        patch.setenv("HOME", str(directory))
        patch.setattr(CommonCloudProvider, "host_key_patience", 0)
        self._shorten_waits(patch, SPEEDUP[kind])
        self._replace_wall_clock(patch)
        for owner, name in [
            (CloudClient, "use"),
            *((DiskStore, name) for name in ("save", "journal", "delete")),
        ]:
            patch.setattr(owner, name, self._make_killable(getattr(owner, name)))

    def provider(self):
        return self.cloud.provider() if self.cloud else MemoryProvider()

    def storage(self, computer="laptop"):
        return self.directory / computer / ".elasticluster/storage"

    def owner(self, computer):
        return JsonRepository(str(self.storage(computer))).owner

    def settle(self):
        """Wait for the cloud to finish its asynchronous work."""
        assert wait_until(self._is_settled, timeout=900, interval=2, clock=SystemClock())

    def _is_settled(self):
        if self.kind == "openstack":
            servers = self.cloud.project.connect().compute.servers()
            if any(server.task_state or server.status in {"BUILD", "SHELVED"} for server in servers):
                return False
        provider = self.provider()
        instances = {instance.id for instance in provider.list_instances()}
        if self.kind == "google" and self.cloud.server._since:
            return False
        return all(
            volume.status != "pending" and volume.instance in {"", *instances}
            for volume in provider.list_volumes()
        )

    def advance(self, seconds):
        """Move the wall clock forward."""
        self._offset += seconds

    def records(self):
        store = DiskStore(str(self.storage()))
        return {name: store.load(name) for name in store.names()}

    def rewrite_record(self, name, change):
        path = self.storage() / f"{name}.json"
        document = json.loads(path.read_text())
        change(document["cluster"])
        path.write_text(json.dumps(document))

    def run(self, command, *, computer="laptop", kill_after=None):
        """Run a command; with `kill_after`, it dies after that many cloud calls, writes and node commands."""
        return self._execute(lambda _config: main(shlex.split(command)), computer, kill_after)

    def call(self, program, *, kill_after=None):
        """Run `program(creator)` like a command: an error becomes its exit code and output."""

        def execute(config):
            try:
                program(make_creator(config))
            except ElastiClusterError as error:
                print(error)  # noqa: T201
                return error.exit_code
            return 0

        return self._execute(execute, "laptop", kill_after)

    def creator(self):
        """Return a creator for the current configuration."""
        return make_creator(self._write_config("laptop"))

    def _write_config(self, computer):
        self._patch.setenv("HOME", str(self.directory / computer))
        path = self.storage(computer).with_name("config")
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(
            "".join(
                f"[{name}]\n" + "".join(f"{key}={value}\n" for key, value in keys.items() if value != "")
                for name, keys in self.config.items()
            )
        )
        return path

    def _execute(self, function, computer, kill_after):
        config = self._write_config(computer)
        output = io.TextIOWrapper(io.BytesIO(), encoding="utf-8", errors="replace", write_through=True)
        self._lifetime = kill_after
        try:
            with redirect_stdout(output), redirect_stderr(output), _restore_logging():
                code = contextvars.Context().run(function, config)
        except Killed:
            code = KILLED
        finally:
            self._lifetime = self._interruption = None
        if code - 128 in signal.valid_signals():  # the command caught a signal meant for the test run
            raise KeyboardInterrupt
        return Result(code, output.buffer.getvalue().decode(errors="replace"))

    def ok(self, command, **options):
        result = self.run(command, **options)
        assert result.code == 0, result.output
        return result.output

    def interrupt(self, after, action):
        """Call `action` in the middle of the next command, which is killed if it returns true."""
        self._interruption = [after, action]

    @contextmanager
    def suspend_command(self):
        """Let the block run commands like another process, while the current command keeps its locks."""
        held, state = {**lock._held}, (self._lifetime, self._interruption, os.environ["HOME"])
        lock._held.clear()
        self._lifetime = self._interruption = None
        try:
            yield
        finally:
            lock._held.update(held)
            self._lifetime, self._interruption, os.environ["HOME"] = state

    def count_side_effect(self):
        if self._interruption and threading.current_thread() is threading.main_thread():
            self._interruption[0] -= 1
            if self._interruption[0] < 0:
                action, self._interruption = self._interruption[1], None
                with self.suspend_command():
                    is_killed = action()
                self._lifetime = 0 if is_killed else self._lifetime
        if self._lifetime is not None:
            self._lifetime -= 1
            if self._lifetime < 0:
                raise Killed

    def _make_killable(self, method):
        def killable(*args, **kwargs):
            self.count_side_effect()
            return method(*args, **kwargs)

        return killable

    def _replace_wall_clock(self, patch):
        self._offset, build_context = 0, Handle.context

        def wall_time():
            return time.time() + self._offset

        patch.setattr(Handle, "context", lambda *args: replace(build_context(*args), wall_time=wall_time))

    def _shorten_waits(self, patch, speedup):
        skipped = 0

        def sleep(_clock, seconds):
            nonlocal skipped
            time.sleep(seconds / speedup)
            skipped += seconds - seconds / speedup

        patch.setattr(SystemClock, "sleep", sleep)
        patch.setattr(SystemClock, "now", lambda _clock: time.monotonic() + skipped)


def print_event(event):
    """A listener for programs, which shows what a command would."""
    if text := message(event):
        print(text)  # noqa: T201


@contextmanager
def _restore_logging():
    """Undo the command line's logging configuration."""
    loggers = [logging.getLogger(name) for name in ("", "elasticluster")]
    saved = [([*logger.handlers], logger.level, logger.propagate) for logger in loggers]
    try:
        yield
    finally:
        for logger, (handlers, level, propagate) in zip(loggers, saved, strict=True):
            logger.handlers, logger.propagate = handlers, propagate
            logger.setLevel(level)


@contextmanager
def create_world(kind, directory):
    """Yield a world with an empty account on the cloud `fake`, `ec2`, `google` or `openstack`."""
    with ExitStack() as stack:
        cloud = None if kind == "fake" else stack.enter_context(CLOUDS[kind]())
        yield World(kind, cloud, directory, stack.enter_context(pytest.MonkeyPatch.context()))
