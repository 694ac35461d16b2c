"""The WSGI layer in front of moto: credentials, throttling, faults, and the rules that moto lacks."""

from __future__ import annotations

import secrets
import socket
import threading
import time
from collections.abc import Callable, Iterable
from typing import Any

from botocore.auth import SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials
from tests.clouds.ec2 import openstack
from tests.clouds.ec2.authorization import authorize, list_role_policies
from tests.clouds.ec2.cloud import ACCOUNT, Cloud
from tests.clouds.ec2.faults import ConnectionDropped, Faults, Throttle
from tests.clouds.ec2.messages import Answer, Application, Call, Environ, Refusal
from tests.clouds.ec2.metadata import PATH_RE, Metadata
from tests.clouds.ec2.rules import RULES, check_filters


class Layer:
    """The EC2 endpoint. Under ``/services/Cloud`` it imitates OpenStack's ec2-api.

    Attributes:
        go_down: callback that refuses connections for a number of seconds.

    Args:
        moto: the wrapped WSGI application.
        cloud: backend state and settings.
        keys: secret keys by access key ID.
        region: the region whose instances may ask for role credentials.
    """

    def __init__(self, moto: Application, cloud: Cloud, keys: dict[str, str], region: str) -> None:
        self.calls: list[str] = []
        self.faults = Faults()
        self.go_down: Callable[[float], None] = lambda _: None
        self._moto = moto
        self._cloud = cloud
        self._keys = keys
        self._without_mfa: set[str] = set()  # the access keys of such sessions
        self._metadata = Metadata(cloud, region)
        self._throttle: Throttle | None = None
        self._log = ""
        self._work = threading.Lock()  # moto is not thread-safe

    def set(self, **settings: Any) -> None:
        """Update the cloud's settings. `authorization_log` names a file for the authorization checks."""
        self._log = settings.pop("authorization_log", self._log)
        for name, value in settings.items():
            if not hasattr(self._cloud.settings, name):
                raise AttributeError(f"there is no setting '{name}'")
            setattr(self._cloud.settings, name, value)
        bucket = self._cloud.settings.token_bucket
        if "token_bucket" in settings:
            limits = bucket if isinstance(bucket, list) else ()
            self._throttle = Throttle(self._cloud.now, *limits) if bucket else None

    def reset(self) -> None:
        """Reset all state except the access keys."""
        with self._work:
            self._cloud.reset()
            self.calls.clear()
            self.faults.clear()
            self._throttle, self._log = None, ""

    def machines(self, region: str) -> list[dict[str, Any]]:
        """Call :meth:`Cloud.machines` under the backend lock."""
        with self._work:
            return self._cloud.machines(region)

    def __call__(self, environ: Environ, start: Callable[..., Any]) -> Iterable[bytes]:
        if match := PATH_RE.fullmatch(environ["PATH_INFO"]):
            with self._work:
                return self._metadata.answer(environ, *match.groups()).send(start)
        call = Call.read(environ)
        self.calls.append(call.action)
        time.sleep(self._cloud.settings.latency)
        try:
            answer = self._answer(call)
        except Refusal as refusal:
            answer = refusal.answer
        except ConnectionDropped as dropped:
            environ["werkzeug.socket"].shutdown(socket.SHUT_RDWR)
            raise ConnectionAbortedError from dropped
        return (openstack.numbered(answer) if openstack.speaks(call) else answer).send(start)

    def _answer(self, call: Call) -> Answer:
        if self._throttle:
            self._throttle.check(call)
        self._authenticate(call)
        fault = self.faults.take(call)
        if fault and fault.code:
            raise Refusal(fault.code, fault.message, fault.status)
        check_filters(call)
        if openstack.speaks(call):
            openstack.check(call)
        with self._work:
            self._cloud.tick(call.region)
            self._authorize(call)
            rule = self._start_session if call.action == "GetSessionToken" else RULES.get(call.action)
            done = rule(self._cloud, call, self._ask_moto) if rule else self._ask_moto(call)
        if fault and fault.then_down:
            self.go_down(fault.then_down)
        if fault and fault.drop_reply:
            raise ConnectionDropped
        return fault.spoil(done) if fault else done

    def _ask_moto(self, call: Call) -> Answer:
        return call.to(self._moto)

    def _start_session(self, _cloud: Cloud, call: Call, _done: object) -> Answer:
        """GetSessionToken: the credentials can call IAM only if MFA was used (STS API Reference)."""
        key = f"ASIA{secrets.token_hex(8).upper()}"
        self._keys[key] = secrets.token_hex(20)
        if "TokenCode" not in call.parameters:
            self._without_mfa.add(key)
        fields = {"AccessKeyId": key, "SecretAccessKey": self._keys[key], "SessionToken": key.lower()}
        inner = "".join(f"<{name}>{value}</{name}>" for name, value in fields.items())
        return Answer.of(
            call.action, f"<GetSessionTokenResult><Credentials>{inner}</Credentials></GetSessionTokenResult>"
        )

    def _authenticate(self, call: Call) -> None:
        """Verify the signature (General Reference, "Signature Version 4"; API Reference, "Error codes")."""
        secret = self._keys.get(call.access_key)
        session = self._metadata.sessions.get(call.access_key)
        if session and session.token == _header(call.environ, "x-amz-security-token"):
            secret = session.secret
        if secret is None or _signature(call, secret) not in call.environ.get("HTTP_AUTHORIZATION", ""):
            raise Refusal("AuthFailure", "AWS was not able to validate the provided access credentials", 401)
        if call.service == "iam" and call.access_key in self._without_mfa:
            raise Refusal(
                "InvalidClientTokenId", "The security token included in the request is invalid", 403
            )

    def _authorize(self, call: Call) -> None:
        if session := self._metadata.sessions.get(call.access_key):
            principal = f"arn:aws:sts::{ACCOUNT}:assumed-role/{session.role}/{session.instance}"
            authorize(self._cloud, call, principal, list_role_policies(self._cloud, session.role), self._log)
        elif policy := self._cloud.settings.user_policy:
            authorize(self._cloud, call, f"arn:aws:iam::{ACCOUNT}:user/tester", [policy], self._log)


def _signature(call: Call, secret: str) -> str:
    """Compute a call's expected signature."""
    given = call.environ["HTTP_AUTHORIZATION"]
    signed = given.partition("SignedHeaders=")[2].partition(",")[0].split(";")
    headers = {name: _header(call.environ, name) for name in signed}
    scope = given.partition("Credential=")[2].partition(",")[0].split("/")
    signer = SigV4Auth(Credentials(call.access_key, secret), scope[3], scope[2])
    host = call.environ["HTTP_HOST"]
    request = AWSRequest("POST", f"http://{host}{call.environ['PATH_INFO']}", headers, call.body)
    request.context["timestamp"] = headers["x-amz-date"]
    text = signer.string_to_sign(request, signer.canonical_request(request))
    return str(signer.signature(text, request))


def _header(environ: Environ, name: str) -> str:
    plain = name.upper().replace("-", "_")
    return str(environ.get(plain if plain in {"CONTENT_TYPE", "CONTENT_LENGTH"} else f"HTTP_{plain}", ""))
