"""Keep a notebook server's kernels and its token from the other users."""

from __future__ import annotations

import os
from pathlib import Path
from typing import Any

from .job import TOKEN_VARIABLES


def use_unix_sockets(server: Any, directory: Path) -> None:
    """Put the kernels' sockets in a private directory. On a TCP port, anyone could subscribe to their output.

    Jupyter's default, in the home directory, can be on NFS and too long for a socket's path.
    """
    server.kernel_manager.connection_dir = str(directory)
    server.kernel_manager.config.KernelManager.setdefault("transport", "ipc")  # /etc/jupyter may choose TCP


def hide_token(server: Any) -> None:
    """Keep the token from kernels and terminals, because ``sbatch`` passes their variables to Slurm."""
    extensions = (point.app for point in server.extension_manager.extension_points.values())
    for client in (server.identity_provider, *extensions):
        if hasattr(client, "hub_auth"):  # it would read the variable only when it needs it
            client.hub_auth.api_token = client.hub_auth.api_token
    for name in TOKEN_VARIABLES:
        os.environ.pop(name, None)
