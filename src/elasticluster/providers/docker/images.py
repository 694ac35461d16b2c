"""Builds node images from base images and caches them by content hash."""

from __future__ import annotations

import contextlib
import fcntl
import hashlib
import io
import os
import re
import shutil
import stat
import subprocess
import tempfile
import warnings
from collections.abc import Iterator, Mapping, Sequence
from importlib.resources import files
from pathlib import Path
from typing import TYPE_CHECKING, Any

from elasticluster._util.host import contains_mounts
from elasticluster._util.subprocesses import child
from elasticluster.engine.events import Listener, Notice, Warned, ignore
from elasticluster.exceptions import CloudProviderError, ImageError
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.tags import PREFIX
from elasticluster.providers.docker.client import Engine
from elasticluster.providers.docker.files import archive

if TYPE_CHECKING:
    from docker import APIClient

RELEASES: Mapping[str, str] = {"debian-13": "trixie", "debian-12": "bookworm"}
"""Debian codenames of the built-in images."""

NODE_REPOSITORY = "elasticluster/node"
BASE_REPOSITORY = "elasticluster/base"

_PACKAGES = (  # the same as in prepare-image.sh
    "systemd,systemd-sysv,dbus,openssh-server,sudo,python3,python3-apt,iproute2,"
    "ca-certificates,curl,git,less,make,nano,python3-pip,python3-venv,rsync,tmux"
)
_SCRIPTS = ("first-boot.sh", "prepare-image.sh")
_DOCKERFILE = """\
FROM {base}
USER root
COPY {scripts} /usr/lib/elasticluster/
RUN ["/bin/sh", "/usr/lib/elasticluster/prepare-image.sh"]
"""
_PROXIES = ("http_proxy", "https_proxy", "ftp_proxy", "no_proxy")
_LAST_LINES = 15
_TMP = "/var/tmp"  # noqa: S108 - /tmp is often a small tmpfs mounted with nodev
_PREFIX = "elasticluster-image-"
_BUILD_TIMEOUT = 20 * 60  # seconds; a build from a slow mirror takes a few minutes


def ensure(engine: Engine, image_id: str, tell: Listener = ignore) -> str:
    """Return the node image for a base image, building it if necessary."""
    tag = build_node_image_tag(engine, image_id)
    if not tag:
        _ensure_pulled(engine, image_id, tell)
        tag = build_node_image_tag(engine, image_id)
    if _inspect(engine, tag):
        return tag
    with _hold_build_lock(engine, tell):
        if not _inspect(engine, tag):
            source = _ensure_debian_base(engine, image_id, tell) if image_id in RELEASES else image_id
            _build(engine, source, tag, image_id, tell)
    return tag


def build_node_image_tag(engine: Engine, image_id: str) -> str:
    """Return the node image's tag, or an empty string if the base image has not been pulled."""
    if image_id in RELEASES:
        return _build_tag(image_id, _PACKAGES)
    base = _inspect(engine, image_id)
    return _build_tag(image_id, base["Id"]) if base else ""


@contextlib.contextmanager
def _hold_build_lock(engine: Engine, tell: Listener) -> Iterator[None]:
    """Hold an inter-process build lock, so that other processes wait and then reuse the image."""
    directory = os.open(_TMP, os.O_RDONLY)
    try:
        if not _try_lock(directory):
            tell(Notice("Waiting for another command that is building a node image."))
            if not engine.wait_until(lambda: _try_lock(directory), _BUILD_TIMEOUT, interval=0.5):
                raise ImageError(
                    f"Another command has been building a node image for {_BUILD_TIMEOUT // 60} minutes.",
                    hint=f"Find the process that holds the lock with `fuser {_TMP}`, stop it if it is "
                    "stuck, then retry.",
                )
        yield
    finally:
        os.close(directory)  # also releases the lock


def _try_lock(descriptor: int) -> bool:
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


def _remove_stale_builds(parent: Path) -> None:
    """Delete the directories of interrupted builds. The caller must hold the build lock."""
    for directory in parent.glob(f"{_PREFIX}*"):
        with contextlib.suppress(OSError):
            status = directory.lstat()
            if (
                status.st_uid == os.getuid()
                and stat.S_ISDIR(status.st_mode)
                and not contains_mounts(directory)  # which would make it unsafe to delete
            ):
                shutil.rmtree(directory, ignore_errors=True)


def _build_tag(image_id: str, *content: str) -> str:
    version = digest(*content, _DOCKERFILE, *map(_read_script, _SCRIPTS))
    label = re.sub(r"[^a-z0-9]+", "-", image_id.lower()).strip("-")
    return f"{NODE_REPOSITORY}:{label[:60]}-{version}"


def digest(*content: str) -> str:
    return hashlib.sha256("\0".join(content).encode()).hexdigest()[:12]


def _read_script(name: str) -> str:
    return files(__package__).joinpath(name).read_text(encoding="utf-8")


def _inspect(engine: Engine, reference: str) -> dict[str, Any]:
    """Return an image's details, or an empty dict if it does not exist."""
    from docker.errors import NotFound

    details: dict[str, Any] = {}
    with (
        engine.use(Action("get image", f"inspect the image '{reference}'"), ImageError) as api,
        contextlib.suppress(NotFound),
    ):
        details = api.inspect_image(reference)  # type: ignore[no-untyped-call]
    return details


def _ensure_pulled(engine: Engine, reference: str, tell: Listener) -> None:
    tell(Notice(f"Pulling image '{reference}'."))
    hint = (
        f"Set image_id to one of {', '.join(sorted(RELEASES))}, or to an image that `docker pull` can find."
    )
    try:
        with engine.use(Action("pull image", f"pull the image '{reference}'"), ImageError) as api:
            reason = _pull(api, reference, tell) or "unknown error"
    except CloudProviderError as exc:
        reason, hint = exc.message, exc.hint or hint
    if not _inspect(engine, reference):
        raise ImageError(
            f"Image '{reference}' was not found locally and could not be pulled: {reason}", hint=hint
        )


def _pull(api: APIClient, reference: str, tell: Listener) -> str:
    """Pull an image; return the engine's error message, or an empty string on success.

    If the configured credential helper fails, pull anonymously, which works for public images.
    """
    from docker.credentials.errors import StoreError
    from docker.errors import DockerException

    try:
        with warnings.catch_warnings(action="ignore", category=UserWarning):  # duplicates the error
            events = api.pull(reference, stream=True, decode=True)
    except DockerException as exc:
        if not isinstance(exc.__cause__, StoreError):
            raise
        problem = f"`credsStore` or `credHelpers` in Docker's configuration: {exc.__cause__}"
        tell(Warned(f"{problem}. Pulling '{reference}' anonymously."))
        events = api.pull(reference, stream=True, decode=True, auth_config={})
    errors = [str(event["error"]) for event in events if "error" in event]
    return errors[-1] if errors else ""


def _ensure_debian_base(engine: Engine, image_id: str, tell: Listener) -> str:
    """Return a Debian base image.

    A missing image is pulled, or bootstrapped if the pull fails.
    """
    release = RELEASES[image_id]
    local, public = f"{BASE_REPOSITORY}:{image_id}-{digest(_PACKAGES)}", f"debian:{release}"
    for reference in (local, public):
        if _inspect(engine, reference):
            return reference
    try:
        _ensure_pulled(engine, public, tell)
    except ImageError as exc:
        if not shutil.which("mmdebstrap"):
            raise ImageError(
                f"Cannot build the image '{image_id}': {exc.message}",
                hint="Give the engine access to its registry, or install mmdebstrap "
                "(Debian, Ubuntu: `sudo apt install mmdebstrap`) to build it without one.",
            ) from exc
        _bootstrap(engine, release, local, tell)
        return local
    return public


def _bootstrap(engine: Engine, release: str, reference: str, tell: Listener) -> None:
    tell(
        Notice(f"Bootstrapping Debian '{release}' from a mirror instead (first use only, about 30 seconds).")
    )
    _remove_stale_builds(Path(_TMP))
    with tempfile.TemporaryDirectory(prefix=_PREFIX, dir=_TMP) as directory:
        # mmdebstrap drops privileges for some steps.
        Path(directory).chmod(0o755)
        tarball = Path(directory, "base.tar")
        _run_mmdebstrap(release, tarball)
        with engine.use(Action.on("import image", reference), ImageError) as api:
            api.import_image_from_file(str(tarball), repository=reference)


def _run_mmdebstrap(release: str, target: Path) -> None:
    command = [
        "mmdebstrap",
        "--quiet",
        "--variant=minbase",
        "--dpkgopt=force-unsafe-io",
        f"--include={_PACKAGES}",
        # Deleting these from the node image would leave them in its lowest layer.
        '--customize-hook=rm -f "$1"/etc/ssh/ssh_host_*',
        release,
        str(target),
    ]
    env = {**os.environ, "TMPDIR": str(target.parent)}
    with child(
        command, env=env, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT
    ) as run:
        output, _ = run.communicate()
    if run.returncode:
        raise ImageError(
            f"Building Debian '{release}' failed: mmdebstrap exited with status {run.returncode}.\n"
            + _format_tail(output.decode(errors="replace").splitlines()),
            hint="Check that the Debian mirror is reachable. Behind a proxy, set http_proxy.",
        )


def _build(engine: Engine, base: str, tag: str, image_id: str, tell: Listener) -> None:
    tell(Notice(f"Building the node image for '{image_id}' (first use only)."))
    lines: list[str] = []
    error = ""
    proxies = {
        name: value for name in _PROXIES if (value := os.environ.get(name) or os.environ.get(name.upper()))
    }
    context = {name: (_read_script(name), 0o755) for name in _SCRIPTS}
    context["Dockerfile"] = (_DOCKERFILE.format(base=base, scripts=" ".join(_SCRIPTS)), 0o644)
    with engine.use(Action("build node image", f"build the node image for '{image_id}'"), ImageError) as api:
        events = api.build(
            fileobj=io.BytesIO(archive(context)),
            custom_context=True,
            tag=tag,
            rm=True,
            forcerm=True,
            decode=True,
            labels={f"{PREFIX}image": image_id},
            buildargs=proxies,
        )
        for event in events:
            lines += str(event.get("stream", "")).splitlines()
            error = event.get("error", error)
    lines = [line for line in lines if not line.startswith((" --->", "Removing intermediate"))]
    if error:
        raise ImageError(
            f"Building the node image for '{image_id}' failed: {error}\n{_format_tail(lines)}",
            hint="A base image needs systemd and an SSH server, or apt or dnf to install them.",
        )


def _format_tail(lines: Sequence[str]) -> str:
    return "\n".join(f"  {line}" for line in lines[-_LAST_LINES:] if line.strip())
