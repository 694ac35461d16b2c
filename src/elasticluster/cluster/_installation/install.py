"""Install, upgrade and remove the autoscaler on the frontend.

Every step can be repeated, and the record names the frontend before anything is put there. The next `start`
or `setup` therefore completes whatever a killed command began.
"""

from __future__ import annotations

from dataclasses import asdict, replace
from pathlib import Path
from typing import Any

from elasticluster._node.autoscaler.installer import IDENTITY, INPUTS
from elasticluster._util.hints import CommandLine
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._frontend import requests
from elasticluster.cluster._frontend.bundle import Bundle, bundle_software
from elasticluster.cluster._frontend.maintenance import find_proxy
from elasticluster.cluster._installation import handover
from elasticluster.cluster._installation.settings import ServiceSettings, digest_setup
from elasticluster.config.inputs import Inputs, check_inputs, find_inputs, find_problems, reject
from elasticluster.engine.events import Notice, Warned
from elasticluster.engine.images.selection import describe_image
from elasticluster.engine.managed import identity
from elasticluster.engine.managed.keys import PUBLIC_KEY_RE, authorize_key
from elasticluster.engine.managed.placement import find_frontend
from elasticluster.engine.ports import AutoscalerAccess
from elasticluster.engine.ssh_targets import build_ssh_target
from elasticluster.exceptions import ClusterError, ReadinessError
from elasticluster.model import Json, Login, ManagedAutoscaler
from elasticluster.naming import format_names
from elasticluster.state.codec import encode

_PUBLIC_KEY = "user_key.pub"
_ACTIONS = {
    "prepare": "prepare for",
    "upload": "upload the files for",
    "store_identity": "send the identity to",
    "activate": "switch to the new version of",
}


class Installation:
    """The autoscaler on a cluster's frontend. The caller holds the cluster's lock."""

    def __init__(self, handle: Handle) -> None:
        self._handle = handle
        self._node = find_frontend(handle.record, handle.context().setup)

    def install(self) -> None:
        """Install or upgrade the service, check that it works, give it the record, and start it."""
        handle = self._handle
        software, inputs = bundle_software(handle.record.cloud.type), self._find_inputs()
        files = {f"files{path}": path for path in inputs.files}
        copies = Bundle({**files, _PUBLIC_KEY: Path(handle.store.key_pair(handle.record).public_path)})
        self._save(node=self._node.name)
        # The metadata rule comes first, so that the identity is never open to all users.
        found = self._call("prepare", software=software.digest, inputs=copies.digest)
        self._authorize(found["public_key"])
        access = self._send_identity()  # early, because a cloud takes time to apply it
        if not found["has_software"]:
            handle.listener(Notice(f"Installing the autoscaler on {self._node.name} …"))
            proxy = find_proxy(handle.record, self._node)
            self._call("install", software, software=software.digest, proxy=proxy)
        if not found["has_inputs"]:
            if inputs.named:
                handle.listener(Notice(f"Copying files for the autoscaler: {format_names(inputs.named)}"))
            self._call("upload", copies, inputs=copies.digest)
        settings = self._build_settings(access, inputs, INPUTS / copies.digest)
        self._verify(software.digest, settings)
        self._call("activate", software=software.digest, settings=asdict(settings))
        self._save(version=software.digest)
        handover.hand_over(handle, self._node)
        self._restart(copies.digest)
        handle.listener(Notice(f"The autoscaler runs on {self._node.name}; this computer can go offline."))

    def renew(self) -> None:
        """Give the service a renewed identity, without upgrading it."""
        self._send_identity()
        self._restart()

    def remove(self) -> bool:
        """Undo :meth:`install`. Return False if the frontend keeps the identity and its protection."""
        handle = self._handle
        self._call("stop")
        handover.take_back(handle)
        handle.adopt(identity.release(handle.record, handle.context()))
        released = self._autoscaler.identity is None
        if self._autoscaler.public_key:
            authorize_key(handle.record, handle.context(), "")  # its private half is deleted in any case
        self._call("uninstall", unblock=released)
        if self._autoscaler.public_key:
            handle.listener(Notice(f"Removed the autoscaler from {self._node.name}."))
        self._save(public_key="", version="")
        return released

    @property
    def _autoscaler(self) -> ManagedAutoscaler:
        return self._handle.record.autoscaler or ManagedAutoscaler()

    def _save(self, **changes: Any) -> None:
        self._handle.save(replace(self._handle.record, autoscaler=replace(self._autoscaler, **changes)))

    def _find_inputs(self) -> Inputs:
        handle = self._handle
        reject(find_problems(handle.record))
        inputs = find_inputs(handle.record.setup)
        check_inputs(inputs, handle.cloud_access, handle.store.key_pair(handle.record).private_path)
        return inputs

    def _authorize(self, key: str) -> None:
        if not PUBLIC_KEY_RE.fullmatch(key):
            raise self._build_error("generate a key for", "the reply is not an Ed25519 public key")
        self._save(public_key=key)
        handle = self._handle
        errors = authorize_key(handle.record, handle.context(), key)
        if self._node.name in errors:
            raise self._build_error("authorize the key of", errors[self._node.name])
        for name, error in errors.items():
            retry = CommandLine("setup", handle.name)
            handle.listener(Warned(f"The autoscaler cannot log in to {name} ({error}). To retry: {retry}"))

    def _send_identity(self) -> AutoscalerAccess:
        handle = self._handle
        record, access = identity.ensure(handle.record, handle.context())
        if access.files:
            self._call("store_identity", files={**access.files})
        handle.adopt(record)
        self._save()
        return access

    def _restart(self, inputs: str = "") -> None:
        self._call("start", inputs=inputs)
        self._handle.context().provider.retire_secrets(self._handle.record)

    def _build_settings(self, access: AutoscalerAccess, inputs: Inputs, copies: Path) -> ServiceSettings:
        record, context = self._handle.record, self._handle.context()
        images = {kind: describe_image(context.setup, item.spec) for kind, item in record.elastic.items()}
        return ServiceSettings(
            cloud_type=access.cloud.type,
            cloud_args={name: _expand(value) for name, value in access.cloud.args.items()},
            cloud_section=access.cloud.section,
            environment={name: _expand(value) for name, value in access.environment.items()},
            key_name=context.store.key_pair(record).name,
            public_key_path=f"{copies}/{_PUBLIC_KEY}",
            paths={text: f"{copies}/files{path}" for text, path in inputs.named.items()},
            setup_digest=digest_setup(record.setup),
            image_keys={kind: image.software for kind, image in images.items()},
            packages={kind: sorted(image.packages) for kind, image in images.items()},
        )

    def _verify(self, software: str, settings: ServiceSettings) -> None:
        record = self._handle.record
        login = Login(probe_timeout=record.login.probe_timeout)
        record = replace(record, cloud=settings.cloud, login=login, runs=())
        trial = {"record": encode(record), "settings": asdict(settings)}
        reply = self._call("verify", software=software, trial=trial)
        if reply.get("error"):
            error = self._build_error("complete a trial run of", reply["error"])
            if reply.get("denied"):
                grants = self._handle.cloud_provider.describe_grants(self._handle.record)
                error.hint = f"{grants}\n{error.hint}".lstrip()
            raise error

    def _call(self, verb: str, bundle: Bundle | None = None, /, **args: Json) -> dict[str, Json]:
        handle = self._handle
        target = build_ssh_target(handle.record, self._node, handle.store.key_pair(handle.record))
        try:
            return requests.send(target, verb, args, bundle)
        except ReadinessError as error:
            raise self._build_error(_ACTIONS.get(verb, verb), error.message) from error

    def _build_error(self, action: str, reason: str) -> ClusterError:
        hint = f"The cluster is running. To try again: {CommandLine('setup', self._handle.name)}"
        if self._autoscaler.enabled and not self._handle.record.stored_on:
            hint += "\nUntil that succeeds, or you return to `autoscaler=manual`, the cluster does not scale."
        return ClusterError(f"Could not {action} the autoscaler on {self._node.name}: {reason}", hint=hint)


def _expand(value: Json) -> Json:
    return value.replace("{directory}", str(IDENTITY)) if isinstance(value, str) else value
