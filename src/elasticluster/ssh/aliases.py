"""Recognize aliases from ``~/.ssh/config``, to explain why a name that works with ``ssh`` fails here."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path

from elasticluster.naming import printable

_TIMEOUT = 5  # seconds


def explain_alias(host: str) -> str:
    """Return advice to append to an error if `host` is an alias, and otherwise an empty string."""
    try:
        command = ["ssh", "-G", "-F", str(Path.home() / ".ssh/config"), "--", host]
        result = subprocess.run(
            command, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=_TIMEOUT, check=True
        )
    except (OSError, RuntimeError, ValueError, subprocess.SubprocessError):
        return ""
    settings = dict(re.findall(r"^(\S+) (.*)$", result.stdout, re.MULTILINE))
    name, port = settings.get("hostname", host), settings.get("port", "22")
    steps = []
    if name.lower() != host.lower():
        steps.append(f"use its HostName, {name}" + ("" if port == "22" else f", with port {port}"))
    if settings.keys() & {"proxyjump", "proxycommand"}:
        steps.append("set ssh_proxy_command to reach it through its jump host")
    return printable(f"; ~/.ssh/config is not read, so {', and '.join(steps)}") if steps else ""
