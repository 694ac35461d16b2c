"""The documented IAM policy must allow exactly the actions that the EC2 provider uses."""

from __future__ import annotations

import json
import re

import pytest
from tests.support.docs.blocks import ROOT, blocks_of

pytestmark = pytest.mark.integration


SERVICES = {"pricing": "pricing", "ec2": "ec2", "iam": "iam", "quotas": "servicequotas"}
"""IAM service prefixes by client name."""
IMPLICIT_ACTIONS = {"ec2:CreateTags", "iam:PassRole", "iam:TagInstanceProfile", "iam:TagRole"}
"""Permissions required implicitly, for tagging on creation and for instance profiles."""
NO_CALLS = {"get_paginator", "can_paginate", "check"}


def find_actions() -> set[str]:
    """Return the actions of all calls in the source of the provider."""
    folder = ROOT / "src/elasticluster/providers/ec2_boto"
    source = "\n".join(path.read_text(encoding="utf-8") for path in folder.glob("*.py"))
    clients = "|".join(SERVICES)
    found = re.findall(rf"\b({clients})\.([a-z_]+)\(", source)
    found += re.findall(rf'\b({clients})\.get_paginator\(\s*"([a-z_]+)"', source)
    found += [("ec2", name) for name in re.findall(r'"(describe_[a-z_]+)"', source)]  # paginated calls
    return {
        f"{SERVICES[client]}:{name.title().replace('_', '')}"
        for client, name in found
        if name not in NO_CALLS
    }


def test_documented_policy_matches_provider_api_calls() -> None:
    (policy,) = (json.loads(one.text) for one in blocks_of(ROOT / "docs/ec2.md") if one.language == "json")
    allowed = [action for statement in policy["Statement"] for action in statement["Action"]]
    assert len(allowed) == len({*allowed})
    assert {*allowed} == find_actions() | IMPLICIT_ACTIONS
