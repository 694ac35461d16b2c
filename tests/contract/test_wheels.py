"""Every dependency has a wheel on every supported platform, so that no installation needs a compiler.

The resolver must be free to choose a release without wheels, as it is for users: ``--only-binary`` would hide
the problem by choosing an older one. A new upstream release can therefore fail these tests.
"""

import functools
import subprocess
import sys
import tomllib
from concurrent.futures import ThreadPoolExecutor
from itertools import product
from pathlib import Path
from typing import NamedTuple
from urllib.parse import unquote

import pytest
from packaging import tags
from packaging.markers import Marker
from packaging.utils import parse_wheel_filename

from elasticluster.cluster._frontend.bundle import LOCKS

pytestmark = pytest.mark.integration

PYPROJECT = Path(__file__).parents[2] / "pyproject.toml"
PROJECT = tomllib.loads(PYPROJECT.read_text())["project"]
PYTHONS = [name.split()[-1] for name in PROJECT["classifiers"] if ":: Python :: 3." in name]
MACOS, GLIBC = 13, 28  # the oldest on a client: macOS 13 and glibc 2.28

# The minor version of glibc, and the Pythons that the autoscaler's installer may find or install.
NODE_SYSTEMS = {
    "Debian 12": (36, ["3.11"]),
    "Debian 13": (41, ["3.13"]),
    "Debian 14": (41, ["3.14"]),
    "Ubuntu 22.04": (35, ["3.11", "3.12", "3.13"]),  # only if the image adds one
    "Ubuntu 24.04": (39, ["3.12"]),
    "Ubuntu 26.04": (41, ["3.14"]),
    "EL 9": (34, ["3.11", "3.12"]),
    "EL 10": (39, ["3.12"]),
}


class Target(NamedTuple):
    """An interpreter. `release` is the major version of macOS, or the minor version of glibc."""

    system: str
    machine: str
    release: int
    python: str

    @property
    def triple(self):
        machine = self.machine.replace("arm64", "aarch64")
        return (
            f"{machine}-apple-darwin" if self.system == "Darwin" else f"{machine}-manylinux_2_{self.release}"
        )

    def needs(self, package):
        environment = {
            "sys_platform": self.system.lower(),
            "platform_system": self.system,
            "platform_machine": self.machine,
            "python_version": self.python,
            "python_full_version": f"{self.python}.9",
        }
        return "marker" not in package or Marker(package["marker"]).evaluate(environment)

    def list_tags(self):
        if self.system == "Darwin":
            platforms = [*tags.mac_platforms((self.release, 0), self.machine)]
        else:
            names = ["manylinux1", "manylinux2010", "manylinux2014"]
            names += [f"manylinux_2_{minor}" for minor in range(5, self.release + 1)]
            platforms = [f"{name}_{self.machine}" for name in names]
        version, abi = tuple(map(int, self.python.split("."))), f"cp{self.python.replace('.', '')}"
        return {*tags.cpython_tags(version, [abi], platforms), *tags.compatible_tags(version, abi, platforms)}


PLATFORMS = [
    *(("Darwin", machine, MACOS) for machine in ("x86_64", "arm64")),
    *(("Linux", machine, GLIBC) for machine in ("x86_64", "aarch64")),
]
CLIENTS = [Target(*platform, python) for platform, python in product(PLATFORMS, PYTHONS)]
FRONTENDS = {
    Target("Linux", machine, glibc, python)
    for (glibc, pythons), machine in product(NODE_SYSTEMS.values(), ("x86_64", "aarch64"))
    for python in pythons
}


@functools.cache
def resolve(*arguments):
    """Return the packages that uv selects, with their markers and wheels."""
    command = [sys.executable, "-m", "uv", "pip", "compile", "--quiet", "--format=pylock.toml", *arguments]
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stderr
    return tomllib.loads(result.stdout)["packages"]


def resolve_universally(*arguments):
    return resolve("--universal", f"--python-version={PYTHONS[0]}", *arguments)


def list_source_builds(packages, target, accept=lambda _wheel: True):
    needed, supported = [package for package in packages if target.needs(package)], target.list_tags()
    assert "cryptography" in {package["name"] for package in needed}

    def fits(wheel):
        name = wheel.get("name") or unquote(wheel["url"].rpartition("/")[2])
        return not supported.isdisjoint(parse_wheel_filename(name)[3]) and accept(wheel)

    return [
        f"{package['name']} {package['version']} on {target.triple}, Python {target.python}"
        for package in needed
        if not any(map(fits, package.get("wheels", ())))
    ]


@pytest.mark.parametrize("platform", PLATFORMS, ids=lambda platform: "-".join(platform[:2]))
def test_all_extras_install_from_wheels(platform):
    packages = resolve_universally(PYPROJECT, "--all-extras")
    assert [
        name for python in PYTHONS for name in list_source_builds(packages, Target(*platform, python))
    ] == []


@pytest.mark.parametrize("lock", sorted(LOCKS.glob("*.txt")), ids=lambda lock: lock.stem)
def test_autoscaler_lock_file_installs_from_wheels_on_every_node_system(lock):
    packages, text = resolve_universally(lock, "--no-deps"), lock.read_text()

    def is_locked(wheel):
        return f"--hash=sha256:{wheel['hashes']['sha256']}" in text

    assert [
        name for target in sorted(FRONTENDS) for name in list_source_builds(packages, target, is_locked)
    ] == []


@pytest.mark.full
@pytest.mark.parametrize("extra", sorted(PROJECT["optional-dependencies"].keys() - {"all"}))
def test_each_extra_alone_installs_from_wheels(extra):
    """Without the other extras' constraints, the resolver may choose later releases."""
    packages = resolve_universally(PYPROJECT, f"--extra={extra}")
    assert [name for target in CLIENTS for name in list_source_builds(packages, target)] == []


@pytest.mark.full
def test_resolving_for_each_platform_separately_also_selects_only_wheels():
    """This is what an installer does. The quicker universal resolution could differ from it."""

    def check(target):
        options = f"--python-platform={target.triple}", f"--python-version={target.python}"
        return list_source_builds(resolve(PYPROJECT, "--all-extras", *options), target)

    with ThreadPoolExecutor(4) as pool:
        assert [name for names in pool.map(check, CLIENTS) for name in names] == []
