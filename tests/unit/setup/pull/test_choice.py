"""Which nodes configure themselves, and why."""

import json
import logging
import time
import uuid
from dataclasses import replace

import pytest

from elasticluster.engine.events import Notice, Warned
from elasticluster.setup.check import find_problems
from elasticluster.setup.pull.choice import MIN_BATCH, Chooser
from elasticluster.setup.pull.runtime import list_python_versions


@pytest.fixture(autouse=True)
def log(caplog, monkeypatch):
    monkeypatch.setattr(logging.getLogger("elasticluster"), "handlers", [caplog.handler])
    with caplog.at_level(logging.INFO, "elasticluster"):
        yield caplog


@pytest.fixture
def choose(with_ssh, with_workers, tmp_path):
    """Return a function that probes nodes whose answers differ from the usual one as given."""

    identifier = str(uuid.uuid4())

    def run(workers=3, mode="pull", emit=None, **differences):
        job = with_workers(workers)
        job = replace(job, cluster=replace(job.cluster, uuid=identifier))
        usual = {"event": "probe", "python": list_python_versions()[0], "missing": [], "container": False}
        usual |= {"network": ["a"], "cpus": 2, "memory": 2**32, "time": time.time()}
        for node in job.cluster.nodes:
            answer = usual | differences.get("every", {}) | differences.get(node.name, {})
            (tmp_path / node.name).write_text(json.dumps(answer) + "\n")
        emit = emit or logging.getLogger("elasticluster").warning
        chooser = Chooser(with_ssh('cat "$node"', mode=mode), job, (), emit)
        assert chooser.has_candidates()
        return chooser.probe(tmp_path / uuid.uuid4().hex[:4])

    return run


@pytest.mark.parametrize(
    ("mode", "workers", "expected"),
    [("auto", MIN_BATCH - 1, False), ("auto", MIN_BATCH, True), ("push", 50, False), ("pull", 2, True)],
)
def test_number_of_workers_selects_push_or_pull_mode_unless_a_mode_is_configured(
    settings, with_workers, mode, workers, expected
):
    chooser = Chooser(replace(settings, mode=mode), with_workers(workers), (), pytest.fail)
    assert chooser.has_candidates() is expected


def test_only_new_workers_count_toward_the_pull_mode_threshold(settings, with_workers, log):
    job = replace(with_workers(50), joining=("compute050",))
    assert not Chooser(settings, job, ("compute050", "frontend001"), pytest.fail).has_candidates()
    assert f"fewer than {MIN_BATCH}" in log.text


@pytest.mark.parametrize(
    ("changes", "cause"),
    [
        ({"after": "/after.yml"}, "custom playbooks"),
        ({"extra_args": ("--tags", "slurm")}, "--tags"),
        ({"extra_args": ("-e", "password=secret")}, "--extra-vars"),
        ({"extra_args": ("--vault-password-file", "x")}, "--vault-password-file"),
        ({"ansible": {"ansible_become_method": "doas"}}, "ansible_become_method"),
        ({"command": ("my-ansible",)}, "ansible_command"),
        (
            {"groups": {"frontend": ("slurm_master",), "compute": ("slurm_worker", "spark_worker")}},
            "spark_worker",
        ),
        ({"kind_vars": {"compute": {"allow_reboot": "yes"}}}, "common_reboot"),
        (
            {"kind_vars": {"compute": {"slurm_packages": f"munge,{__file__}"}}},
            "slurm_packages names a local file",
        ),
        ({"kind_vars": {"compute": {"slurm_conf": '{A: "{{ secret }}"}'}}}, "slurm_conf contains a Jinja"),
    ],
)
def test_setting_that_needs_the_local_host_forces_push_mode_with_a_warning(
    settings, with_workers, changes, cause
):
    events = []
    chooser = Chooser(replace(settings, mode="pull", **changes), with_workers(3), (), events.append)
    assert not chooser.has_candidates()
    (warning,) = events
    assert isinstance(warning, Warned)
    assert cause in str(warning)
    assert "secret" not in str(warning)


@pytest.mark.parametrize(
    ("mode", "options", "expected"),
    [("auto", "{}", False), ("auto", "{pull: true}", True), ("pull", "{}", True)],
)
def test_auto_mode_selects_pull_only_if_custom_frontend_roles_declare_pull_support(
    settings, with_workers, tmp_path, mode, options, expected
):
    (tmp_path / "mine/meta").mkdir(parents=True)
    service = f"{{class: software, groups: {{mine: {options}}}, answers: mine}}"
    (tmp_path / "mine/meta/service.yml").write_text(service)
    groups = {**settings.groups, "frontend": ("slurm_master", "mine")}
    settings = replace(settings, mode=mode, groups=groups, ansible={"ansible_roles_path": str(tmp_path)})
    assert Chooser(settings, with_workers(MIN_BATCH), (), pytest.fail).has_candidates() is expected


def test_unknown_setup_mode_is_reported_as_a_configuration_error(settings, cluster):
    (problem,) = find_problems(replace(settings, mode="shove"), cluster)
    assert all(word in problem for word in ("setup_mode", "shove", "pull"))


def test_controller_and_smallest_worker_per_subnet_use_push_mode(choose, log):
    other = {"network": ["b"]}
    choice = choose(5, compute002={"memory": 2**32 - 2**24}, compute004=other, compute005=other)
    assert choice.pushed == ("frontend001", "compute002", "compute004")
    assert choice.pulling == {
        "compute001": "compute002",
        "compute003": "compute002",
        "compute005": "compute004",
    }
    assert "pull for compute001, compute003, compute005, because setup_mode=pull" in log.text


@pytest.mark.parametrize(
    ("answer", "cause"),
    [
        ({"python": "3.9"}, "not 3.9"),
        ({"missing": ["_ctypes"]}, "lacks _ctypes"),
        ({"time": 0}, "clock"),
        ({"time": float("nan")}, "invalid reply"),
        ({"memory": "much"}, "invalid reply"),
        ({"event": "other", "time": None}, "probe failed"),
    ],
)
def test_only_the_incompatible_worker_falls_back_to_push_mode(choose, log, answer, cause):
    assert choose(compute002=answer).pulling == {"compute003": "compute001"}
    assert any("compute002" in line and cause in line for line in log.messages)


@pytest.mark.parametrize(("python", "installable"), [("3.9", False), ("3.99", True)])
def test_unsupported_python_is_announced_once_with_a_working_combination(choose, python, installable):
    events = []
    for _ in range(2):
        assert choose(MIN_BATCH, "auto", events.append, every={"python": python}) is None
    (notice,) = events
    assert isinstance(notice, Notice)
    assert all(text in str(notice) for text in (f"not {python}", *list_python_versions()))
    assert (f"ElastiCluster with Python {python}" in str(notice)) is installable


def test_wrong_clock_on_the_local_host_does_not_prevent_pull_mode(choose):
    assert len(choose(every={"time": time.time() + 3600}).pulling) == 2


def test_clock_skew_between_workers_and_controller_forces_push_mode(choose):
    assert choose(every={"time": time.time() + 3600}, frontend001={"time": time.time()}) is None


@pytest.mark.parametrize(("mode", "pulls"), [("auto", False), ("pull", True)])
def test_containers_use_pull_mode_only_if_explicitly_configured(choose, mode, pulls):
    assert bool(choose(MIN_BATCH, mode, every={"container": True})) is pulls
