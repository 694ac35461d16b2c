"""Role code for Enterprise Linux and Ubuntu, run against stubs. It has not run on those distributions."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible.template import Templar, trust_as_template
from tests.support.playbooks.programs import install, on, told

from elasticluster.setup.systems import ROLES


def find_task(file: str, name: str) -> dict[str, Any]:
    (task,) = [task for task in yaml.safe_load((ROLES / file).read_text()) if name in task["name"]]
    return task


@pytest.mark.parametrize(
    ("enabled", "label", "relabeled"),
    [(True, "var_lib_t", True), (True, "httpd_sys_rw_content_t", False), (False, "?", False)],
)
def test_ganglia_state_directory_is_labeled_for_apache(
    tmp_path: Path, *, enabled: bool, label: str, relabeled: bool
) -> None:
    install(tmp_path, "selinuxenabled", "true" if enabled else "false")
    install(tmp_path, "getsebool", 'echo "$1 --> on"')
    install(tmp_path, "stat", f"echo 'system_u:object_r:{label}:s0'")
    install(tmp_path, "chcon", 'echo "$*" >>done')
    script = find_task("ganglia/tasks/master.yml", "SELinux")["ansible.builtin.shell"]
    result = on(tmp_path, "sh", "-c", script)
    assert (result.returncode, bool(result.stdout)) == (0, relabeled)
    assert told(tmp_path) == (["-R -t httpd_sys_rw_content_t /var/lib/ganglia-web"] if relabeled else [])


@pytest.mark.parametrize(
    ("system", "status", "first"),
    [("ubuntu-24.04", 1, "extra kernel modules"), ("redhat-9", 1, "Abort"), ("ubuntu-24.04", 0, None)],
)
def test_missing_orangefs_module_is_installed_only_on_ubuntu(
    system: str, status: int, first: str | None
) -> None:
    facts = {"orangefs_is_client": True, "orangefs_kernel": {"rc": status}, "common_system": {"name": system}}

    def runs(name: str) -> bool:
        condition = find_task("orangefs/tasks/install.yml", name)["when"]
        return Templar(variables=facts).evaluate_conditional(trust_as_template(condition))

    assert next(filter(runs, ["Abort", "extra kernel modules"]), None) == first


@pytest.mark.parametrize("role", ["hadoop", "spark"])
@pytest.mark.parametrize(("installed", "chosen"), [((11, 17), 17), ((17, 21, 25), 21)])
def test_java_home_points_to_a_supported_java_version(
    tmp_path: Path, role: str, installed: tuple[int, ...], chosen: int
) -> None:
    for version in installed:
        directory = tmp_path / f"java-{version}-openjdk-amd64/bin"
        directory.mkdir(parents=True)
        install(directory, "java", "")
    template = (ROLES / role / f"templates/{role}-env.sh.j2").read_text().partition("/bin/java}")
    source = trust_as_template("".join(template[:2]).replace("/usr/lib/jvm", str(tmp_path)))
    script = Templar(variables={f"{role}_packages": []}).template(source)
    result = on(tmp_path, "sh", "-c", f"{script}\necho $JAVA_HOME")
    assert result.stdout == f"{tmp_path}/java-{chosen}-openjdk-amd64\n"


@pytest.mark.parametrize(("system", "needed"), [("redhat-9", True), ("ubuntu-26.04", False)])
def test_buckets_get_the_old_fusermount_if_it_is_a_separate_package(system: str, *, needed: bool) -> None:
    variables = yaml.safe_load((ROLES / "elasticluster_storage/vars/main.yml").read_text())
    variables = {name: trust_as_template(text) for name, text in variables.items() if isinstance(text, str)}
    variables["elasticluster_storage_settings"] = {"scratch": "", "buckets": [{}]}
    templar = Templar(variables=variables | {"common_system": {"name": system}})
    packages = templar.template(variables["elasticluster_storage_packages"])
    assert ("fuse3" in packages, "fuse" in packages) == (True, needed)
