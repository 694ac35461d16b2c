"""IAM policy evaluation (IAM User Guide, "Policy evaluation logic"), which moto does only for actions.

The resources and condition keys of each action come from the Service Authorization Reference.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path
from typing import Any

from tests.clouds.ec2.cloud import ACCOUNT, Cloud
from tests.clouds.ec2.messages import Call, Refusal
from tests.clouds.ec2.rules import find_profile, find_subnet

Policy = Mapping[str, Any]

_ON_INSTANCES = ("TerminateInstances", "StopInstances", "StartInstances", "GetConsoleOutput")
_GROUP_FIELD_RE = re.compile(r"(NetworkInterface\.\d+\.)?SecurityGroupId\.\d+")
_KMS_ACTIONS = ("CreateGrant", "Decrypt", "DescribeKey", "GenerateDataKeyWithoutPlaintext", "ReEncryptFrom")


@dataclass(frozen=True)
class Access:
    """One action on one resource. A call is allowed only if all of its accesses are."""

    action: str
    resource: str = "*"
    context: Mapping[str, str] = field(default_factory=dict)


def authorize(cloud: Cloud, call: Call, principal: str, policies: Sequence[Policy], log: str = "") -> None:
    """Refuse a call unless the policies allow it. The file `log` gets one line of JSON for each check."""
    for access in _list_accesses(cloud, call):
        check = replace(access, context={"aws:RequestedRegion": call.region, **access.context})
        if log:
            with Path(log).open("a", encoding="utf-8") as file:
                file.write(json.dumps({"policies": policies, "access": asdict(check)}) + "\n")
        if not is_allowed(policies, check):
            raise Refusal(
                "UnauthorizedOperation" if call.service == "ec2" else "AccessDenied",
                f"User: {principal} is not authorized to perform: {access.action} on resource: "
                f"{access.resource} because no identity-based policy allows the {access.action} action.",
                403,
            )


def is_allowed(policies: Sequence[Policy], access: Access) -> bool:
    statements = (statement for policy in policies for statement in policy["Statement"])
    return {item["Effect"] for item in statements if _applies(item, access)} == {"Allow"}


def list_role_policies(cloud: Cloud, role: str) -> list[Policy]:
    found = next((known for known in cloud.iam.roles.values() if known.name == role), None)
    return [json.loads(text) for text in found.policies.values()] if found else []


def _applies(statement: Mapping[str, Any], access: Access) -> bool:
    conditions, context = statement.get("Condition", {}), access.context
    assert {*statement} <= {"Sid", "Effect", "Action", "Resource", "Condition"}, "not implemented"
    assert {*conditions} <= {"StringEquals"}, "not implemented"
    return (
        any(_matches(pattern.lower(), access.action.lower()) for pattern in _listed(statement["Action"]))
        and any(_matches(pattern, access.resource) for pattern in _listed(statement["Resource"]))
        and all(
            context.get(key) in _listed(values) for key, values in conditions.get("StringEquals", {}).items()
        )
    )


def _matches(pattern: str, text: str) -> bool:
    return bool(re.fullmatch(re.escape(pattern).replace(r"\*", ".*").replace(r"\?", "."), text))


def _listed(value: str | Sequence[str]) -> Sequence[str]:
    return [value] if isinstance(value, str) else value


def _list_accesses(cloud: Cloud, call: Call) -> Iterator[Access]:
    action = f"{call.service}:{call.action}"
    if action == "sts:GetCallerIdentity":  # needs no permission
        return
    if action == "ec2:RunInstances":
        yield from _list_launch_accesses(cloud, call)
    elif call.action in _ON_INSTANCES:
        for instance in call.listed("InstanceId") or [call.parameters["InstanceId"]]:
            yield Access(action, _arn(call, f"instance/{instance}"), _resource_tags(cloud, call, instance))
    elif call.service == "iam":
        yield from _list_iam_accesses(cloud, call)
    else:
        yield Access(action)
    if profile := call.service == "ec2" and find_profile(cloud, call):
        yield from (_pass_role(role.arn) for role in profile.roles)


def _list_iam_accesses(cloud: Cloud, call: Call) -> Iterator[Access]:
    """Use an existing object's path. IAM authorizes a call on a missing object without any path."""
    role, profile = (call.parameters.get(name, "") for name in ("RoleName", "InstanceProfileName"))
    arns = {("role", role.name): role.arn for role in cloud.iam.roles.values()}
    arns |= {
        ("instance-profile", profile.name): profile.arn for profile in cloud.iam.instance_profiles.values()
    }

    def get_arn(kind: str, name: str) -> str:
        return (
            arns.get((kind, name)) or f"arn:aws:iam::{ACCOUNT}:{kind}{call.parameters.get('Path', '/')}{name}"
        )

    resource = get_arn("instance-profile", profile) if profile else get_arn("role", role) if role else "*"
    yield Access(f"iam:{call.action}", resource)
    if "Tags.member.1.Key" in call.parameters:
        yield Access(f"iam:Tag{call.action.removeprefix('Create')}", resource)
    if call.action == "AddRoleToInstanceProfile":
        yield _pass_role(get_arn("role", role))


def _list_launch_accesses(cloud: Cloud, call: Call) -> Iterator[Access]:
    given, launch = call.parameters, "ec2:RunInstances"
    requested = _requested_tags(call)
    # An untagged Spot request is not evaluated (EC2 User Guide, "Work with Spot Instances").
    for kind in dict.fromkeys(["instance", "volume", "network-interface", *requested]):
        context = {f"aws:RequestTag/{key}": value for key, value in requested.get(kind, {}).items()}
        flavor = {"ec2:InstanceType": given.get("InstanceType", "m1.small")} if kind == "instance" else {}
        yield Access(launch, _arn(call, f"{kind}/*"), context | flavor)
        if kind in requested:
            yield Access(
                "ec2:CreateTags", _arn(call, f"{kind}/*"), context | {"ec2:CreateAction": "RunInstances"}
            )
    image = cloud.backend(call.region).amis.get(given["ImageId"])
    owner = {"ec2:Owner": image.owner_alias or image.owner_id} if image else {}
    context = owner | _resource_tags(cloud, call, given["ImageId"])
    yield Access(launch, f"arn:aws:ec2:{call.region}::image/{given['ImageId']}", context)
    for resource, context in _list_used_resources(cloud, call):
        yield Access(launch, _arn(call, resource), context)
    for name, value in given.items():
        if name.endswith(".Ebs.SnapshotId"):
            yield Access(launch, f"arn:aws:ec2:{call.region}::snapshot/{value}")
        elif name.endswith(".Ebs.KmsKeyId"):
            via = {"kms:ViaService": f"ec2.{call.region}.amazonaws.com"}
            yield from (Access(f"kms:{action}", value, via) for action in _KMS_ACTIONS)
    if given.get("InstanceMarketOptions.MarketType") == "spot" and not cloud.settings.has_spot_role:
        yield Access("iam:CreateServiceLinkedRole", context={"iam:AWSServiceName": "spot.amazonaws.com"})


def _list_used_resources(cloud: Cloud, call: Call) -> Iterator[tuple[str, Mapping[str, str]]]:
    given = call.parameters
    yield f"subnet/{find_subnet(cloud, call)}", {}
    for group in [value for name, value in given.items() if _GROUP_FIELD_RE.fullmatch(name)] or ["default"]:
        yield f"security-group/{group}", _resource_tags(cloud, call, group)
    if name := given.get("KeyName"):
        key = cloud.backend(call.region).key_pairs.get(name)
        yield f"key-pair/{name}", _resource_tags(cloud, call, key.id) if key else {}
    if name := given.get("Placement.GroupName"):
        tags = cloud.placement_tags.get(name, {})
        yield f"placement-group/{name}", {f"aws:ResourceTag/{key}": value for key, value in tags.items()}
    if call.reservation:
        yield f"capacity-reservation/{call.reservation}", {}


def _requested_tags(call: Call) -> dict[str, dict[str, str]]:
    """Return the tags of a call's TagSpecifications by resource type."""
    found: dict[str, dict[str, str]] = {}
    for name, key in call.parameters.items():
        if match := re.fullmatch(r"((TagSpecification\.\d+)\.Tag\.\d+)\.Key", name):
            kind = call.parameters[f"{match[2]}.ResourceType"]
            found.setdefault(kind, {})[key] = call.parameters[f"{match[1]}.Value"]
    return found


def _resource_tags(cloud: Cloud, call: Call, resource: str) -> dict[str, str]:
    tags = cloud.backend(call.region).tags.get(resource, {})
    return {f"aws:ResourceTag/{key}": value for key, value in tags.items()}


def _pass_role(arn: str) -> Access:
    return Access("iam:PassRole", arn, {"iam:PassedToService": "ec2.amazonaws.com"})


def _arn(call: Call, resource: str) -> str:
    return f"arn:aws:ec2:{call.region}:{ACCOUNT}:{resource}"
