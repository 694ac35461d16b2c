"""What the autoscaler on the frontend needs to know besides the cluster's record."""

from __future__ import annotations

import hashlib
import json
from dataclasses import dataclass, field

from elasticluster.model import ComponentRef, Json


@dataclass(frozen=True, slots=True, kw_only=True)
class ServiceSettings:
    """The contents of ``service.json``. Only the version that wrote the file reads it.

    Attributes:
        cloud_type: the provider that uses the autoscaler's identity, whose arguments are `cloud_args`.
        key_name: the name of the user's key pair, with which workers are launched.
        public_key_path: a copy of its public key.
        paths: the location of the copy of each local path in the setup provider's arguments.
        setup_digest: identifies the arguments for which the next two fields were computed.
        image_keys: the fingerprint of each elastic kind's baked image, which depends on the local paths.
        packages: likewise, each elastic kind's package identifiers.
    """

    cloud_type: str
    cloud_args: dict[str, Json]
    cloud_section: str
    environment: dict[str, str]
    key_name: str
    public_key_path: str
    paths: dict[str, str] = field(default_factory=dict)
    setup_digest: str = ""
    image_keys: dict[str, str] = field(default_factory=dict)
    packages: dict[str, list[str]] = field(default_factory=dict)

    @property
    def cloud(self) -> ComponentRef:
        return ComponentRef(type=self.cloud_type, args=self.cloud_args, section=self.cloud_section)


def digest_setup(setup: ComponentRef) -> str:
    return hashlib.sha256(json.dumps(setup.args, sort_keys=True).encode()).hexdigest()
