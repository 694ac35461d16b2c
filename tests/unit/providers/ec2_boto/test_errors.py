"""Translation of EC2 error codes."""

from __future__ import annotations

import pytest
from botocore.exceptions import ClientError, NoCredentialsError
from tests.clouds.assertions import assert_mentions

from elasticluster import exceptions
from elasticluster.exceptions import CloudProviderError
from elasticluster.providers.common.errors import is_retryable
from elasticluster.providers.ec2_boto import errors


def refused(code: str, message: str = "No.", status: int = 400) -> ClientError:
    answer = {"Error": {"Code": code, "Message": message}, "ResponseMetadata": {"HTTPStatusCode": status}}
    return ClientError(answer, "RunInstances")  # type: ignore[arg-type]


def translated(code: str, message: str = "No.", status: int = 400) -> CloudProviderError:
    cause = refused(code, message, status)
    error = errors.translate(cause, "launch 3 instances")
    error.__cause__ = cause
    return error


@pytest.mark.parametrize(
    ("code", "kind"),
    [
        ("AuthFailure", "CredentialsError"),
        ("SignatureDoesNotMatch", "CredentialsError"),
        ("RequestExpired", "CredentialsError"),
        ("UnauthorizedOperation", "CredentialsError"),
        ("OptInRequired", "CredentialsError"),
        ("RequestLimitExceeded", "ThrottledError"),
        ("VcpuLimitExceeded", "QuotaError"),
        ("InstanceLimitExceeded", "QuotaError"),
        ("AddressLimitExceeded", "QuotaError"),
        ("SecurityGroupLimitExceeded", "QuotaError"),
        ("RulesPerSecurityGroupLimitExceeded", "QuotaError"),
        ("MaxSpotInstanceCountExceeded", "QuotaError"),
        ("InsufficientInstanceCapacity", "CapacityError"),
        ("InsufficientFreeAddressesInSubnet", "CapacityError"),
        ("SpotMaxPriceTooLow", "CapacityError"),
        ("InvalidAMIID.NotFound", "ImageError"),
        ("InvalidInstanceType", "FlavorError"),
        ("InvalidKeyPair.NotFound", "KeypairError"),
        ("InvalidKey.Format", "KeypairError"),
        ("InvalidGroup.NotFound", "SecurityGroupError"),
        ("InvalidGroupId.Malformed", "SecurityGroupError"),
        ("InvalidSubnetID.NotFound", "SubnetError"),
        ("InvalidVpcID.NotFound", "VpcError"),
        ("InvalidPlacementGroup.InUse", "SubnetError"),
        ("InvalidInstanceID.NotFound", "InstanceNotFoundError"),
        ("IncorrectInstanceState", "InstanceError"),
        ("UnsupportedOperation", "UnsupportedError"),
        ("SomethingNew", "CloudProviderError"),
    ],
)
def test_each_error_code_maps_to_its_exception_class(code: str, kind: str) -> None:
    error = translated(code)
    assert type(error) is getattr(exceptions, kind)
    assert_mentions(error.message, "launch 3 instances", f"{code}: No.")


def test_encoded_authorization_message_is_removed_from_the_error_text() -> None:
    said = "You are not authorized. Encoded authorization failure message: " + "x" * 2000
    assert translated("UnauthorizedOperation", said).message.endswith("You are not authorized.")


def test_flavor_unsupported_in_zone_is_a_flavor_error() -> None:
    said = "Your requested instance type (t3.small) is not supported in your requested Availability Zone"
    assert type(translated("Unsupported", said)) is exceptions.FlavorError


def test_unknown_flavor_is_a_flavor_error() -> None:
    said = "Invalid value 't3.smal' for InstanceType."
    assert type(translated("InvalidParameterValue", said)) is exceptions.FlavorError


@pytest.mark.parametrize(
    ("said", "kind", "hint"),
    [
        (
            "AuthFailure.ServiceLinkedRoleCreationNotPermitted: no",
            "CredentialsError",
            "create-service-linked-role",
        ),
        ("InvalidSecurity.RequestHasExpired: no", "CredentialsError", "clock"),
        ("PendingVerification: no", "CredentialsError", "retry"),
        ("OptInRequired: no", "CredentialsError", "Marketplace"),
        ("TagPolicyViolation: no", "CredentialsError", "`tags`"),
        (
            "UnsupportedOperation: the httpTokensEnforced parameter is set",
            "CredentialsError",
            "`imdsv2=required`",
        ),
        (
            "InvalidParameterCombination: The specified instance type is not eligible for Free Tier.",
            "FlavorError",
            "free-tier-eligible",
        ),
        ("RulesPerSecurityGroupLimitExceeded: no", "QuotaError", "`ssh_from`"),
        ("NetworkInterfaceLimitExceeded: no", "QuotaError", "Service Quotas"),
        ("UnfulfillableCapacity: no", "CapacityError", "`timeout`"),
        ("ReservationCapacityExceeded: no", "CapacityError", "`timeout`"),
        ("InsufficientInstanceCapacity: none in Placement Group x", "CapacityError", "`pause`"),
        ("VolumeTypeNotAvailableInZone: no", "FlavorError", ""),
        ("Unsupported: The requested configuration is currently not supported.", "FlavorError", ""),
        ("TypeError: Unknown error occurred.", "UnsupportedError", "`spot`"),
        ("UnauthorizedOperation: no", "CredentialsError", "`tags`"),
    ],
)
def test_documented_aws_errors_include_a_hint(said: str, kind: str, hint: str) -> None:
    code, _, message = said.partition(": ")
    error = translated(code, message)
    assert type(error) is getattr(exceptions, kind)
    assert hint in error.hint


@pytest.mark.parametrize(
    ("code", "status", "passes"),
    [
        ("RequestLimitExceeded", 503, True),
        ("InternalError", 500, True),
        ("Unavailable", 503, True),
        ("InsufficientInstanceCapacity", 500, False),
        ("VcpuLimitExceeded", 400, False),
        ("AuthFailure", 401, False),
        ("InvalidAMIID.NotFound", 400, False),
    ],
)
def test_only_transient_errors_are_retryable(code: str, status: int, *, passes: bool) -> None:
    assert is_retryable(translated(code, status=status)) is passes


def test_missing_credentials_become_a_credentials_error() -> None:
    error = errors.translate(NoCredentialsError(), "list machines")
    assert type(error) is exceptions.CredentialsError
    assert_mentions(error.message, "Unable to locate credentials")
