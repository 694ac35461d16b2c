"""``elasticluster gc --images``: list the images of all owners and delete the unneeded ones."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from elasticluster.cli.command import Command, say
from elasticluster.cli.data import print_json
from elasticluster.exceptions import CloudProviderError, ElastiClusterError
from elasticluster.naming import printable

if TYPE_CHECKING:
    from elasticluster.orphans import FoundImage


def collect_images(command: Command) -> int:
    """Run ``gc --images`` and return its exit code."""
    from elasticluster import orphans

    params = command.params
    images, unreachable = orphans.find_images(command.creator, params.cloud)
    selected = [found for found in images if _is_selected(found, params.owner)]
    show = say if params.json else print
    if not params.json or (selected and not params.dry_run):
        lines = [_format_image(command, found, selected=found in selected) for found in images]
        show("\n".join(lines) or "No baked images found.")
    for cloud, error in unreachable.items():
        say(f"WARNING: Cannot list the images of cloud '{cloud}': {error}")
    errors: dict[str, str] = {}
    if selected and not params.dry_run:
        command.confirm(f"Delete {', '.join(printable(found.image.id) for found in selected)}?")
        for found in selected:
            image_id = found.image.id
            try:
                orphans.delete_image(command.creator, found)
            except ElastiClusterError as failure:
                errors[image_id] = str(failure)
                say(f"WARNING: {failure}")
            else:
                errors[image_id] = ""
                show(f"Deleted {printable(image_id)}.")
    if params.json:
        print_json([_to_json(found, errors.get(found.image.id)) for found in images])
    return CloudProviderError.exit_code if unreachable or any(errors.values()) else 0


def _get_owner(found: FoundImage) -> str:
    return printable(found.image.tags.owner) or "unknown"


def _is_selected(found: FoundImage, owner: str | None) -> bool:
    from elasticluster.images import is_unused_cache

    if owner is not None:
        return _get_owner(found) == owner
    return found.ours and (not found.managed or is_unused_cache(found.provider, found.image))


def _format_image(command: Command, found: FoundImage, *, selected: bool) -> str:
    from elasticluster.images import is_cached

    image = found.image
    lines = [
        printable(image.id) + (" (cached)" if is_cached(image) else "" if image.key else " (incomplete)"),
        f"  cloud:          {found.cloud}",
        f"  owner:          {_get_owner(found)}{' (this storage)' if found.ours else ''}",
        f"  template:       {printable(image.tags.template)}",
        f"  created:        {printable(image.tags.created)}",
        f"  size:           {image.size / 1e6:.0f} MB",
    ]
    if not selected and found.ours and is_cached(image) and command.params.owner is None:
        lines.append("  kept:           a node uses it")
    elif not selected:
        hint = command.line("gc", "--images", "--owner", _get_owner(found))
        lines.append(f"  kept:           to delete all images of this owner: {hint}")
    return "\n".join([*lines, ""])


def _to_json(found: FoundImage, error: str | None) -> dict[str, Any]:
    """Return an image as JSON data; `error` is None if no deletion was attempted."""
    from elasticluster.images import is_cached

    image = found.image
    return {
        "id": image.id,
        "cloud": found.cloud,
        "owner": image.tags.owner,
        "ours": found.ours,
        "template": image.tags.template,
        "created": image.tags.created,
        "size": image.size,
        "complete": bool(image.key),
        "cached": is_cached(image),
        "removed": error == "",
        "error": error or None,
    }
