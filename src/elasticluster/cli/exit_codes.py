"""Exit codes and their descriptions."""

from __future__ import annotations

from collections.abc import Mapping

EXIT_CODES: Mapping[int, str] = {
    0: "success",
    1: "general error",
    2: "invalid command line",
    3: "the cluster is ready, but some nodes failed or a change was not applied",
    4: "nodes are unusable, or setup failed",
    5: "`--require-check` was given, but a group has no readiness check",
    65: "a stored cluster is unreadable or was written by a newer version",
    66: "no such cluster, node or template",
    69: "the cloud or container engine reported an error",
    70: "internal error; rerun with `-vvv` for a traceback",
    73: "a different cluster with that name already exists",
    75: "confirmation was not given, or another command has locked the cluster",
    77: "credentials are missing or invalid, or lack permissions",
    78: "invalid configuration",
    129: "terminated by SIGHUP",
    130: "interrupted by Ctrl-C",
    143: "terminated by SIGTERM",
}
"""`ssh` and `sftp` return the remote command's exit code, or 255 if OpenSSH cannot connect."""
