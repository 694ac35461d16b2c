"""Groups and prerequisites, and the levels that each group may contain.

A test's own markers set its level. The tables use selectors: ``fixture:NAME``, ``marker:NAME``,
``param:NAME=VALUE``, or a glob for the test's path below ``tests/``.
"""

from __future__ import annotations

import functools
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from fnmatch import fnmatchcase

LEVELS = ("default", "integration", "full")
# Each test of this group has a Slurm version as its parameter.
SLURM_VERSIONS = "slurm-versions"


def _select_e2e(*names: str) -> list[str]:
    return [f"e2e/test_{name}.py" for name in names]


def _select_cloud(name: str) -> list[str]:
    return [
        f"param:cloud={name}",
        f"param:kind={name}",
        f"contract/providers/{name}*",
        f"contract/clouds/test_{name}*",
        f"scenario/test_{name}*",
        f"e2e/test_{name}*",
    ]


_VIRTUAL_MACHINES = _select_e2e("machine*", "orangefs")
_LOOP_DEVICES = ["contract/test_format_volume.py", "contract/test_mount_program.py"]
_LOOP_DEVICES += ["contract/test_scratch_program.py"]
_POSTGRES = ["fixture:postgres", "param:store=postgresql", "param:place=postgresql"]
_OPENSTACK = [*_select_cloud("openstack"), "fixture:openstack_services"]
_LOOPBACK_CLOUD = [  # its instances are sshd processes, which it finds in /proc
    "contract/test_setup_result.py",
    "released/test_released.py",
    "scenario/test_open.py",
    "scenario/test_third_parties.py",
]
_OPENSSH = [
    f"contract/ssh/test_{name}.py" for name in ("copy*", "exec", "gateway", "prober", "runner", "tunnels")
]
_PACKAGING = _select_e2e("install", "lowest_versions")

# (group, selectors). The first match applies, and the last row matches every test.
GROUPS = [
    ("unit", ["unit/*"]),
    ("smoke", _select_e2e("local_slurm")),
    ("rehearsal", _select_e2e("rehearsal*")),
    ("ubuntu", _select_e2e("*ubuntu", "managed_pull")),
    ("mac", ["*/test_mac_*.py"]),
    ("wheels", ["contract/test_wheels.py"]),
    ("vm", _VIRTUAL_MACHINES),
    ("hadoop", _select_e2e("hadoop*", "spark*")),
    (SLURM_VERSIONS, _select_e2e("slurm_versions*")),
    ("slurm", _select_e2e("slurm*", "pbs", "members", "trust")),
    ("executor", [*_select_e2e("executor*"), "scenario/test_executor.py"]),
    ("gridengine", _select_e2e("gridengine*")),
    ("htcondor", _select_e2e("htcondor*")),
    ("glusterfs", _select_e2e("glusterfs*")),
    ("jupyter", _select_e2e("ipython*")),
    ("matlab", _select_e2e("matlab*")),
    ("ganglia", _select_e2e("ganglia*")),
    ("software", _select_e2e("software*")),
    ("clients", _select_e2e("clients", "pipelines")),
    ("openpbs", _select_e2e("openpbs*")),
    ("postgres", _POSTGRES),
    ("ec2", [*_select_cloud("ec2"), "param:cloud=ec2 of openstack", "fixture:ec2_server"]),
    ("google", _select_cloud("google")),
    ("openstack", _OPENSTACK),
    ("ssh", _select_e2e("existing_hosts")),
    ("docker", [*_select_e2e("docker*"), "param:cloud=docker"]),
    ("volumes", [*_select_e2e("volume*", "storage", "*backups"), *_LOOP_DEVICES]),
    ("openssh", _OPENSSH),
    ("terminal", ["scenario/test_keyboard.py", "fixture:offered"]),
    ("ansible", ["contract/playbooks/*", "contract/setup/*"]),
    ("packaging", _PACKAGING),
    ("docs", ["docs/*", *_select_e2e("examples", "demo")]),
    ("lifecycle", ["e2e/*", "marker:e2e"]),
    (
        "simulation",
        [f"scenario/test_{name}.py" for name in ("run*", "cleanup", "autoscale", "crash", "worker_*")],
    ),
    ("released", ["released/*"]),
    ("contract", ["contract/*"]),
    ("scenario", ["*"]),
]

# Any group may contain `full` tests. Its other tests are all at one level: `integration`, except in these.
DEFAULT_GROUPS = {"unit", "smoke", "released", "contract", "scenario"}
FULL_ONLY_GROUPS = {"matlab", "ganglia", "software", "clients", "openpbs", "postgres", "rehearsal", "ubuntu"}
FULL_ONLY_GROUPS |= {SLURM_VERSIONS}

# A full run records `scripts/lint` like a group.
STATIC_CHECKS = "lint"
# A full run notices the documents that the test process opens. These groups list them or use subprocesses.
READ_EVERY_DOCUMENT = {STATIC_CHECKS, "docs", "packaging"}
# These groups check or run the test files of other groups.
READ_EVERY_TEST = {*READ_EVERY_DOCUMENT, "unit"}
# These files take up to hours, and their tests are independent, so a full run treats each test like a file.
RESUMED_BY_TEST = ("*/test_kill.py", "*/test_*_kill.py", "tests/e2e/test_*lifecycle.py")

# The environment variables that enable a group's tests or replace their inputs.
_APACHE = ("ELASTICLUSTER_TEST_HADOOP", "ELASTICLUSTER_TEST_SPARK")
INPUTS = {
    **dict.fromkeys(("hadoop", "ssh"), _APACHE),
    "lifecycle": (*_APACHE, "ELASTICLUSTER_TEST_OPENPBS"),
    "openpbs": ("ELASTICLUSTER_TEST_OPENPBS",),
    SLURM_VERSIONS: ("ELASTICLUSTER_TEST_SLURM", "ELASTICLUSTER_TEST_SLURM_IMAGE"),
    "vm": ("ORANGEFS_PACKAGE",),
}

# The tests that need each entry of `prerequisites.PREREQUISITES`, besides those marked `requires`.
REQUIRES = {
    "docker": ["e2e/*", "marker:e2e"],
    "linux": [
        *_OPENSTACK,
        "unit/playbooks/*",
        "contract/playbooks/*",
        "contract/providers/docker/*",
        *_LOOPBACK_CLOUD,
        "param:cloud=six verbs",
        "scenario/test_executor.py",
        "scenario/test_streams.py",
        "unit/providers/docker/test_images.py",
    ],
    "root": [*_VIRTUAL_MACHINES, *_LOOP_DEVICES, *_select_e2e("engine_restart", "storage_faults")],
    "loop": _LOOP_DEVICES,
    "registry": [*_OPENSTACK, *_PACKAGING, "contract/test_wheels.py", *_select_e2e("*executor*")],
    "sshd": ["fixture:start_server", "e2e/test_examples.py", *_LOOPBACK_CLOUD],
    "zsh": ["param:offered=zsh", "param:shell=zsh"],
    "fish": ["param:offered=fish", "param:shell=fish"],
    "browser": _select_e2e("hadoop", "ipython"),
    "maven": _select_e2e("hadoop*", "spark*"),
    "qemu": _VIRTUAL_MACHINES,
    "postgres": _POSTGRES,
    "faketime": _select_e2e("clock_jumps"),
    "dnsmasq": _select_e2e("rehearsal*", "machine_ec2"),
    "iproute": _select_e2e("engine_restart"),
}

# Parallel runs take the files in this order, so that no worker ends up running a long one alone.
START_FIRST = [
    *_select_e2e("machine*", "lifecycle", "limits", "selftest"),
    "docs/test_tour.py",
    *_select_e2e("gridengine", "htcondor", "glusterfs", "ipython", "slurm"),
    *_select_e2e("hadoop"),  # long, but too heavy to run while the virtual machines start
    "e2e/*",
    # One worker waits for OpenStack to start, while the others have work that does not need it.
    "contract/providers/openstack/test_provider.py",
    "docs/test_python_guide.py",
    "contract/playbooks/*",
    "contract/setup/*",
    "contract/test_cloud_provider*",
    "scenario/test_volumes.py",
]


@dataclass(frozen=True)
class Placement:
    group: str
    level: str
    requires: frozenset[str]
    ordered: bool

    @property
    def timeout(self) -> int:
        """Seconds until the test counts as hung. Its fixtures may first have to build images."""
        if self.level == "full":
            return 7200
        if "docker" in self.requires:
            return 2400 if "qemu" in self.requires else 1500
        return 300 if self.level == "default" else 900


@functools.cache
def _match_globs(path: str) -> frozenset[str]:
    tables = (*(selectors for _, selectors in GROUPS), *REQUIRES.values())
    return frozenset(selector for table in tables for selector in table if fnmatchcase(path, selector))


def list_possible_groups(path: str) -> Iterator[str]:
    """Yield the groups that a file's tests can belong to, without importing it."""
    for group, selectors in GROUPS:
        if _match_globs(path).intersection(selectors):
            yield group
            return
        if any(":" in selector for selector in selectors):
            yield group


@functools.cache
def place_test(path: str, traits: frozenset[str]) -> Placement:
    """Look up a test; `traits` are the fixture, marker and parameter selectors that apply to it."""

    def matches(selectors: Iterable[str]) -> bool:
        return any(selector in traits or selector in globs for selector in selectors)

    globs = _match_globs(path)
    group = next(group for group, selectors in GROUPS if matches(selectors))
    level = next((level for level in ("full", "integration") if f"marker:{level}" in traits), "default")
    # The clouds and shells that a unit test names in its parameters are only data.
    if group == "unit":
        traits = frozenset(trait for trait in traits if not trait.startswith("param:"))
    requires = {name for name, selectors in REQUIRES.items() if matches(selectors)}
    if group == "packaging":
        requires.discard("docker")
    return Placement(group, level, frozenset(requires), "marker:ordered" in traits)


def get_lowest_level(group: str) -> str:
    """Return the first level that runs a group."""
    if group in DEFAULT_GROUPS:
        return "default"
    return "full" if group in FULL_ONLY_GROUPS else "integration"


def list_groups(level: str) -> list[str]:
    """Return the groups that a level runs."""
    return sorted(group for group, _ in GROUPS if level in (get_lowest_level(group), "full"))
