"""Repeats the test cloud's authorization checks in an independent evaluator of IAM policies.

The evaluator is the npm package that ``evaluator/package.json`` pins. It works offline, with its own copy of
the actions, resource types and condition keys of AWS.
"""

from __future__ import annotations

import json
import shutil
import subprocess
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path
from typing import Any

from tests.clouds.ec2.authorization import Access, is_allowed
from tests.clouds.ec2.cloud import ACCOUNT

Check = dict[str, Any]

_DECISIONS = {"Allowed": True, "ImplicitlyDenied": False, "ExplicitlyDenied": False}


def read_checks(log: Path) -> list[Check]:
    """Return the distinct checks in the file that the setting `authorization_log` names."""
    return [*map(json.loads, dict.fromkeys(log.read_text(encoding="utf-8").splitlines()))]


def vary(checks: Iterable[Check]) -> Iterator[Check]:
    """Yield each check, and copies that lack one statement or have one wrong condition value."""
    for check in checks:
        yield check
        policies, access = check["policies"], check["access"]
        for policy in policies:
            for statement in policy["Statement"]:
                if is_allowed([{"Statement": [statement]}], Access(**access)):
                    rest = {
                        **policy,
                        "Statement": [item for item in policy["Statement"] if item != statement],
                    }
                    yield {**check, "policies": [rest if item is policy else item for item in policies]}
                    for key in statement.get("Condition", {}).get("StringEquals", ()):
                        yield {**check, "access": {**access, "context": {**access["context"], key: "other"}}}


def decide(check: Check) -> bool:
    """Return the test cloud's decision."""
    return is_allowed(check["policies"], Access(**check["access"]))


def find_disagreements(checks: Sequence[Check], directory: Path) -> list[str]:
    """Install the evaluator in `directory`, and describe the checks that it decides differently."""
    shutil.copytree(Path(__file__).with_name("evaluator"), directory)
    subprocess.run(["npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund"], cwd=directory, check=True)
    request = json.dumps([{**check, "account": ACCOUNT} for check in checks])
    output = subprocess.check_output(["node", "evaluate.mjs"], cwd=directory, input=request, text=True)
    return [
        f"{check['access']}: {decision}"
        for check, decision in zip(checks, json.loads(output), strict=True)
        if _DECISIONS.get(decision) != decide(check)
    ]
