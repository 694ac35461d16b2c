# ruff: noqa: INP001 - runs on nodes
"""Upgrade JupyterHub, its proxy and Caddy with their dependencies. Standard input is a `Request`.

Each environment is upgraded in a copy, while the services keep running. An environment contains its own
path, so the installer sees the copy in place of the original, in a private mount namespace.
"""

from __future__ import annotations

import contextlib
import fcntl
import json
import os
import signal
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

from elasticluster.playbooks.nodelib import report
from elasticluster.playbooks.roles.common.files.conda_environment import run_step
from elasticluster.playbooks.software.roles.jupyterhub.files.list_versions import list_versions
from elasticluster.playbooks.software.roles.jupyterhub.files.majors import (
    constrain_conda,
    constrain_python,
    list_class_requirements,
)
from elasticluster.playbooks.software.roles.jupyterhub.files.seamless import HANDOVER, end_handover
from elasticluster.playbooks.software.roles.jupyterhub.files.switch import (
    CADDY,
    HUB,
    SNAPSHOT,
    UpgradeError,
    call,
    discard_copies,
    get_new,
    remove,
    switch,
)
from elasticluster.playbooks.software.roles.jupyterhub.files.update_state import record_success

UPDATE_ID = Path("/var/lib/jupyterhub/update-id")
LOCK = Path("/run/elasticluster-hub-upgrade.lock")
IMPORTS = "import jupyterhub.app, jupyterhub.singleuser, jupyterlab.labapp, systemdspawner"


class Request(NamedTuple):
    """The request that ``vars/main.yml`` builds.

    Attributes:
        always: whether to upgrade even if `update_id` is empty, or is that of the last upgrade.
        hub: the directory of the virtual environment.
        installer: the text of ``environment.sh``.
        packages: the users' packages, which are changed only if the hub's `requirements` need it.
        proxy, caddy: a conda environment's ``prefix``, and the version ranges (``pins``) to stay in.
        probe: a command that succeeds if the hub responds.
        keeps_majors: whether every package stays within its installed major version.
    """

    update_id: str
    always: bool
    hub: str
    installer: str
    index_url: str
    requirements: list[str]
    packages: list[str]
    proxy: dict[str, Any]
    caddy: dict[str, Any]
    conda_mirror: str
    proxy_url: str
    probe: str
    keeps_majors: bool = False


def run_in_copy(prefix: Path, action: str, *command: str, stdin: str = "") -> None:
    script = 'mount --bind "$1" "$2" && export PATH="$2/bin:$PATH" && shift 2 && exec "$@"'
    wrapper = ["unshare", "--mount", "sh", "-c", script, "sh", str(get_new(prefix)), str(prefix)]
    run_step(action, *wrapper, *command, stdin=stdin)


def copy(prefix: Path) -> None:
    """Hard links suffice, because the installers replace files instead of overwriting them."""
    call("cp", "--archive", "--link", str(prefix), str(get_new(prefix)))


def prepare_hub(request: Request, scratch: Path) -> None:
    prefix, constraints = Path(request.hub), scratch / "constraints.txt"

    def install(requirements: list[str], *options: str, upgraded: Path | None = None) -> None:
        if request.keeps_majors:
            constraints.write_text("\n".join(constrain_python(prefix, upgraded)))
            options = (*options, f"--constraint={constraints}")
        command = ["sh", "-c", request.installer, "sh", request.hub, sys.executable, request.proxy_url]
        stdin = "\n".join([request.index_url, *requirements])
        run_in_copy(prefix, "upgrade the Python packages", *command, *options, stdin=stdin)

    copy(prefix)
    install(["pip", *request.requirements], "--upgrade", "--upgrade-strategy=eager")
    packages = list_class_requirements(prefix, request.packages) if request.keeps_majors else request.packages
    if packages:  # restores the versions that they require
        install([*request.requirements, *packages], upgraded=get_new(prefix))
    if list_versions(get_new(prefix)) == list_versions(prefix):
        remove(get_new(prefix))
    else:
        run_in_copy(prefix, "load the new JupyterHub", f"{prefix}/bin/python", "-Ic", IMPORTS)


def list_conda_packages(prefix: Path) -> set[str]:
    return {path.name for path in prefix.glob("conda-meta/*.json")}


def prepare_conda(request: Request, environment: dict[str, Any], scratch: Path, *check: str) -> None:
    prefix, settings = Path(environment["prefix"]), scratch / "condarc.yml"
    if not prefix.exists():  # Caddy is optional
        return
    alias = {"channel_alias": request.conda_mirror.rstrip("/")} if request.conda_mirror else {}
    pins = constrain_conda(prefix) if request.keeps_majors else environment["pins"]
    settings.write_text(json.dumps({"channels": ["conda-forge"], "pinned_packages": pins, **alias}))
    options = ["--all", "--yes", f"--rc-file={settings}", f"--root-prefix={scratch}/root"]
    copy(prefix)
    run_in_copy(prefix, f"upgrade {check[0]}", "micromamba", "update", *options, f"--prefix={prefix}")
    if list_conda_packages(get_new(prefix)) == list_conda_packages(prefix):
        remove(get_new(prefix))
    else:
        run_in_copy(prefix, f"run the new {check[0]}", *check)


def prepare(request: Request) -> None:
    """Leave a tested copy of each environment that has upgrades."""
    if request.proxy_url:
        os.environ.update(http_proxy=request.proxy_url, https_proxy=request.proxy_url)
    if "SSL_CERT_FILE" in os.environ:
        os.environ["MAMBA_SSL_VERIFY"] = os.environ["SSL_CERT_FILE"]
    with tempfile.TemporaryDirectory(dir="/var/tmp") as directory:
        os.environ.update(TMPDIR=directory, XDG_CACHE_HOME=directory)
        scratch = Path(directory)
        prepare_hub(request, scratch)
        prepare_conda(request, request.proxy, scratch, "configurable-http-proxy", "--version")
        prepare_conda(request, request.caddy, scratch, "caddy", "version")


def is_due(request: Request) -> bool:
    last = UPDATE_ID.read_text() if UPDATE_ID.exists() else ""
    return request.always or request.update_id not in ("", last)


def map_services(request: Request) -> dict[Path, str]:
    """Return the service that uses each environment."""
    return {Path(request.hub): HUB, Path(request.proxy["prefix"]): HUB, Path(request.caddy["prefix"]): CADDY}


def upgrade(request: Request) -> dict[str, Any]:
    """Complete an unfinished switch, make an upgrade that is due, and return the task's result."""
    hub, users = Path(request.hub), map_services(request)
    is_changed, restarted = SNAPSHOT.exists(), []
    if not (is_changed or is_due(request)):
        return {"changed": False}
    try:
        if HANDOVER.exists():
            end_handover([hub, Path(request.proxy["prefix"])])
        elif is_changed:
            restarted += switch(users, hub, request.probe)
        if is_due(request):
            discard_copies(users)
            prepare(request)
            if any(get_new(prefix).exists() for prefix in users):
                is_changed = True
                restarted += switch(users, hub, request.probe)
    finally:
        if not SNAPSHOT.exists():
            with contextlib.suppress(OSError):  # the next upgrade tries again
                discard_copies(users)
    warning = "JupyterHub was upgraded and restarted, which stopped its notebook servers."
    return {"changed": is_changed, **({"elasticluster_warning": warning} if HUB in restarted else {})}


def describe_failure(error: BaseException) -> str:
    *log, cause = str(error).splitlines()  # run_step exits with a log, then a summary
    outcome = (
        "JupyterHub's upgrade is unfinished, and the hub may be down until you run `setup` again"
        if SNAPSHOT.exists()
        else "JupyterHub was not upgraded, and keeps its previous version"
    )
    return "\n".join([*log, f"{outcome}: {cause}"])


@contextlib.contextmanager
def lock() -> Iterator[None]:
    with os.fdopen(os.open(LOCK, os.O_WRONLY | os.O_CREAT, 0o600), "w") as file:
        fcntl.flock(file, fcntl.LOCK_EX)  # the run of an interrupted setup may still be going on
        yield


def main() -> None:
    request = Request(**json.load(sys.stdin))
    signal.signal(signal.SIGHUP, signal.SIG_IGN)  # a lost connection must not leave the hub stopped
    with lock():
        try:
            result = upgrade(request)
        except (UpgradeError, OSError, SystemExit) as error:
            sys.exit(describe_failure(error))
        if is_due(request):
            UPDATE_ID.parent.mkdir(mode=0o700, exist_ok=True)
            UPDATE_ID.write_text(request.update_id)
            record_success()
    report(**result)


if __name__ == "__main__":
    main()
