"""Prepare a notebook server that runs as a Slurm job, and tell the hub where it listens."""

from __future__ import annotations

import os
import socket
import subprocess
import time

SEALED_TOKEN = "ELASTICLUSTER_SEALED_TOKEN"  # noqa: S105 - see elasticluster_hub/jobs.py
TOKEN_VARIABLES = ("JUPYTERHUB_API_TOKEN", "JPY_API_TOKEN")
RETRY_SECONDS = 5
QUERY_SECONDS = 30
# A job that is submitted from a notebook would inherit these, and its `srun` would read them as options.
STEP_OPTIONS = ("SLURM_MEM_PER_CPU", "SLURM_MEM_PER_NODE", "SLURM_TRES_PER_TASK", "SLURM_GPUS")


def is_job() -> bool:
    return SEALED_TOKEN in os.environ


def prepare_job() -> socket.socket:
    """Decrypt the token and choose a port. Return the socket that keeps other servers from choosing it."""
    command, sealed = ["unmunge", "--metadata=/dev/null"], os.environ.pop(SEALED_TOKEN)
    token = subprocess.run(command, input=sealed, stdout=subprocess.PIPE, text=True, check=True).stdout
    os.environ.update(dict.fromkeys(TOKEN_VARIABLES, token))
    for name in STEP_OPTIONS:
        os.environ.pop(name, None)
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
    port = reservation.getsockname()[1]
    reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 0)
    reservation.detach()  # holds the port until the process exits, which is what the hub notices
    command = ["scontrol", "update", f"JobId={os.environ['SLURM_JOB_ID']}", f"Comment=port={port}"]
    while subprocess.run(command, check=False).returncode:  # the hub cancels the job in the end
        time.sleep(RETRY_SECONDS)


def query_end_time() -> float | None:
    """Return when the job reaches its time limit, or None if Slurm does not answer."""
    command = ["squeue", "--noheader", f"--jobs={os.environ['SLURM_JOB_ID']}", "--format=%e"]
    environment = {**os.environ, "SLURM_TIME_FORMAT": "%s"}
    try:
        return float(subprocess.check_output(command, env=environment, timeout=QUERY_SECONDS))
    except (OSError, ValueError, subprocess.SubprocessError):
        return None
