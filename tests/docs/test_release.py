"""If the changelog's first entry has a date, this commit is a release, and every test must have passed."""

import json
import re
import tomllib

import pytest
from tests.harness.levels import SLURM_VERSIONS, STATIC_CHECKS, list_groups
from tests.harness.tree import RESULT, Tree
from tests.support.docs.blocks import ROOT

pytestmark = pytest.mark.integration

SLURM = {"21.08", "23.11", "24.11"}  # as in Ubuntu 22.04, Ubuntu 24.04 and Debian 13


def list_gaps(result, source):
    """Return what keeps a saved full run from vouching for the code that has the digest `source`."""
    groups = {name: group for name, group in result["groups"].items() if group["outcome"] == "passed"}
    passed = groups.get(SLURM_VERSIONS, {}).get("passed", ())
    return [
        *(["src has changed"] if result.get("source") != source else []),
        *(f"group {name}" for name in sorted({STATIC_CHECKS, *list_groups("full")} - groups.keys())),
        *(f"Slurm {name}" for name in sorted(SLURM) if not any(f"[{name}" in test for test in passed)),
        *(f"skipped {test}" for group in groups.values() for test in group["skipped"]),
    ]


def test_changelog_is_unreleased_or_every_group_has_passed_on_this_source():
    heading = re.search(r"(?m)^## (.+)", (ROOT / "CHANGELOG.md").read_text())[1]
    if heading.lower().removesuffix(")").endswith("unreleased"):
        return
    version = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]["version"]
    assert re.fullmatch(rf"{re.escape(version)} \(\d{{4}}-\d\d-\d\d\)", heading)
    gaps = list_gaps(json.loads((ROOT / RESULT).read_text()), Tree.read(ROOT, only=()).source)
    assert not gaps, "Run `scripts/test --full`, or begin the changelog with an unreleased version."


def test_result_with_a_gap_does_not_vouch_for_a_release():
    tests = [f"test_scaling[{version}]" for version in sorted(SLURM)]
    group = {"outcome": "passed", "passed": tests, "skipped": {}}
    groups = dict.fromkeys([STATIC_CHECKS, *list_groups("full")], group)
    assert list_gaps({"source": "tested", "groups": groups}, "tested") == []

    groups["openpbs"] = group | {"outcome": "skipped"}
    groups[SLURM_VERSIONS] = group | {"passed": tests[1:]}
    groups["vm"] = group | {"skipped": {"test_orangefs": "needs a package"}}
    gaps = ["src has changed", "group openpbs", "Slurm 21.08", "skipped test_orangefs"]
    assert list_gaps({"source": "tested", "groups": groups}, "edited") == gaps
