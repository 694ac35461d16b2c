"""The ``docker`` cloud provider, which runs nodes as local containers.

The provider class and the Docker SDK are imported lazily, so reading the configuration keys is cheap.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from elasticluster._keys.key import Key
from elasticluster.providers import create_lazy_getattr

if TYPE_CHECKING:
    from elasticluster.providers.docker.provider import DockerProvider

CLOUD_KEYS: tuple[Key, ...] = (
    Key(
        "docker_host",
        "str",
        default="",
        help="container engine address, in DOCKER_HOST format; defaults to the engine that `docker` uses",
        place=True,
    ),
    Key(
        "flavors",
        "list",
        default=(),
        help="custom flavors, such as small=1cpu-0.5ram, big=4cpu-16ram",
    ),
    Key(
        "image_cache_gb",
        "float",
        minimum=0,
        help="size limit of the automatic image cache, 10 by default; 0 turns the cache off",
    ),
)
"""Docker-specific keys for ``[cloud/NAME]``."""


def _validate_flavor(flavor: str, cloud: Mapping[str, Any]) -> str:
    from elasticluster.exceptions import ConfigurationError, FlavorError
    from elasticluster.providers.docker.flavors import custom_flavors, parse_flavor

    try:
        parse_flavor(flavor, custom_flavors(cloud.get("flavors", ())))
    except (ConfigurationError, FlavorError) as exc:
        return f"{exc.message} {exc.hint}".strip()
    return ""


def _explain_unused_group(values: Mapping[str, Any]) -> str:
    """Accept ``default``, which configurations for version 1.x name if they have no group."""
    return (
        "" if values["security_group"] == "default" else "containers have no security groups; remove this key"
    )


NODE_KEYS: tuple[Key, ...] = (
    Key(
        "flavor",
        "str",
        required=True,
        help="node size, such as `2cpu-4ram` (2 CPUs, 4 GiB of memory), or a name defined in `flavors`",
        check=_validate_flavor,
    ),
    Key("open_ports", "list", help="ports to publish on 127.0.0.1, or on an address as in 0.0.0.0:443"),
    Key("security_group", "str", default="", help="ignored", unused=_explain_unused_group),
)
"""Docker-specific keys for ``[cluster/NAME]`` and ``[cluster/NAME/KIND]``."""

__all__ = ["CLOUD_KEYS", "NODE_KEYS", "DockerProvider"]

__getattr__ = create_lazy_getattr(__name__, "provider", "DockerProvider")
