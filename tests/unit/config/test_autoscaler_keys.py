"""The keys of the managed autoscaler."""

from dataclasses import replace
from pathlib import Path

import pytest

from elasticluster.conf import make_creator
from elasticluster.config import default
from elasticluster.config.differences import Disposition, differences, merge_template
from elasticluster.model import Identity, ManagedAutoscaler

BUNDLED = Path(default.__file__).with_name("default.conf")


@pytest.fixture
def load(tmp_path):
    def load(text):
        (tmp_path / "config").write_text(text)
        return make_creator([BUNDLED, tmp_path / "config"], tmp_path)

    return load


def test_only_three_bundled_templates_have_a_managed_autoscaler(load):
    creator = load("")
    names = creator.configuration.template_names()
    managed = [name for name in names if creator.load_template(name).to_record().autoscaler]
    assert managed == ["autoscaling", "classroom", "workflow"]


def test_autoscaler_keys_are_stored_in_the_cluster_record(load):
    creator = load("[cluster/autoscaling]\nautoscaler_identity=scaler\nautoscaler_consent=yes")
    expected = ManagedAutoscaler(given_identity="scaler", consent=True)
    assert creator.load_template("autoscaling").to_record().autoscaler == expected


@pytest.mark.parametrize("line", ["autoscaler=managed", "autoscaler_identity=x", "autoscaler_consent=yes"])
def test_autoscaler_keys_are_not_inherited_from_the_default_section(load, line):
    configuration = load(f"[DEFAULT]\n{line}").configuration
    assert configuration.template("elastic").autoscaler is None
    assert configuration.template("autoscaling").autoscaler == ManagedAutoscaler()
    assert [warning.key for warning in configuration.warnings("elastic")] == [line.partition("=")[0]]


@pytest.mark.parametrize(
    ("template", "line", "mentioned"),
    [
        ("elastic", "autoscaler=yes", "managed"),
        ("slurm", "autoscaler=managed", "_nodes_max"),
        ("autoscaling", "autoscaler_consent=maybe", "maybe"),
        ("autoscaling", "autoscaler_identity=a\n b", "single line"),
        ("autoscaling", "autoscaler_identity=scaler", "this computer"),
    ],
)
def test_invalid_setting_is_reported_with_its_line_number(load, template, line, mentioned):
    (problem,) = load(f"[cluster/{template}]\n{line}").problems(template)
    assert (problem.key, problem.at.line) == (line.partition("=")[0], 2)
    assert mentioned in problem.message


@pytest.mark.parametrize(
    ("provider", "key"),
    [("google\ngce_project_id=p", "autoscaler_identity"), ("openstack", "autoscaler_consent")],
)
def test_missing_cloud_specific_autoscaler_key_is_reported(load, provider, key):
    problems = load(f"[cloud/local]\nprovider={provider}").problems("autoscaling")
    assert [problem.key for problem in problems if key in problem.message] == ["autoscaler"]


def test_autoscaler_identity_triggers_a_warning_if_autoscaler_is_not_managed(load):
    configuration = load("[cluster/elastic]\nautoscaler_identity=scaler").configuration
    assert [warning.key for warning in configuration.warnings("elastic")] == ["autoscaler_identity"]


def test_autoscaler_state_survives_switching_to_manual_and_back(load):
    managed = load("").load_template("autoscaling")
    manual = load("[cluster/autoscaling]\nautoscaler=manual").load_template("autoscaling")
    installed = ManagedAutoscaler(node="frontend001", identity=Identity(name="role", owned=True))
    record = replace(managed.to_record(), autoscaler=installed)
    assert differences(record, managed) == ()

    (edit,) = differences(record, manual)
    assert (edit.subject, edit.wanted, edit.fate) == ("autoscaler", "manual", Disposition.SET_UP)
    opted_out = merge_template(record, manual)
    assert opted_out.autoscaler == replace(installed, enabled=False)
    assert differences(opted_out, manual) == ()
    assert merge_template(opted_out, managed).autoscaler == installed
