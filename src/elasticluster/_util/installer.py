"""Build the command that adds an optional dependency to this installation, whichever tool created it.

No command installs ElastiCluster by name, because the published package is a different program.
"""

from __future__ import annotations

import json
import re
import shlex
import sys
import tomllib
from collections.abc import Sequence
from importlib import metadata, util
from pathlib import Path
from urllib.parse import unquote, urlsplit

_NAME = "elasticluster"


def suggest_extra(extra: str) -> str:
    """Return a hint on how to install an extra."""
    try:
        distribution = metadata.distribution(_NAME)
    except metadata.PackageNotFoundError:
        return f"Run this in your ElastiCluster checkout: pip install '.[{extra}]'"
    entries = (entry.partition(";") for entry in distribution.requires or ())
    requirements = [text.strip() for text, _, marker in entries if re.search(f"['\"]{extra}['\"]", marker)]
    if command := _build_tool_command(distribution, extra):
        return f"To install it: {shlex.join(command)}"
    return suggest_packages(requirements)


def suggest_packages(requirements: Sequence[str]) -> str:
    """Return a hint on how to add packages. This leaves ElastiCluster as it is, so its source may be gone."""
    prefix = Path(sys.prefix)
    if (prefix / "pipx_metadata.json").exists():
        command = ["pipx", "inject", prefix.name]
    elif util.find_spec("pip"):
        command = [sys.executable, "-m", "pip", "install"]
    elif re.search(r"(?m)^uv *=", _read_text(prefix / "pyvenv.cfg")):
        command = ["uv", "pip", "install", "--python", sys.executable]
    else:
        command = ["pip", "--python", sys.executable, "install"]
    return f"To install it: {shlex.join([*command, *requirements])}"


def _build_tool_command(distribution: metadata.Distribution, extra: str) -> list[str]:
    """Return the `uv tool install` command that adds an extra, so that it survives `uv tool upgrade`.

    The result is empty if this is not a uv tool, or if the command would fail or drop other settings.
    """
    try:
        receipt = tomllib.loads(_read_text(Path(sys.prefix, "uv-receipt.toml")))["tool"]
        (requirement,) = receipt["requirements"]
        origin = json.loads(distribution.read_text("direct_url.json") or "")
        url = origin["url"]
    except (KeyError, ValueError):
        return []
    if receipt.keys() - {"requirements", "entrypoints", "python"} or "subdirectory" in origin:
        return []
    if vcs := origin.get("vcs_info"):
        url = "@".join(filter(None, [f"{vcs['vcs']}+{url}", vcs.get("requested_revision")]))
    elif url.startswith("file:") and not Path(unquote(urlsplit(url).path)).exists():
        return []
    options = ["--python", receipt["python"]] if "python" in receipt else []
    options += ["--editable"] if origin.get("dir_info", {}).get("editable") else []
    extras = ",".join(sorted({*requirement.get("extras", ()), extra}))
    return ["uv", "tool", "install", *options, f"{_NAME}[{extras}] @ {url}"]


def _read_text(path: Path) -> str:
    try:
        return path.read_text(encoding="utf-8", errors="replace")
    except OSError:
        return ""
