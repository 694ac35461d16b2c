"""A fork server that runs commands without paying for imports each time.

``python -m tests.support.e2e.warm CLOUD`` reads one JSON request per line and replies with the child's exit
status, or the negated signal number if it was killed.
"""

from __future__ import annotations

import atexit
import gc
import importlib
import json
import os
import pkgutil
import queue
import subprocess
import sys
import threading
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any, Self

from tests.support.e2e.kill_points import Observer

import elasticluster.cli
import elasticluster.config
from elasticluster._util.subprocesses import child
from elasticluster.main import main

ROOT = Path(__file__).parents[3]


class Warm:
    """A fork server for the provider named `cloud`. Runs one command at a time."""

    def __init__(self, cloud: str) -> None:
        self._cloud = cloud
        self._stack = ExitStack()
        self._guard = threading.Lock()

    def __enter__(self) -> Self:
        command = [sys.executable, "-m", "tests.support.e2e.warm", self._cloud]
        environment = os.environ | {"PYTHONPATH": str(ROOT)}
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True}
        self._process = self._stack.enter_context(child(command, cwd=ROOT, env=environment, **pipes))
        return self

    def __exit__(self, *_exc: object) -> None:
        self._stack.close()

    def run(
        self, words: tuple[str, ...], environment: Mapping[str, str], *watched: str
    ) -> subprocess.CompletedProcess[str]:
        """Run a command, under the observer if `watched` gives a log path and a kill point."""
        folder = Path(environment["HOME"])
        files = {name: folder / f"{name}-{threading.get_ident()}" for name in ("stdout", "stderr")}
        request = {
            "words": words,
            "environment": dict(environment),
            "watched": watched,
            **{name: str(path) for name, path in files.items()},
        }
        with self._guard:
            self._process.stdin.write(json.dumps(request) + "\n")
            self._process.stdin.flush()
            status = int(self._process.stdout.readline())
        said = {name: path.read_text() for name, path in files.items()}
        for path in files.values():
            path.unlink()
        return subprocess.CompletedProcess(words, status, **said)


@contextmanager
def several(cloud: str, count: int) -> Iterator[Callable[..., subprocess.CompletedProcess[str]]]:
    """Yield a thread-safe :meth:`Warm.run` backed by a pool of `count` servers."""
    free: queue.SimpleQueue[Warm] = queue.SimpleQueue()

    def run(
        words: tuple[str, ...], environment: Mapping[str, str], *watched: str
    ) -> subprocess.CompletedProcess[str]:
        process = free.get()
        try:
            return process.run(words, environment, *watched)
        finally:
            free.put(process)

    with ExitStack() as stack:
        for _ in range(count):
            free.put(stack.enter_context(Warm(cloud)))
        yield run


def _serve(cloud: str) -> dict[str, Any] | None:
    """Fork for each request. Return the request in the child, and None in the parent at EOF."""
    _import_everything(cloud)
    gc.collect()
    gc.freeze()  # a fork's collections would look at all of it again, and copy its pages
    for line in sys.stdin:
        if not (pid := os.fork()):
            return dict(json.loads(line))
        _, status = os.waitpid(pid, 0)
        sys.stdout.write(f"{os.waitstatus_to_exitcode(status)}\n")
        sys.stdout.flush()
    return None


def _import_everything(cloud: str) -> None:
    """Preload the modules that commands import lazily."""
    import paramiko  # noqa: F401
    import rich.console  # noqa: F401
    import voluptuous  # noqa: F401

    provider = importlib.import_module(f"elasticluster.providers.{cloud}")
    for package in (elasticluster.cli, elasticluster.config, provider):
        for module in pkgutil.walk_packages(package.__path__, f"{package.__name__}."):
            importlib.import_module(module.name)
    _SDKS[cloud]()


def _use_docker() -> None:
    import docker  # noqa: F401


def _use_boto3() -> None:
    import boto3
    from botocore.client import ClientCreator
    from tests.support.boto_cache import cache_service_descriptions

    # Otherwise each fork would read the description of EC2 and build its client class.
    cache_service_descriptions()
    make, made = ClientCreator._create_client_class, {}
    ClientCreator._create_client_class = lambda self, name, model: (
        made.get(name) or made.setdefault(name, make(self, name, model))
    )

    made = {"aws_access_key_id": "x", "aws_secret_access_key": "x", "region_name": "us-east-1"}
    boto3.client("ec2", endpoint_url="http://127.0.0.1:1", **made).close()


def _use_google_auth() -> None:
    import google.auth.transport.requests
    import google.oauth2.service_account  # noqa: F401


def _use_openstacksdk() -> None:
    import openstack

    login = {"username": "x", "password": "x", "project_name": "x", "user_domain_id": "default"}
    openstack.connect(
        auth_url="http://127.0.0.1:1/v3", load_yaml_config=False, load_envvars=False, **login
    ).close()


_SDKS = {
    "docker": _use_docker,
    "ec2_boto": _use_boto3,
    "google": _use_google_auth,
    "openstack": _use_openstacksdk,
}
"""Functions that trigger each SDK's lazy imports without contacting a cloud."""


def _become(request: dict[str, Any]) -> None:
    """Run the requested command in the child."""

    os.environ.clear()
    os.environ.update(request["environment"])
    for descriptor, path in enumerate([os.devnull, request["stdout"], request["stderr"]]):
        opened = os.open(path, os.O_RDWR | os.O_CREAT | os.O_TRUNC, 0o600)
        os.dup2(opened, descriptor)
        os.close(opened)
    sys.argv = ["elasticluster", *request["words"]]
    if request["watched"]:
        Observer(*request["watched"]).watch()
    _STATUS.append(1)
    try:
        main()
    except SystemExit as end:
        _STATUS[0] = end.code if isinstance(end.code, int) else int(end.code is not None)
        raise
    _STATUS[0] = 0


_STATUS: list[int] = []
"""The exit status in a child; empty in the parent."""


@atexit.register  # early, so it is called after what a command registers
def _vanish() -> None:
    """Exit a child without interpreter teardown, which would copy all its shared pages."""
    if _STATUS:
        sys.stdout.flush()
        sys.stderr.flush()
        os._exit(_STATUS[0])


if __name__ == "__main__":
    mine = _serve(*sys.argv[1:])
    if mine:
        _become(mine)
