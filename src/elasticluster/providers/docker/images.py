"""Node images: a base system with what a node needs, built once and found again by content."""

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

from elasticluster.engine.children import child
from elasticluster.engine.events import Listener, Notice, Warned, ignore
from elasticluster.exceptions import CloudProviderError, ImageError
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.tags import PREFIX
from elasticluster.providers.docker.client import Engine
from elasticluster.providers.docker.files import archive

if TYPE_CHECKING:
    from docker import APIClient

RELEASES: Mapping[str, str] = {"debian-13": "trixie", "debian-12": "bookworm"}
"""Image names of our own, each with the code name of its Debian release."""

NODE_REPOSITORY = "elasticluster/node"
BASE_REPOSITORY = "elasticluster/base"

_PACKAGES = "systemd,systemd-sysv,dbus,openssh-server,sudo,python3,python3-apt,iproute2"
_SCRIPTS = ("first-boot.sh", "prepare-image.sh")
_DOCKERFILE = """\
FROM {base}
USER root
COPY {scripts} /usr/lib/elasticluster/
RUN ["/bin/sh", "/usr/lib/elasticluster/prepare-image.sh"]
"""
_PROXIES = ("http_proxy", "https_proxy", "ftp_proxy", "no_proxy")
_LAST_LINES = 15
_TMP = "/var/tmp"  # noqa: S108 - /tmp is often a small file system in memory, mounted without devices
_PREFIX = "elasticluster-image-"
_BUILD_TIMEOUT = 20 * 60  # seconds; a build from a slow mirror takes a few minutes


def ensure(engine: Engine, image_id: str, tell: Listener = ignore) -> str:
    """Return the node image of a base system, built first if it is not there."""
    tag = node_reference(engine, image_id)
    if not tag:
        _ensure_pulled(engine, image_id, tell)
        tag = node_reference(engine, image_id)
    if _inspect(engine, tag):
        return tag
    with _one_at_a_time(engine, tell):
        if not _inspect(engine, tag):
            source = _release_base(engine, image_id, tell) if image_id in RELEASES else image_id
            _build(engine, source, tag, image_id, tell)
    return tag


def node_reference(engine: Engine, image_id: str) -> str:
    """Return what the node image of a base system is called; empty if the base is not on this computer."""
    if image_id in RELEASES:
        return _tag(image_id, _PACKAGES)
    base = _inspect(engine, image_id)
    return _tag(image_id, base["Id"]) if base else ""


@contextlib.contextmanager
def _one_at_a_time(engine: Engine, tell: Listener) -> Iterator[None]:
    """Keep other processes from building at the same time: the second one finds what the first has built."""
    folder = os.open(_TMP, os.O_RDONLY)
    try:
        if not _locked(folder):
            tell(Notice("Waiting for another command that is building a node image."))
            if not engine.wait_until(lambda: _locked(folder), _BUILD_TIMEOUT, interval=0.5):
                raise ImageError(
                    f"Another command has been building a node image for {_BUILD_TIMEOUT // 60} minutes.",
                    hint=f"`fuser -v {_TMP}` names the processes that may hold the lock on that folder; end "
                    "the one that hangs, then try again.",
                )
        yield
    finally:
        os.close(folder)  # ends the lock, too


def _locked(descriptor: int) -> bool:
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


def _remove_remains(parent: Path) -> None:
    """Remove what builds that were killed have left; nobody else builds while we hold the lock."""
    for folder in parent.glob(f"{_PREFIX}*"):
        with contextlib.suppress(OSError):
            status = folder.lstat()
            if status.st_uid == os.getuid() and stat.S_ISDIR(status.st_mode) and not _mounted_in(folder):
                shutil.rmtree(folder, ignore_errors=True)


def _mounted_in(folder: Path) -> bool:
    """Return whether anything is mounted below a folder: what is in there would be somebody else's."""
    mounts = Path("/proc/self/mounts").read_text(encoding="utf-8", errors="replace").splitlines()
    return any(Path(line.split()[1]).is_relative_to(folder) for line in mounts)


def _tag(image_id: str, *content: str) -> str:
    version = digest(*content, _DOCKERFILE, *map(_script, _SCRIPTS))
    label = re.sub(r"[^a-z0-9]+", "-", image_id.lower()).strip("-")
    return f"{NODE_REPOSITORY}:{label[:60]}-{version}"


def digest(*content: str) -> str:
    return hashlib.sha256("\0".join(content).encode()).hexdigest()[:12]


def _script(name: str) -> str:
    return files(__package__).joinpath(name).read_text(encoding="utf-8")


def _inspect(engine: Engine, reference: str) -> dict[str, Any]:
    """Return what the engine says of an image; nothing if it is not there."""
    from docker.errors import NotFound

    found: dict[str, Any] = {}
    with (
        engine.use(Action("look at image", f"look at the image '{reference}'"), ImageError) as api,
        contextlib.suppress(NotFound),
    ):
        found = api.inspect_image(reference)  # type: ignore[no-untyped-call]
    return found


def _ensure_pulled(engine: Engine, reference: str, tell: Listener) -> None:
    tell(Notice(f"Fetching the image '{reference}'."))
    hint = f"image_id is one of {', '.join(sorted(RELEASES))}, or an image that `docker pull` can get."
    try:
        with engine.use(Action("fetch image", f"fetch the image '{reference}'"), ImageError) as api:
            reason = _pull(api, reference, tell) or "the engine does not say why"
    except CloudProviderError as exc:
        reason, hint = exc.message, exc.hint or hint
    if not _inspect(engine, reference):
        raise ImageError(
            f"There is no image '{reference}' on this machine, and it cannot be fetched: {reason}", hint=hint
        )


def _pull(api: APIClient, reference: str, tell: Listener) -> str:
    """Fetch an image; return the error that the engine met on the way, empty for none.

    Where Docker's configuration names a credential helper that gives no password, it is fetched without one:
    public images need none.
    """
    from docker.credentials.errors import StoreError
    from docker.errors import DockerException

    try:
        with warnings.catch_warnings(action="ignore", category=UserWarning):  # of the same as the error
            events = api.pull(reference, stream=True, decode=True)
    except DockerException as exc:
        if not isinstance(exc.__cause__, StoreError):
            raise
        told = f"`credsStore` or `credHelpers` in Docker's configuration: {exc.__cause__}"
        tell(Warned(f"{told}. Fetching '{reference}' without a login."))
        events = api.pull(reference, stream=True, decode=True, auth_config={})
    errors = [str(event["error"]) for event in events if "error" in event]
    return errors[-1] if errors else ""


def _release_base(engine: Engine, image_id: str, tell: Listener) -> str:
    """Return a base image of a Debian release: there already, else fetched, else made here."""
    release = RELEASES[image_id]
    made, public = f"{BASE_REPOSITORY}:{image_id}-{digest(_PACKAGES)}", f"debian:{release}"
    for reference in (made, public):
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
        _bootstrap(engine, release, made, tell)
        return made
    return public


def _bootstrap(engine: Engine, release: str, reference: str, tell: Listener) -> None:
    tell(Notice(f"Making Debian '{release}' from its mirror instead, once; about half a minute."))
    _remove_remains(Path(_TMP))
    with tempfile.TemporaryDirectory(prefix=_PREFIX, dir=_TMP) as folder:
        # mmdebstrap steps down to another user for parts of its work.
        Path(folder).chmod(0o755)
        made = Path(folder, "base.tar")
        _run_mmdebstrap(release, made)
        with engine.use(Action("import image", f"import the image '{reference}'"), ImageError) as api:
            api.import_image_from_file(str(made), repository=reference)


def _run_mmdebstrap(release: str, target: Path) -> None:
    command = [
        "mmdebstrap",
        "--quiet",
        "--variant=minbase",
        "--dpkgopt=force-unsafe-io",
        f"--include={_PACKAGES}",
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
            f"Building Debian '{release}' failed: mmdebstrap ended with status {run.returncode}.\n"
            + _last_lines(output.decode(errors="replace").splitlines()),
            hint="Look whether the Debian mirror can be reached (and, behind a proxy, http_proxy is set).",
        )


def _build(engine: Engine, base: str, tag: str, image_id: str, tell: Listener) -> None:
    tell(Notice(f"Building the node image of '{image_id}', once."))
    lines: list[str] = []
    error = ""
    proxies = {
        name: value for name in _PROXIES if (value := os.environ.get(name) or os.environ.get(name.upper()))
    }
    context = {name: (_script(name), 0o755) for name in _SCRIPTS}
    context["Dockerfile"] = (_DOCKERFILE.format(base=base, scripts=" ".join(_SCRIPTS)), 0o644)
    with engine.use(Action("build node image", f"build the node image of '{image_id}'"), ImageError) as api:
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
            f"Building the node image of '{image_id}' failed: {error}\n{_last_lines(lines)}",
            hint="A base image needs systemd and an SSH server, or apt or dnf to install them.",
        )


def _last_lines(lines: Sequence[str]) -> str:
    return "\n".join(f"  {line}" for line in lines[-_LAST_LINES:] if line.strip())
