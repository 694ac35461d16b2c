"""Start a notebook server that depends neither on its user's packages nor on free disk space.

Run it with ``python -I``, which ignores the packages in ``~/.local``. The hub sets these variables:

- ``ELASTICLUSTER_PYTHON``: the Python for the default kernel.
- ``ELASTICLUSTER_IDLE_SECONDS``: how long the server may be idle, or 0 for no limit.
"""

from __future__ import annotations

import atexit
import contextlib
import os
import shutil
import site
import sys
import tempfile
from pathlib import Path
from typing import Any

from .idle import IdleTimer
from .job import announce_port, is_job, prepare_job
from .privacy import hide_token, use_unix_sockets

NEEDED_BYTES = 2**18  # for the files that Jupyter and IPython write on their own
TMP, SHARED_MEMORY = Path("/tmp"), Path("/dev/shm")  # noqa: S108 - only for files with random names
# JupyterHub turns the trash off, and without it Jupyter would delete only empty directories.
OPTIONS = ("--FileContentsManager.always_delete_dir=True",)


def has_space(directory: Path) -> bool:
    """Write a file, because nothing else reveals a quota on an NFS server."""
    try:
        with tempfile.TemporaryFile(dir=directory, buffering=0) as file:
            is_complete = file.write(os.urandom(NEEDED_BYTES)) == NEEDED_BYTES
            os.fsync(file.fileno())
    except OSError:
        return False
    return is_complete


def create_scratch() -> Path:
    """Return a private directory on this node that has a short path, and lasts as long as the server."""
    if provided := os.environ.get("RUNTIME_DIRECTORY"):  # by systemd
        return Path(provided)
    # A job's TMPDIR can have any length. systemd deletes a user's files in /dev/shm when they log out.
    scratch = tempfile.mkdtemp(prefix="jupyter-", dir=TMP if has_space(TMP) else SHARED_MEMORY)
    atexit.register(shutil.rmtree, scratch, ignore_errors=True)
    return Path(scratch)


def avoid_home(home: Path, scratch: Path) -> dict[str, str]:
    """Return the variables that make Jupyter write in `scratch`, and still read the user's settings."""
    names = ("JUPYTER_CONFIG_DIR", "JUPYTER_DATA_DIR", "IPYTHONDIR")
    for name in names:
        (scratch / name).mkdir(exist_ok=True)
    return {
        **{name: str(scratch / name) for name in names},
        **({} if has_space(TMP) else {"TMPDIR": str(scratch)}),
        "JUPYTER_CONFIG_PATH": str(home / ".jupyter"),
        "JUPYTER_PATH": str(home / ".local/share/jupyter"),
    }


def prepare_environment(home: Path, python: Path, scratch: Path) -> None:
    if has_space(home):
        with contextlib.suppress(OSError):  # a running kernel notices new packages only if this exists
            Path(site.getusersitepackages()).mkdir(parents=True, exist_ok=True)
    else:
        os.environ.update(avoid_home(home, scratch))
    os.environ["PATH"] = f"{home}/.local/bin:{python.parent}:{os.environ['PATH']}"
    # Jupyter runs this for each kernel whose command is `python`, even if the user has reinstalled ipykernel.
    sys.executable = str(python)


def create_server(*, in_job: bool) -> Any:
    from . import paths  # Jupyter reads some of the variables when it is imported

    paths.ignore_user_paths()
    from jupyterhub.singleuser.extension import JupyterHubSingleUser  # type: ignore[import-not-found]

    from . import notices, sessions

    options = [*OPTIONS, *paths.OPTIONS, *sessions.OPTIONS, *sys.argv[1:]]
    server = JupyterHubSingleUser.initialize_server(options, config_dir=paths.CONFIG_DIRECTORY)
    preferences = server.config_manager  # such as the announcements that the user has dismissed
    preferences.read_config_path.insert(0, preferences.write_config_dir)
    server.identity_provider.start()
    notices.add_notices(server, is_job=in_job)
    return server


def launch() -> None:
    reservation = prepare_job() if is_job() else None
    scratch = create_scratch()
    prepare_environment(Path.home(), Path(os.environ.pop("ELASTICLUSTER_PYTHON")), scratch)
    server = create_server(in_job=bool(reservation))
    use_unix_sockets(server, scratch)
    hide_token(server)
    if limit := int(os.environ.pop("ELASTICLUSTER_IDLE_SECONDS")):
        IdleTimer(server, limit).start()
    if reservation:
        server.io_loop.add_callback(announce_port, reservation)
    server.start()
