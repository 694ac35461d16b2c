"""The IAM role and instance profile of a managed autoscaler, and their attachment to an instance."""

from __future__ import annotations

import contextlib
import json
import re
from collections.abc import Callable, Mapping
from typing import Any

from elasticluster.exceptions import CloudProviderError, CredentialsError
from elasticluster.model import Json, Resource, Tags
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.errors import ExistsError, NoAnswerError
from elasticluster.providers.common.ownership import check_owned, is_owned
from elasticluster.providers.common.tags import to_strings, to_tags
from elasticluster.providers.ec2_boto import errors
from elasticluster.providers.ec2_boto.client import CONSISTENCY_SECONDS, Cloud
from elasticluster.providers.ec2_boto.instances import get_tags, specify_profile
from elasticluster.providers.ec2_boto.policy import build_trust_policy

ROLE = "IAM role"

_POLICY, _PENDING_POLICY = "autoscaler", "autoscaler-pending"
_NOT_IN_TAGS_RE = re.compile(r"[^\w .:/=+@-]")  # IAM accepts fewer characters than EC2
_ATTACHED = ("associating", "associated")
_NO_MFA = "InvalidClientTokenId"  # only from IAM; EC2, which is called first, rejects invalid keys
_DENIALS = ("AccessDenied", "UnauthorizedOperation", _NO_MFA)
_MFA_HINT = (
    "IAM rejects session credentials that were issued without MFA, as by `aws sts get-session-token` or "
    "aws-vault. Log in with MFA, a role or long-term keys."
)


def get_role_name(cluster: str) -> str:
    """Return the name of the role and of the instance profile that are created for a cluster UUID."""
    return f"elasticluster-{cluster}"


class Roles:
    """Creates and deletes roles. A role outlives its instance profile, so listing roles finds both."""

    def __init__(self, cloud: Cloud) -> None:
        self._cloud = cloud

    @property
    def _path(self) -> str:
        """IAM is global, but `gc` sees the instances of only one region."""
        return f"/elasticluster/{self._cloud.region}/"

    def find_role(self, name: str) -> Any:
        """Return a role's description, or None."""
        return self._find("read role", name, lambda iam: iam.get_role(RoleName=name)["Role"])

    def find_profile(self, profile: str) -> Any:
        """Return the description of the instance profile with this name or ARN, or None."""
        name = profile.rpartition("/")[2]
        return self._find(
            "read instance profile",
            name,
            lambda iam: iam.get_instance_profile(InstanceProfileName=name)["InstanceProfile"],
        )

    def list_all(self) -> list[Resource]:
        """Return this region's roles, or nothing if they cannot be read."""

        def describe_roles(iam: Any) -> list[Any]:
            roles = []
            pages = iam.get_paginator("list_roles").paginate(PathPrefix=self._path)
            for name in pages.search("Roles[].RoleName"):
                with contextlib.suppress(iam.exceptions.NoSuchEntityException):
                    roles.append(iam.get_role(RoleName=name)["Role"])  # the listing has no tags
            return roles

        roles = self._cloud.query_service("iam", describe_roles) or ()
        found = [Resource(type=ROLE, id=role["RoleName"], tags=to_tags(get_tags(role))) for role in roles]
        return [role for role in found if is_owned(role.tags.uuid, None)]

    def ensure(self, tags: Tags, policy: Mapping[str, Json], *, pending: bool = False) -> None:
        """Create whatever is missing of a cluster's role and instance profile, and set the role's policy.

        A `pending` policy applies in addition to the current one, until :meth:`replace_policy` is called.
        """
        name = get_role_name(tags.uuid)
        pairs = (self._cloud.tags | to_strings(tags)).items()
        options = {
            "Path": self._path,
            "Tags": [{"Key": key, "Value": _NOT_IN_TAGS_RE.sub("_", value)} for key, value in pairs],
        }
        if not self.find_role(name):
            trust = json.dumps(build_trust_policy(self._cloud.domain))
            self._create(
                "create role",
                name,
                lambda iam: iam.create_role(RoleName=name, AssumeRolePolicyDocument=trust, **options),
            )
        self._put_policy(name, _PENDING_POLICY if pending else _POLICY, policy)
        profile = self.find_profile(name)
        if not profile:
            self._create(
                "create instance profile",
                name,
                lambda iam: iam.create_instance_profile(InstanceProfileName=name, **options),
            )
        if not profile or not profile["Roles"]:
            self._create(
                "add role to instance profile",
                name,
                lambda iam: iam.add_role_to_instance_profile(InstanceProfileName=name, RoleName=name),
            )

    def replace_policy(self, cluster: str, policy: Mapping[str, Json]) -> None:
        """Make a policy the only one of a cluster's role."""
        name = get_role_name(cluster)
        self._put_policy(name, _POLICY, policy)
        self._delete_policy(name, _PENDING_POLICY)

    def _put_policy(self, role: str, name: str, policy: Mapping[str, Json]) -> None:
        self._create(
            "set policy of role",
            role,
            lambda iam: iam.put_role_policy(
                RoleName=role, PolicyName=name, PolicyDocument=json.dumps(policy)
            ),
        )

    def _delete_policy(self, role: str, name: str) -> None:
        with errors.ignore_missing():
            self._call(
                "delete policy of role",
                role,
                lambda iam: iam.delete_role_policy(RoleName=role, PolicyName=name),
            )

    def delete(self, cluster: str) -> None:
        """Delete a cluster's role and instance profile, if they exist."""
        name = get_role_name(cluster)
        role = self.find_role(name)
        if not role:
            return
        check_owned(ROLE, name, found=to_tags(get_tags(role)).uuid, expected=cluster)
        steps: dict[str, Callable[[Any], object]] = {}
        if profile := self.find_profile(name):
            check_owned("instance profile", name, found=to_tags(get_tags(profile)).uuid, expected=cluster)
            if profile["Roles"]:
                steps["remove role from instance profile"] = lambda iam: (
                    iam.remove_role_from_instance_profile(InstanceProfileName=name, RoleName=name)
                )
            steps["delete instance profile"] = lambda iam: iam.delete_instance_profile(
                InstanceProfileName=name
            )
        for action, step in steps.items():
            with errors.ignore_missing():
                self._call(action, name, step)
        for policy in (_PENDING_POLICY, _POLICY):
            self._delete_policy(name, policy)
        with errors.ignore_missing():
            self._call("delete role", name, lambda iam: iam.delete_role(RoleName=name))

    def attach(self, instance_id: str, profile: str) -> None:
        """Replace an instance's profile, or remove it if `profile` is empty."""
        self._cloud.retry(
            lambda: self._associate(instance_id, profile),
            lambda error: errors.is_unknown_profile(error) or isinstance(error, NoAnswerError),
            CONSISTENCY_SECONDS,
        )

    def _associate(self, instance_id: str, profile: str) -> None:
        found = self._cloud.paginate(
            "list instance profile associations",
            "describe_iam_instance_profile_associations",
            "IamInstanceProfileAssociations",
            {"instance-id": [instance_id]},
        )
        ours = (item for item in found if item["InstanceId"] == instance_id and item["State"] in _ATTACHED)
        current, wanted = next((item["AssociationId"] for item in ours), ""), specify_profile(profile)

        def change(ec2: Any) -> None:
            if current and profile:
                ec2.replace_iam_instance_profile_association(AssociationId=current, IamInstanceProfile=wanted)
            elif current:
                ec2.disassociate_iam_instance_profile(AssociationId=current)
            elif profile:
                ec2.associate_iam_instance_profile(InstanceId=instance_id, IamInstanceProfile=wanted)

        self._cloud.call(Action.on("change instance profile of", instance_id), change, repeat=False)

    def _find(self, action: str, name: str, work: Callable[[Any], Any]) -> Any:
        found = None
        with errors.ignore_missing():
            found = self._call(action, name, work)
        return found  # noqa: RET504 - the block may be left early

    def _create(self, action: str, name: str, work: Callable[[Any], object]) -> None:
        """Make an IAM call that creates something, and retry while its prerequisites are not visible yet.

        If it already exists, the reply to an earlier attempt was lost, so that counts as success.
        """
        with contextlib.suppress(ExistsError):
            self._cloud.retry(lambda: self._call(action, name, work), errors.is_missing, self._cloud.patience)

    def _call(self, action: str, name: str, work: Callable[[Any], Any]) -> Any:
        try:
            return self._cloud.call(Action.on(action, name), lambda _: work(self._cloud.get_client("iam")))
        except CredentialsError as error:
            if errors.get_error_code(error) == _NO_MFA:
                error.hint = _MFA_HINT
            raise


def is_denied(error: CloudProviderError) -> bool:
    """Return whether valid credentials lack a permission."""
    code = errors.get_error_code(error)
    return isinstance(error, CredentialsError) and code.startswith(_DENIALS)


def explain_denial(error: CloudProviderError) -> str:
    """Return the hint of a denial that no policy can lift, or an empty string."""
    return error.hint if errors.get_error_code(error) == _NO_MFA else ""
