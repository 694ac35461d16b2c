# ruff: noqa: INP001 - runs on nodes
"""Report whether JupyterHub responds, also over HTTPS."""

import time

from elasticluster.playbooks.nodelib import report, run
from elasticluster.playbooks.software.roles.jupyterhub.files.https import describe_https
from elasticluster.playbooks.software.roles.jupyterhub.files.oidc import (
    describe_failures,
    find_provider_error,
)
from elasticluster.playbooks.software.roles.jupyterhub.files.update_state import describe_updates

if __name__ == "__main__":
    error = run("curl", "-q", "-sSf", "--noproxy", "*", "http://127.0.0.1:8000/hub/health", timeout=5).error
    problems, notes = [f"JupyterHub is not responding: {error}"] if error else [], []
    if (https := describe_https()) and not https["fingerprint"]:
        problems.append(f"JupyterHub is not responding over HTTPS on port {https['port']}")
    elif https and https["pending"]:
        notes.append(f"{https['domain']} has no certificate yet; `setup` retries, and reports why")
    if error := find_provider_error():  # not a fault of the cluster
        notes.append(error)
    report(problems=problems, notes=notes + describe_failures() + describe_updates(time.time()))
