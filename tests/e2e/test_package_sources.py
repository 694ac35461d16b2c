"""Roles install software from a vendor repository, user-supplied packages or source code."""

from __future__ import annotations

import hashlib
import json
import re
import tarfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from tests.support.e2e.apt_repository import package, repository, served

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered]

SERVICE = """
class: monitoring
groups: {greeter: {}}
answers: greeter
releases: {debian: 13}
"""
SPECS = """
argument_specs:
  main:
    short_description: Greeter
    options:
      greeter_packages: {type: list, elements: str, description: Packages in place of the role's own.}
      greeter_checksum: {type: str, description: Digest of the key of the makers.}
"""
MAIN = """
- name: Install the greeter
  ansible.builtin.include_role: {name: common, tasks_from: packages}
  vars:
    common_install: [greeter]
    common_repositories:
      debian-13: {url: "URL", suite: stable, key: "URL/key.asc", key_checksum: "{{ greeter_checksum }}"}
    common_own_packages: "{{ greeter_packages | default([]) }}"
"""
BUILT_SERVICE = """
class: data
groups: {built: {}}
answers: built
"""
BUILT_MAIN = """
- name: Install what is built of its source
  ansible.builtin.include_role: {name: common, tasks_from: archive}
  vars:
    common_archive:
      name: built
      version: "1.0"
      urls: ["URL/built-1.0.tar.gz"]
      checksum: ""
      server: "{{ elasticluster.groups.built | first }}"
      build: make install prefix="$1"
      build_packages: [make]
"""
MAKEFILE = """
install:
	mkdir -p $(DESTDIR)$(prefix)
	hostname >$(DESTDIR)$(prefix)/builder
"""
CONFIG = """
[cloud/local]
provider=docker

[login/local]
image_user=debian

[setup/greeter]
made_groups=greeter,built
file_groups=greeter,built
fetched_groups=greeter
forged_groups=greeter
file_var_greeter_packages={file}
fetched_var_greeter_packages={url}
global_var_greeter_checksum=sha256:{checksum}
forged_var_greeter_checksum=sha256:{wrong}

[cluster/greeter]
cloud=local
login=local
setup=greeter
image_id=debian-13
flavor=1cpu-0.5ram
made_nodes=1
file_nodes=1
fetched_nodes=1
forged_nodes=1
forged_nodes_min=0
"""


def write_roles(folder: Path, url: str) -> None:
    for name, text in {
        "greeter/meta/service.yml": SERVICE,
        "greeter/meta/argument_specs.yml": SPECS,
        "greeter/tasks/main.yml": MAIN,
        "built/meta/service.yml": BUILT_SERVICE,
        "built/tasks/main.yml": BUILT_MAIN,
    }.items():
        path = folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text.replace("URL", url))


def write_source(folder: Path) -> None:
    """Publish a source archive and its checksum file."""
    (folder / "Makefile").write_text(MAKEFILE)
    archive = folder / "built-1.0.tar.gz"
    with tarfile.open(archive, "w:gz") as packed:
        packed.add(folder / "Makefile", "built-1.0/Makefile")
    (folder / "built-1.0.tar.gz.sha512").write_text(hashlib.sha512(archive.read_bytes()).hexdigest())


@pytest.fixture(scope="module")
def cluster(new_user: Any, gateway: str, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Any]:
    """Start one node per package source, and one with the wrong signing key checksum."""
    made, given = (tmp_path_factory.mktemp(name) for name in ("made", "given"))
    repository(made, package(given, "greeter", "1.0"))
    file = package(given, "greeter", "2.0")
    (made / "greeter-3.deb").write_bytes(package(given, "greeter", "3.0").read_bytes())
    checksum = hashlib.sha256((made / "key.asc").read_bytes()).hexdigest()
    user = new_user("greeter")
    with served(made, gateway) as url:
        places = {"file": file, "url": f"{url}/greeter-3.deb"}
        user.configure(CONFIG.format(**places, checksum=checksum, wrong="0" * 64))
        write_source(made)
        write_roles(user.home / ".elasticluster/roles", url)
        user.started = user.run("start", "greeter")
        yield user
        user.ok("stop", "--yes", "greeter")


@pytest.mark.parametrize(("kind", "version"), [("made", "1.0"), ("file", "2.0"), ("fetched", "3.0")])
def test_package_is_installed_from_configured_source(cluster: Any, kind: str, version: str) -> None:
    said = cluster.run("ssh", "greeter", "-n", f"{kind}001", "--", "greeter")
    assert said.stdout == f"{version}\n", cluster.started.stdout + cluster.started.stderr


def test_source_is_built_once_for_all_nodes(cluster: Any) -> None:
    for node in ("made001", "file001"):
        said = cluster.run("ssh", "greeter", "-n", node, "--", "cat /opt/built/builder")
        assert said.stdout == "made001\n", cluster.started.stdout + cluster.started.stderr


def test_forged_vendor_key_is_rejected(cluster: Any) -> None:
    nodes = json.loads(cluster.ok("list-nodes", "--json", "greeter"))["nodes"]
    (forged,) = [node for node in nodes if node["name"] == "forged001"]
    assert "checksum" in json.dumps(forged["failure"])
    assert cluster.run("ssh", "greeter", "-n", "forged001", "--", "greeter").returncode == 127


def test_second_setup_installs_nothing(cluster: Any) -> None:
    again = cluster.run("setup", "-v", "greeter", "--", "--limit", "!forged001")
    assert re.findall(r"changed=(\d+)", again.stdout + again.stderr) == ["0"] * 3
