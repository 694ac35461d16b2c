"""Prepare a notebook server that runs as a Slurm job, and tell the hub where it listens."""

from __future__ import annotations

import os
import socket
import subprocess
import time

SEALED_TOKEN = "ELASTICLUSTER_SEALED_TOKEN"  # noqa: S105 - see elasticluster_hub/jobs.py
TOKEN_VARIABLES = ("JUPYTERHUB_API_TOKEN", "JPY_API_TOKEN")
RETRY_SECONDS = 5


def is_job() -> bool:
    return SEALED_TOKEN in os.environ


def prepare_job() -> socket.socket:
    """Decrypt the token and choose a port. Return the socket that keeps other servers from choosing it."""
    command, sealed = ["unmunge", "--metadata=/dev/null"], os.environ.pop(SEALED_TOKEN)
    token = subprocess.run(command, input=sealed, stdout=subprocess.PIPE, text=True, check=True).stdout
    os.environ.update(dict.fromkeys(TOKEN_VARIABLES, token))
    reservation = socket.socket()
    reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    reservation.bind(("", 0))
    port, prefix = reservation.getsockname()[1], os.environ["JUPYTERHUB_SERVICE_PREFIX"]
    os.environ["JUPYTERHUB_SERVICE_URL"] = f"http://0.0.0.0:{port}{prefix}"
    return reservation


def announce_port(reservation: socket.socket) -> None:
    """Put the port in the job's comment, which only its owner can change. Call this once the server listens.

    If the hub derived the port from the UID, a classmate could listen there first, and receive the requests.
    """
    with reservation:
        port = reservation.getsockname()[1]
    command = ["scontrol", "update", f"JobId={os.environ['SLURM_JOB_ID']}", f"Comment=port={port}"]
    while subprocess.run(command, check=False).returncode:  # the hub cancels the job in the end
        time.sleep(RETRY_SECONDS)
