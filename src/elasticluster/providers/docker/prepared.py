"""Images that were made of nodes, with what such nodes need."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from elasticluster.exceptions import ImageError
from elasticluster.model import ImageRequest, PreparedImage, Tags
from elasticluster.naming import object_name
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.tags import EMPTY, PREFIX, to_strings, to_tags
from elasticluster.providers.docker.client import Engine, unless_missing
from elasticluster.providers.docker.images import digest

REPOSITORY = "elasticluster/prepared"

_PREFIX = f"{PREFIX}prepared."  # what an image is labelled with is on all containers made of it
_KEY = f"{_PREFIX}key"
_NAMELESS = "<none>:<none>"  # how older engines list an image whose name a newer one has taken
_COMMIT_TIMEOUT = 20 * 60  # seconds; the engine copies all that was written, maybe on a slow disk
_STOP_TIMEOUT = 30  # seconds that the services of a node have to end; then it is killed


def capture(engine: Engine, request: ImageRequest) -> None:
    """Stop a container and make an image of it; what is on volumes is not in it."""
    doing = Action("make image of container", f"make an image of the container '{request.instance_id}'")
    with Engine(engine.host, _COMMIT_TIMEOUT).use(doing, ImageError) as api:
        api.stop(request.instance_id, timeout=_STOP_TIMEOUT)
        api.commit(
            request.instance_id,
            repository=REPOSITORY,
            tag=_tag(request.tags, request.key),
            conf={"Labels": _labels(request)},
        )


def listed(engine: Engine) -> list[PreparedImage]:
    with engine.use("list prepared images") as api:
        found = api.images(filters={"label": _KEY})
    labels = {summary["Id"]: summary["Labels"] for summary in found}
    return [
        _to_image(summary) for summary in found if _is_baked(summary, labels.get(summary.get("ParentId")))
    ]


def describe(engine: Engine, image: str) -> PreparedImage | None:
    from docker.errors import NotFound

    for baked in listed(engine):
        if baked.id == image:
            return baked
    with engine.use(Action("read image", f"read the image '{image}'"), ImageError) as api:
        try:
            api.inspect_image(image)  # type: ignore[no-untyped-call]
        except NotFound:
            return None
    return PreparedImage(id=image, key="", tags=to_tags({}))


def list_users(_engine: Engine, _image: str) -> list[str]:
    """Return nothing: the engine itself refuses to delete an image that a container uses."""
    return []


def remove(engine: Engine, image: str) -> None:
    with engine.use(Action("remove image", f"remove the image '{image}'"), ImageError) as api:
        unless_missing(api.remove_image, image)


def _tag(tags: Tags, key: str) -> str:
    """Return the tag for an image: the same again for the same content, owner, template and kind."""
    return object_name(tags.template, digest(tags.owner, key), tags.kind)


def _labels(request: ImageRequest) -> dict[str, str]:
    """Return the labels of an image.

    The engine adds those of the container, by which it belongs to a cluster, but overwrites none.
    """
    ours = {_PREFIX + name.removeprefix(PREFIX): value for name, value in to_strings(request.tags).items()}
    return {**EMPTY, **ours, _KEY: request.key}


def _to_image(summary: Mapping[str, Any]) -> PreparedImage:
    """Return an image of the engine's list."""
    given = {
        PREFIX + name.removeprefix(_PREFIX): value
        for name, value in summary["Labels"].items()
        if name.startswith(_PREFIX)
    }
    tags, key = to_tags(given), summary["Labels"][_KEY]
    # Podman prefixes a registry. Any other name was added by the user.
    names = [
        name for name in summary.get("RepoTags") or () if name.endswith(f"{REPOSITORY}:{_tag(tags, key)}")
    ]
    return PreparedImage(
        id=names[0] if names else summary["Id"], key=key, tags=tags, size=int(summary["Size"])
    )


def _is_baked(summary: Mapping[str, Any], parent_labels: Mapping[str, str] | None) -> bool:
    """Return whether `bake` created an image: ``docker commit`` and ``FROM`` inherit its labels."""
    labels = summary["Labels"] or {}
    if _KEY not in labels or to_tags(labels).uuid:  # a commit of a node carries the UUID of its cluster
        return False
    if set(summary.get("RepoTags") or ()) - {_NAMELESS}:
        return bool(_to_image(summary).id != summary["Id"])
    return bool((parent_labels or {}).get(_KEY) != labels[_KEY])
