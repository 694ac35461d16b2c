"""The key of an image: it changes with what would be installed, and with nothing else."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from elasticluster.engine.events import ignore
from elasticluster.exceptions import ConfigurationError
from elasticluster.providers.ansible_provider import AnsibleSetupProvider
from elasticluster.setup.bake import image_digest, install_packages, list_packages, restrict_to_cacheable
from elasticluster.setup.events import PlaybookEvents
from elasticluster.setup.settings import Settings

VARIABLES = {"compute": {"common_packages": "vim,tmux", "slurm_conf": "{KillWait: 60, MinJobAge: 7}"}}


@pytest.fixture
def own(tmp_path: Path) -> Settings:
    """Return settings with a system of the user's own, beside Slurm."""
    role = tmp_path / "own"
    for name, text in {
        "meta/service.yml": "{class: data, groups: {own: null}, answers: own}",
        "tasks/main.yml": "[]",
        "README.md": "",
    }.items():
        (role / name).parent.mkdir(parents=True, exist_ok=True)
        (role / name).write_text(text)
    return Settings(
        groups={"plain": ("slurm_worker",), "compute": ("own",)},
        ansible={"ansible_roles_path": str(tmp_path)},
    )


@pytest.fixture
def with_variables(settings: Settings) -> Settings:
    return replace(settings, kind_vars=VARIABLES)


def of_compute(settings: Settings, **variables: Any) -> str:
    kind_vars = {"compute": {**settings.kind_vars.get("compute", {}), **variables}}
    return image_digest(replace(settings, kind_vars=kind_vars), "compute")


def test_image_key_is_deterministic(settings: Settings) -> None:
    key = image_digest(settings, "compute")
    assert key
    assert image_digest(settings, "compute") == key


def test_node_kinds_in_different_ansible_groups_have_different_image_keys(settings: Settings) -> None:
    assert image_digest(settings, "frontend") != image_digest(settings, "compute")


def test_node_kinds_differing_only_in_name_share_an_image_key() -> None:
    settings = Settings(groups={"big": ("slurm_worker",), "small": ("slurm_workers", "slurm_worker")})
    assert image_digest(settings, "big") == image_digest(settings, "small")


def test_image_key_ignores_variable_order_and_formatting(with_variables: Settings) -> None:
    given = {"slurm_conf": "{MinJobAge: 7, KillWait: 60}", "common_packages": "[vim, tmux]"}
    other = replace(with_variables, kind_vars={"compute": given})
    assert image_digest(other, "compute") == image_digest(with_variables, "compute")


def test_image_key_depends_on_role_variable_values(with_variables: Settings) -> None:
    assert of_compute(with_variables, slurm_mpi="no") != of_compute(with_variables)


@pytest.mark.parametrize(
    "variables",
    [
        {"common_users": "{alice: 2001}"},
        {"slurm_conf": "{KillWait: 5}"},
        {"slurm_mpi": "yes"},  # the default
        {"conda_mirror": "https://mirror.example"},  # of a role that the kind does not have
        {"common_packages": "vim"},
    ],
    ids=str,
)
def test_image_key_ignores_package_lists_and_variables_that_install_nothing(with_variables, variables):
    assert of_compute(with_variables, **variables) == of_compute(with_variables)


def test_image_key_changes_when_a_referenced_file_changes(tmp_path):
    file = tmp_path / "environment.yml"
    settings = Settings(groups={"compute": ("conda",)})
    keys = set()
    for text in ("dependencies: [numpy, scipy]", "dependencies: [numpy]"):
        file.write_text(text)
        keys.add(of_compute(settings, conda_environment_file=str(file)))
    assert len(keys) == 2


def test_unset_conda_packages_variable_falls_back_to_the_default_packages():
    settings = Settings(groups={"a": ("conda",), "b": ("conda",)})
    variables = {"a": {"common_packages": "vim,bc"}, "b": {"conda_packages": "r-base"}}
    settings = replace(settings, kind_vars=variables)
    assert list_packages(settings, "b") == {"conda_packages r-base"}
    assert list_packages(settings, "a") == {
        *("common_packages vim", "common_packages bc", "conda_packages python", "conda_packages pip")
    }


@pytest.mark.parametrize("variables", [{"common_users": "{alice: 2001}"}, {"common_packages": "vim"}])
def test_image_key_depends_on_every_variable_if_a_role_has_no_image_yml(own, variables):
    assert of_compute(own, **variables) != of_compute(own)


def test_image_key_of_a_custom_role_depends_only_on_inputs_listed_in_image_yml(own, tmp_path):
    (tmp_path / "own/meta/image.yml").write_text("{variables: [own_version], files: []}")
    before = of_compute(own)
    (tmp_path / "own/tasks/main.yml").write_text("[] #")
    assert of_compute(own, common_users="{alice: 2001}") == before
    assert of_compute(own, own_version="2") != before


@pytest.mark.parametrize(
    "text", ["variable: [a]", "variables: a", "files: [/etc/*]", "files: [a**]", "[a", "[a]"]
)
def test_invalid_image_yml_is_rejected_with_its_path(own, tmp_path, text):
    (tmp_path / "own/meta/image.yml").write_text(text)
    with pytest.raises(ConfigurationError, match=r"own/meta/image\.yml"):
        of_compute(own)


def test_cached_image_omits_packages_from_the_common_packages_variable(with_variables):
    assert list_packages(restrict_to_cacheable(with_variables), "compute") == set()


@pytest.mark.parametrize(
    "change",
    [{"before": "/a.yml"}, {"playbook": "/a.yml"}, {"extra_args": ("-e", "a=b")}, {"command": ("a",)}],
)
def test_custom_playbooks_or_ansible_arguments_disable_image_caching(settings, change):
    assert restrict_to_cacheable(replace(settings, **change)) is None


@pytest.mark.parametrize(
    ("variables", "cached"),
    [
        ({"conda_packages": "numpy"}, ("conda", "slurm_worker")),
        ({"slurm_packages": "my-slurm"}, ("conda",)),
        ({"conda_mirror": "https://me:secret@mirror.example"}, None),
        ({"conda_environment_file": __file__}, None),
        ({"common_ca_certificate": __file__}, None),
    ],
)
def test_image_cache_excludes_roles_that_use_custom_packages_files_or_urls(variables, cached):
    settings = Settings(groups={"compute": ("conda", "slurm_worker")}, kind_vars={"compute": variables})
    assert restrict_to_cacheable(settings).groups.get("compute") == cached


@pytest.mark.parametrize(("declaration", "cached"), [(None, False), ("{}", False), ("cache: true", True)])
def test_custom_role_is_included_in_cached_images_only_if_it_sets_cache_true(
    own, tmp_path, declaration, cached
):
    (tmp_path / "own/tasks/install.yml").write_text("[]")
    if declaration:
        (tmp_path / "own/meta/image.yml").write_text(declaration)
    restricted = restrict_to_cacheable(replace(own, groups={"compute": ("slurm_worker", "own")}))
    assert restricted.groups["compute"] == (("slurm_worker", "own") if cached else ("slurm_worker",))


@pytest.mark.parametrize("name", ["my_own", "ansible_python_interpreter", "slurm_munge_key"])
def test_image_key_ignores_unknown_and_secret_variables(with_variables: Settings, name: str) -> None:
    assert of_compute(with_variables, **{name: "0" * 64}) == of_compute(with_variables)


def test_legacy_and_current_variable_names_produce_the_same_image_key(with_variables: Settings) -> None:
    older = of_compute(with_variables, disable_selinux="yes")
    assert older == of_compute(with_variables, common_disable_selinux="yes")
    assert older != of_compute(with_variables)


def test_image_key_ignores_variables_for_other_node_kinds(with_variables: Settings) -> None:
    other = replace(with_variables, kind_vars={**VARIABLES, "frontend": {"common_packages": "nano"}})
    assert image_digest(other, "compute") == image_digest(with_variables, "compute")


def test_editing_a_role_changes_the_image_key_only_for_node_kinds_that_use_it(
    own: Settings, tmp_path: Path
) -> None:
    before = {kind: image_digest(own, kind) for kind in own.groups}
    (tmp_path / "own/tasks/main.yml").write_text("[] #")
    changed = image_digest(own, "compute")
    (tmp_path / "own/tasks/install.yml").write_text("[]")
    assert len({before["compute"], changed, image_digest(own, "compute")}) == 3
    assert image_digest(own, "plain") == before["plain"]


@pytest.mark.parametrize("file", ["README.md", "tasks/__pycache__/one.pyc", "../other/tasks/main.yml"])
def test_image_key_ignores_unrelated_role_files(own: Settings, tmp_path: Path, file: str) -> None:
    before = image_digest(own, "compute")
    (tmp_path / "own" / file).parent.mkdir(parents=True, exist_ok=True)
    (tmp_path / "own" / file).write_text("#")
    assert image_digest(own, "compute") == before


def test_custom_main_playbook_disables_image_baking(settings: Settings) -> None:
    assert image_digest(replace(settings, playbook="/mine.yml"), "compute") == ""
    assert image_digest(replace(settings, before="/mine.yml", after="/mine.yml"), "compute") == image_digest(
        settings, "compute"
    )


def test_restrict_to_cacheable_does_not_modify_the_original_setup_provider():
    provider = AnsibleSetupProvider(
        {"compute": ["slurm_worker"]}, None, {"compute": {"common_packages": "bc"}}
    )
    restricted = provider.restrict_to_cacheable()
    assert restricted.image_key("compute") == provider.image_key("compute")
    assert [len(setup.list_packages("compute")) for setup in (restricted, provider)] == [0, 1]


@pytest.mark.parametrize(
    ("gpus", "is_kept"),
    [(["/dev/nvidia0"], True), (["{{ lookup('pipe', 'id') }}"], False), ({"__ansible_vault": "x"}, False)],
)
def test_builders_hardware_is_ignored_unless_it_is_plain_data(
    monkeypatch: pytest.MonkeyPatch, gpus: Any, *, is_kept: bool
) -> None:
    events = PlaybookEvents(facts={"image-builder-1": {"elasticluster_hardware": {"slurm": {"gpus": gpus}}}})
    monkeypatch.setattr("elasticluster.setup.bake.play", lambda *_: (events, ""))
    job: Any = SimpleNamespace(cluster=SimpleNamespace(nodes=()))
    assert bool(install_packages(Settings(groups={}), job, ignore).hardware) == is_kept
