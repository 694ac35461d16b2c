"""Start a notebook server that depends neither on its user's packages nor on free disk space.

Run it with ``python -I``, which ignores the packages in ``~/.local``. The hub sets these variables:

- ``ELASTICLUSTER_PYTHON``: the Python for the default kernel.
- ``ELASTICLUSTER_IDLE_SECONDS``: how long the server may be idle, or 0 for no limit.
"""

from __future__ import annotations

import contextlib
import os
import site
import sys
import tempfile
from pathlib import Path

from .idle import IdleTimer
from .job import announce_port, is_job, prepare_job

NEEDED_BYTES = 2**18  # for the files that Jupyter and IPython write on their own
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


def avoid_home(home: Path, scratch: Path) -> dict[str, str]:
    """Return the variables that make Jupyter write in `scratch`, and still read the user's settings."""
    names = ("JUPYTER_CONFIG_DIR", "JUPYTER_DATA_DIR", "IPYTHONDIR")
    for name in names:
        (scratch / name).mkdir(exist_ok=True)
    return {
        **{name: str(scratch / name) for name in names},
        **({} if has_space(Path("/tmp")) else {"TMPDIR": str(scratch)}),  # noqa: S108 - the default
        "JUPYTER_CONFIG_PATH": str(home / ".jupyter"),
        "JUPYTER_PATH": str(home / ".local/share/jupyter"),
    }


def prepare_environment(home: Path, python: Path) -> None:
    if has_space(home):
        with contextlib.suppress(OSError):  # a running kernel notices new packages only if this exists
            Path(site.getusersitepackages()).mkdir(parents=True, exist_ok=True)
    else:
        os.environ.update(avoid_home(home, Path(os.environ.get("RUNTIME_DIRECTORY") or tempfile.mkdtemp())))
    os.environ["PATH"] = f"{home}/.local/bin:{python.parent}:{os.environ['PATH']}"
    # Jupyter runs this for each kernel whose command is `python`, even if the user has reinstalled ipykernel.
    sys.executable = str(python)


def launch() -> None:
    reservation = prepare_job() if is_job() else None
    prepare_environment(Path.home(), Path(os.environ.pop("ELASTICLUSTER_PYTHON")))
    # Jupyter reads some of the variables when it is imported.
    from jupyterhub.singleuser.extension import JupyterHubSingleUser  # type: ignore[import-not-found]

    server = JupyterHubSingleUser.initialize_server([*OPTIONS, *sys.argv[1:]])
    if limit := int(os.environ.pop("ELASTICLUSTER_IDLE_SECONDS")):
        IdleTimer(server, limit).start()
    if reservation:
        server.io_loop.add_callback(announce_port, reservation)
    server.start()
