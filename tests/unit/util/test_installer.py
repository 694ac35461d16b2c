"""The hint for a missing extra fits the tool that installed ElastiCluster, and its source."""

import json
import shlex
import sys
from importlib import metadata

import pytest

from elasticluster._util import installer

METADATA = """\
Name: elasticluster
Requires-Dist: paramiko
Requires-Dist: elasticluster[aws,sql]; extra == 'all'
Requires-Dist: boto3[crt]>=1.41; extra == 'aws'
Requires-Dist: SQLAlchemy; extra == "sql"
"""
RECEIPT = '[tool]\nrequirements = [{name = "elasticluster", extras = ["sql"]}%s]\n'
UV_ENVIRONMENT = {"pyvenv.cfg": "home = /usr/bin\nuv = 0.9\n"}
BOTO = "boto3[crt]>=1.41"
GIT = {"url": "ssh://git@example.org/e.git", "vcs_info": {"vcs": "git", "requested_revision": "v2"}}


@pytest.fixture
def suggest(tmp_path, monkeypatch):
    def suggest(files, origin=None, *, has_pip=False):
        for name, text in {
            "METADATA": METADATA,
            "direct_url.json": json.dumps(origin or {}),
            **files,
        }.items():
            (tmp_path / name).write_text(text)
        with monkeypatch.context() as patch:
            patch.setattr(sys, "prefix", str(tmp_path))
            patch.setattr(metadata, "distribution", lambda _: metadata.PathDistribution(tmp_path))
            patch.setattr(installer.util, "find_spec", lambda _: has_pip)
            return shlex.split(installer.suggest_extra("aws").partition(": ")[2])

    return suggest


def test_pip_hint_targets_the_current_interpreter(suggest):
    assert suggest({}, has_pip=True) == [sys.executable, "-m", "pip", "install", BOTO]


def test_environment_without_pip_uses_an_external_installer(suggest):
    assert suggest({}) == ["pip", "--python", sys.executable, "install", BOTO]
    assert suggest(UV_ENVIRONMENT) == ["uv", "pip", "install", "--python", sys.executable, BOTO]


def test_hint_suggests_pipx_inject_in_a_pipx_environment(suggest, tmp_path):
    assert suggest({"pipx_metadata.json": "{}"}, has_pip=True) == ["pipx", "inject", tmp_path.name, BOTO]


@pytest.mark.parametrize(
    ("origin", "options", "url"),
    [
        ({"url": "file:///", "dir_info": {}}, [], "file:///"),
        ({"url": "file:///", "dir_info": {"editable": True}}, ["--editable"], "file:///"),
        ({"url": "https://example.org/e.whl", "archive_info": {}}, [], "https://example.org/e.whl"),
        (GIT, [], "git+ssh://git@example.org/e.git@v2"),
    ],
)
def test_hint_for_a_uv_tool_suggests_reinstalling_with_the_same_source_and_extras(
    suggest, origin, options, url
):
    command = suggest({"uv-receipt.toml": RECEIPT % ""}, origin)
    assert command == ["uv", "tool", "install", *options, f"elasticluster[aws,sql] @ {url}"]


@pytest.mark.parametrize(
    ("receipt", "origin"),
    [(RECEIPT % "", {"url": "file:///deleted/e.whl"}), (RECEIPT % ', {name = "plugin"}', GIT), ("[", GIT)],
)
def test_uv_pip_is_suggested_when_reinstalling_the_tool_is_unsafe(suggest, receipt, origin):
    assert suggest({"uv-receipt.toml": receipt, **UV_ENVIRONMENT}, origin)[:3] == ["uv", "pip", "install"]
