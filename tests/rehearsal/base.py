"""Runs a rehearsal's steps, and continues an unfinished one from the step that failed or was interrupted.

Between two attempts the machines are shut down and the cloud's clock stands still, so the host may reboot.
With ``REHEARSAL_KEEP=1``, they keep running for inspection.
"""

from __future__ import annotations

import contextlib
import fcntl
import json
import os
import shutil
import signal
import time
from collections.abc import Callable, Iterator
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any, ClassVar

from tests.clouds.ec2.listing import everything, list_captures, list_identities
from tests.clouds.ec2.virtual.server import VirtualEc2
from tests.harness.tree import Tree
from tests.rehearsal.client import ROOT, Client
from tests.support.docs.blocks import blocks_of

STATE = ROOT / "build/rehearsal"
NEW_ACCOUNT_VCPUS = 5
TIMEOUTS = {"start_timeout": "3600", "ssh_probe_timeout": "120", "ansible_timeout": "120"}
"""The documented settings that an emulated processor needs."""

_PATIENCE = 3 * 3600


@dataclass
class Progress:
    """What has happened so far.

    Attributes:
        versions: the digests of the code and the documents at each attempt.
        passed: the names of the steps that have passed.
        seconds: the time spent on each step, including failed attempts.
        notes: values that later steps need.
    """

    versions: list[str] = field(default_factory=list)
    passed: list[str] = field(default_factory=list)
    seconds: dict[str, float] = field(default_factory=dict)
    notes: dict[str, Any] = field(default_factory=dict)


class Rehearsal:
    """The steps are the methods that `steps` names. Each must be safe to repeat after an interruption."""

    name: ClassVar[str]
    steps: ClassVar[tuple[str, ...]]
    documents: ClassVar[tuple[str, ...]] = ("README.md", "docs/ec2.md")

    def __init__(self, image: Path) -> None:
        self.directory = STATE / self.name
        keep = bool(os.environ.get("REHEARSAL_KEEP"))
        self.cloud = VirtualEc2(directory=self.directory / "cloud", image=image, keep=keep)
        self.client = Client(self.directory, self.cloud)
        self.progress = Progress()

    @property
    def is_continued(self) -> bool:
        return len(self.progress.versions) > 1

    def perform(self) -> bool:
        """Run the steps that have not passed, or start again. Return whether all have passed on this code."""
        STATE.mkdir(parents=True, exist_ok=True)
        with (STATE / f"{self.name}.lock").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            self._load()
            try:
                with _interrupt_on_sigterm(), self.cloud, self.provide_services():
                    self.cloud.set(vcpu_limit=NEW_ACCOUNT_VCPUS, user_policy=_read_documented_policy())
                    self._run_step("install", self.client.install)  # always, so that a fix takes effect
                    for step in self.steps:
                        if step not in self.progress.passed:
                            self._run_step(step, getattr(self, step))
            except BaseException as error:
                error.add_note(f"Run it again to continue. To start over, delete {self.directory}.")
                raise
        return len({*self.progress.versions}) == 1

    @contextlib.contextmanager
    def provide_services(self) -> Iterator[None]:
        """Run whatever else the steps need."""
        yield

    def wait_for(self, condition: Callable[[], object], interval: float = 5) -> None:
        deadline = time.monotonic() + _PATIENCE
        while not condition():
            assert time.monotonic() < deadline, f"Timed out. See the logs in {self.directory}."
            time.sleep(interval)

    def assert_account_is_empty(self) -> None:
        self.cloud.set(user_policy=None)  # the user may not list everything
        with self.cloud.as_client():
            assert everything(self.cloud) | list_identities(self.cloud) == {}
        assert self.list_images() == {"images": [], "snapshots": []}
        assert not [*self.cloud.directory.glob("machines/*/*.disk")]

    def list_images(self) -> dict[str, list[str]]:
        """Return the IDs of the images and snapshots that were created from instances."""
        with self.cloud.as_client():
            return list_captures(self.cloud)

    def assert_usage_matches_bill(self, cluster: str, hourly_cost: float) -> dict[str, Any]:
        """Compare with the precision that the label ``about`` promises, and return the usage."""
        (usage,) = json.loads(self.client.run("usage", cluster, "--jobs", "--json"))
        charges = [seconds for _, seconds in self.cloud.list_charges()]
        estimate, tolerance = usage["cost"] / hourly_cost * 3600, 300 * len(charges)
        assert usage["cost_accuracy"] == "about", usage
        assert abs(estimate - sum(charges)) < tolerance, (usage, charges)
        assert abs(usage["node_hours"] * 3600 - sum(charges)) < tolerance, (usage, charges)
        self.note(billed_seconds=round(sum(charges)), estimated_seconds=round(estimate))
        return usage

    def note(self, **values: Any) -> None:
        self.progress.notes |= values
        self._save()

    def _load(self) -> None:
        with contextlib.suppress(FileNotFoundError):
            self.progress = Progress(**json.loads((self.directory / "progress.json").read_text()))
        if {*self.steps} <= {*self.progress.passed}:
            shutil.rmtree(self.directory)
            self.progress = Progress()
        self.directory.mkdir(exist_ok=True)
        tree = Tree.read(ROOT, only=self.documents)
        self.progress.versions.append(" ".join([tree.code, *tree.documents.values()]))

    def _run_step(self, name: str, step: Callable[[], None]) -> None:
        print(time.strftime("%T"), self.name, name, flush=True)  # noqa: T201
        began, progress = time.monotonic(), self.progress
        try:
            step()
            if name not in progress.passed:
                progress.passed.append(name)
        finally:
            progress.seconds[name] = round(progress.seconds.get(name, 0) + time.monotonic() - began)
            self._save()

    def _save(self) -> None:
        new = self.directory / "progress.new"
        new.write_text(json.dumps(asdict(self.progress), indent=2) + "\n")
        new.replace(self.directory / "progress.json")


def format_settings(**settings: object) -> list[str]:
    """Return the options of ``init`` that add these settings and :data:`TIMEOUTS`."""
    return [f"--set={key}={value}" for key, value in (TIMEOUTS | settings).items()]


@contextlib.contextmanager
def _interrupt_on_sigterm() -> Iterator[None]:
    """Let `kill` shut the machines down, because a run in the background ignores SIGINT."""
    before = signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        yield
    finally:
        signal.signal(signal.SIGTERM, before)


def _read_documented_policy() -> Any:
    (policy,) = (block.text for block in blocks_of(ROOT / "docs/ec2.md") if block.language == "json")
    return json.loads(policy)
