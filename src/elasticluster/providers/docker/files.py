"""Read files from containers and images, and build tar archives to copy into containers."""

from __future__ import annotations

import io
import shlex
import tarfile
from collections.abc import Mapping
from typing import TYPE_CHECKING, TypeAlias

from elasticluster.providers.common.connection import Action
from elasticluster.providers.docker.client import Engine

if TYPE_CHECKING:
    from docker import APIClient

Files: TypeAlias = dict[str, tuple[str, int]]
"""Each file's content and mode, by path. A trailing slash marks a directory."""


def os_release(engine: Engine, image: str) -> Mapping[str, str]:
    """Return an image's os-release(5) fields; empty if the image is not available locally."""
    from docker.errors import ImageNotFound

    with engine.use(Action("inspect image", f"inspect the image '{image}'")) as api:
        try:
            container = api.create_container(image, command=["true"])["Id"]
        except ImageNotFound:
            return {}
        try:
            paths = ("/etc/os-release", "/usr/lib/os-release")  # the first is often a link to the second
            text = next(filter(None, (read_file(api, container, path) for path in paths)), "")
        finally:
            api.remove_container(container, force=True, v=True)
    fields = (word.partition("=") for word in shlex.split(text, comments=True))
    return {name: value for name, equals, value in fields if equals}


def archive(files: Files) -> bytes:
    """Build a tar archive."""
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w") as tar:
        for path, (text, mode) in files.items():
            member = tarfile.TarInfo(path)
            member.size, member.mode = len(text.encode()), mode
            member.type = tarfile.DIRTYPE if path.endswith("/") else tarfile.REGTYPE
            tar.addfile(member, io.BytesIO(text.encode()))
    return buffer.getvalue()


def read_file(api: APIClient, instance_id: str, path: str) -> str:
    """Read a file from a container; return an empty string if it is missing or a symlink."""
    from docker.errors import APIError

    try:
        stream, _ = api.get_archive(instance_id, path)
        archive = b"".join(stream)
    except APIError:
        return ""
    with tarfile.open(fileobj=io.BytesIO(archive)) as tar:
        member = tar.next()
        file = tar.extractfile(member) if member and member.isfile() else None
        return file.read().decode(errors="replace") if file else ""
