# ruff: noqa: INP001 - runs on nodes
"""Report when any user last worked in JupyterHub. Runs as root, to read the servers' tokens and logs."""

from __future__ import annotations

import contextlib
import re
from pathlib import Path
from urllib.parse import urlsplit

from elasticluster._node.limits.notebooks import find_last_action, query_kernels, report_notebooks
from elasticluster.playbooks.nodelib import map_parallel

SERVER_RE = re.compile(rb"/(jupyterhub/start_server\.py|jupyterhub-singleuser)\0")  # the latter is from 2.1


def list_servers() -> dict[str, str]:
    """Return the token of each notebook server by its URL."""
    servers = {}
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError, KeyError):  # it has exited, or the hub has not started it
            if SERVER_RE.search((process / "cmdline").read_bytes()):
                entries = (process / "environ").read_text(errors="replace").split("\0")
                variables = dict(entry.split("=", 1) for entry in entries if "=" in entry)
                servers[variables["JUPYTERHUB_SERVICE_URL"]] = variables["JUPYTERHUB_API_TOKEN"]
    return servers


def query_server(url: str, token: str) -> float:
    try:
        parts = urlsplit(url)
        return query_kernels(parts.port, parts.path, token)
    except ValueError:  # users control their processes' variables
        return 0


if __name__ == "__main__":
    tokens = list_servers()
    kernels = map_parallel(lambda url: query_server(url, tokens[url]), tokens)
    report_notebooks([*kernels.values(), find_last_action("jupyterhub.service", "jupyter-*.service")])
