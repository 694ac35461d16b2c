"""Baked and cached Docker images."""

from __future__ import annotations

import os
import sys
from collections.abc import Mapping
from typing import Any

from elasticluster._util.parsing import parse_float, quote
from elasticluster.engine.images.keys import is_cache_key
from elasticluster.exceptions import ConfigurationError, ImageError
from elasticluster.model import ImageRequest, PreparedImage, Tags
from elasticluster.naming import is_builder, object_name
from elasticluster.providers.common.baked_images import BakedImages
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.tags import EMPTY, PREFIX, to_strings, to_tags
from elasticluster.providers.docker.client import Engine, call_ignoring_not_found
from elasticluster.providers.docker.images import digest

REPOSITORY = "elasticluster/prepared"
CACHE_REPOSITORY = "elasticluster/cache"

_CACHE_VARIABLE = "ELASTICLUSTER_IMAGE_CACHE_GB"
_DEFAULT_CACHE_GB = "10"
_PREFIX = f"{PREFIX}prepared."  # a separate namespace, because containers inherit image labels
_KEY = f"{_PREFIX}key"
_DANGLING = "<none>:<none>"  # how older engines list an untagged image
_COMMIT_TIMEOUT = 20 * 60  # seconds; a commit copies the whole writable layer, possibly on a slow disk
_STOP_TIMEOUT = 30  # seconds to shut down before the container is killed


class DockerImages(BakedImages):
    _cloud: Engine

    def capture(self, request: ImageRequest) -> None:
        action = Action(
            "create image from container", f"create an image from container '{request.instance_id}'"
        )
        with Engine(self._cloud.host, _COMMIT_TIMEOUT).use(action, ImageError) as api:
            api.stop(request.instance_id, timeout=_STOP_TIMEOUT)
            api.commit(
                request.instance_id,
                repository=_get_repository(request.key),
                tag=_build_tag(request.tags, request.key),
                conf={"Labels": _build_labels(request)},
            )

    def list_all(self) -> list[PreparedImage]:
        with self._cloud.use("list baked images") as api:
            found = api.images(filters={"label": _KEY})
        labels = {summary["Id"]: summary["Labels"] for summary in found}
        return [
            _to_image(summary) for summary in found if _is_baked(summary, labels.get(summary.get("ParentId")))
        ]

    def describe(self, image: str) -> PreparedImage | None:
        from docker.errors import NotFound

        for baked in self.list_all():
            if baked.id == image:
                return baked
        with self._cloud.use(Action.on("read image", image), ImageError) as api:
            try:
                api.inspect_image(image)  # type: ignore[no-untyped-call]
            except NotFound:
                return None
        return PreparedImage(id=image, key="", tags=to_tags({}))

    def list_users(self, image: str) -> list[str]:
        with self._cloud.use("list containers") as api:
            containers = api.containers(all=True, filters={"ancestor": image})
        return [item["Names"][0].lstrip("/") for item in containers]

    def _delete(self, image: str) -> None:
        with self._cloud.use(Action.on("remove image", image), ImageError) as api:
            call_ignoring_not_found(api.remove_image, image)


def parse_cache_limit(gigabytes: float | None) -> int:
    """Return the cache's size limit in bytes. The environment applies if the cloud section sets no limit.

    Raises:
        ConfigurationError: the environment variable is invalid.
    """
    if gigabytes is None:
        text = os.environ.get(_CACHE_VARIABLE) or _DEFAULT_CACHE_GB
        try:
            gigabytes = parse_float(text)
        except ValueError:
            gigabytes = -1
        if gigabytes < 0:
            raise ConfigurationError(
                f"{_CACHE_VARIABLE}: expected a number of gigabytes, not {quote(text)}.",
                hint="Set it to 0 to turn the image cache off.",
            )
    return int(min(float(gigabytes) * 1e9, sys.maxsize))


def _get_repository(key: str) -> str:
    return CACHE_REPOSITORY if is_cache_key(key) else REPOSITORY


def _build_tag(tags: Tags, key: str) -> str:
    """Return an image tag derived from the content key, owner, template and node kind."""
    owner = tags.uuid if is_builder(tags.node) else tags.owner  # a worker image belongs to one cluster
    return object_name(tags.template, digest(owner, key), tags.kind)


def _build_labels(request: ImageRequest) -> dict[str, str]:
    """Return a baked image's labels, blanking the cluster labels it would inherit from the container."""
    labels = {_PREFIX + name.removeprefix(PREFIX): value for name, value in to_strings(request.tags).items()}
    return {**EMPTY, **labels, _KEY: request.key}


def _to_image(summary: Mapping[str, Any]) -> PreparedImage:
    labels = {
        PREFIX + name.removeprefix(_PREFIX): value
        for name, value in summary["Labels"].items()
        if name.startswith(_PREFIX)
    }
    tags, key = to_tags(labels), summary["Labels"][_KEY]
    # Podman prefixes a registry. Any other name was added by the user.
    names = [
        name
        for name in summary.get("RepoTags") or ()
        if name.endswith(f"{_get_repository(key)}:{_build_tag(tags, key)}")
    ]
    return PreparedImage(
        id=names[0] if names else summary["Id"], key=key, tags=tags, size=int(summary["Size"])
    )


def _is_baked(summary: Mapping[str, Any], parent_labels: Mapping[str, str] | None) -> bool:
    """Return whether `bake` created an image.

    Labels alone are not conclusive, because images derived with ``docker commit`` or ``FROM`` inherit them.
    """
    labels = summary["Labels"] or {}
    if _KEY not in labels or to_tags(labels).uuid:  # a commit of a node carries the UUID of its cluster
        return False
    if set(summary.get("RepoTags") or ()) - {_DANGLING}:
        return bool(_to_image(summary).id != summary["Id"])
    return bool((parent_labels or {}).get(_KEY) != labels[_KEY])
