"""The credentials part of the instance metadata service (EC2 User Guide, "Retrieve security credentials").

It shares the API's port. The caller is the instance with the connection's source address or, for tests
without containers, the one whose ID starts the path.
"""

from __future__ import annotations

import json
import re
import secrets
from dataclasses import dataclass
from datetime import timedelta

from tests.clouds.ec2.cloud import Cloud
from tests.clouds.ec2.messages import Answer, Environ

PATH_RE = re.compile(r"(?:/(i-[0-9a-f]+))?/latest/(.*)")

_CREDENTIALS = "meta-data/iam/security-credentials/"
_TEXT = (("Content-Type", "text/plain"),)


@dataclass(frozen=True)
class Session:
    """Temporary credentials for a role."""

    role: str
    instance: str
    secret: str
    token: str


class Metadata:
    """Issues role credentials, to IMDSv2 requests only.

    Attributes:
        sessions: the issued credentials by access key ID.
    """

    def __init__(self, cloud: Cloud, region: str) -> None:
        self.sessions: dict[str, Session] = cloud.sessions
        self._cloud = cloud
        self._region = region

    def answer(self, environ: Environ, named: str | None, path: str) -> Answer:
        instance = next(
            (
                instance
                for instance in self._cloud.instances(self._region)
                if (instance.id == named if named else instance.private_ip == environ["REMOTE_ADDR"])
            ),
            None,
        )
        if not instance:
            return Answer("403 Forbidden", b"", _TEXT)
        if (environ["REQUEST_METHOD"], path) == ("PUT", "api/token"):
            return Answer("200 OK", f"token-{instance.id}".encode(), _TEXT)
        if environ.get("HTTP_X_AWS_EC2_METADATA_TOKEN") != f"token-{instance.id}":
            return Answer("401 Unauthorized", b"", _TEXT)
        association = self._cloud.backend(self._region).iam_instance_profile_associations.get(instance.id)
        for role in association.iam_instance_profile.roles if association else ():
            if path == _CREDENTIALS:
                return Answer("200 OK", role.name.encode(), _TEXT)
            if path == _CREDENTIALS + role.name:
                return Answer("200 OK", self._issue(role.name, instance.id), _TEXT)
        return Answer("404 Not Found", b"", _TEXT)

    def _issue(self, role: str, instance: str) -> bytes:
        key = f"ASIA{secrets.token_hex(8).upper()}"
        session = self.sessions[key] = Session(role, instance, secrets.token_hex(20), secrets.token_hex(20))
        document = {
            "Code": "Success",
            "Type": "AWS-HMAC",
            "AccessKeyId": key,
            "SecretAccessKey": session.secret,
            "Token": session.token,
            "Expiration": f"{self._cloud.date() + timedelta(hours=6):%Y-%m-%dT%H:%M:%SZ}",
        }
        return json.dumps(document).encode()
