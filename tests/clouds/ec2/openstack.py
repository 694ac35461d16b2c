"""Limitations of OpenStack's EC2 API (``ec2-api`` 17.0, ``api/cloud.py`` and ``api/tag.py``)."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace

from tests.clouds.ec2.messages import Answer, Call, Refusal

FOLDER = "/services/Cloud"
"""URL path at which the test cloud imitates ec2-api."""

_ALWAYS = {"Action", "Version"}
_TAGGABLE = {"ami", "i", "eni", "sg", "snap", "subnet", "vol", "vpc"}
_WITHOUT_TAGS = ("DescribeAddresses", "DescribeKeyPairs")
_TAG_FILTER_RE = re.compile(r"tag(-key|-value|:.*)")
_EMPTY_RE = re.compile(rb"<instanceId ?/>|<instanceId></instanceId>")
_REQUEST_RE = re.compile(rb"(<[rR]equestI[dD]>)[^<]*")

ARGUMENTS: Mapping[str, str] = {
    "AllocateAddress": "Domain",
    "AssociateAddress": "PublicIp InstanceId AllocationId NetworkInterfaceId PrivateIpAddress "
    "AllowReassociation",
    "AttachVolume": "VolumeId InstanceId Device",
    "AuthorizeSecurityGroupIngress": "GroupId GroupName IpPermissions",
    "RevokeSecurityGroupIngress": "GroupId GroupName IpPermissions",
    "CreateImage": "InstanceId Name Description NoReboot BlockDeviceMapping",
    "CreateSecurityGroup": "GroupName GroupDescription VpcId",
    "CreateTags": "ResourceId Tag",
    "CreateVolume": "AvailabilityZone Size SnapshotId VolumeType Iops Encrypted KmsKeyId ClientToken",
    "DeleteKeyPair": "KeyName",
    "DeleteSecurityGroup": "GroupName GroupId",
    "DeleteSnapshot": "SnapshotId",
    "DeleteVolume": "VolumeId",
    "DeregisterImage": "ImageId",
    "DescribeAddresses": "PublicIp AllocationId Filter",
    "DescribeImages": "ExecutableBy ImageId Owner Filter",
    "DescribeInstances": "InstanceId Filter MaxResults NextToken",
    "DescribeKeyPairs": "KeyName Filter",
    "DescribeNetworkInterfaces": "NetworkInterfaceId Filter",
    "DescribeSecurityGroups": "GroupName GroupId Filter",
    "DescribeSubnets": "SubnetId Filter",
    "DescribeTags": "Filter MaxResults NextToken",
    "DescribeVolumes": "VolumeId Filter MaxResults NextToken",
    "DescribeVpcs": "VpcId Filter",
    "DisassociateAddress": "PublicIp AssociationId",
    "GetConsoleOutput": "InstanceId",
    "ImportKeyPair": "KeyName PublicKeyMaterial",
    "ReleaseAddress": "PublicIp AllocationId",
    "RunInstances": "ImageId MinCount MaxCount KeyName SecurityGroupId SecurityGroup UserData InstanceType "
    "Placement KernelId RamdiskId BlockDeviceMapping Monitoring SubnetId DisableApiTermination "
    "InstanceInitiatedShutdownBehavior PrivateIpAddress ClientToken NetworkInterface IamInstanceProfile "
    "EbsOptimized",
    "StartInstances": "InstanceId",
    "StopInstances": "InstanceId Force",
    "TerminateInstances": "InstanceId",
}
"""Parameters that ec2-api accepts for each action that ElastiCluster uses."""


def speaks(call: Call) -> bool:
    """Return whether a call was sent to the ec2-api endpoint."""
    return str(call.environ["PATH_INFO"]) == FOLDER


def check(call: Call) -> None:
    """Reject unsupported requests with the same errors as ec2-api."""
    if call.action not in ARGUMENTS:
        raise Refusal("InvalidRequest", "The request received was invalid.")
    given = {name.partition(".")[0] for name in call.parameters}
    if given - _ALWAYS - {*ARGUMENTS[call.action].split()}:
        raise Refusal("TypeError", "Unknown error occurred.", 500)
    filters = [text for name, text in call.parameters.items() if re.fullmatch(r"Filter\.\d+\.Name", name)]
    wrong = next(filter(_TAG_FILTER_RE.fullmatch, filters), None)
    if wrong and call.action in _WITHOUT_TAGS:
        raise Refusal("InvalidParameterValue", f"Value ({wrong}) for parameter filter is invalid.")
    if call.action == "CreateTags":
        for resource_id in call.listed("ResourceId"):
            if resource_id.partition("-")[0] not in _TAGGABLE:
                raise Refusal("InvalidID", f"The ID '{resource_id}' is not valid")
        if any(text.isdecimal() for name, text in call.parameters.items() if name.endswith(".Value")):
            raise Refusal("TypeError", "Unknown error occurred.", 500)  # ec2-api calls len() on an int


def numbered(answer: Answer) -> Answer:
    """Give a response an OpenStack-style request ID and drop its empty elements."""
    return replace(answer, body=_EMPTY_RE.sub(b"", _REQUEST_RE.sub(rb"\g<1>req-1a2b3c4d", answer.body)))
