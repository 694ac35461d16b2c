"""Install and remove systemd user services."""

from __future__ import annotations

import os
import re
import subprocess
from collections.abc import Sequence
from pathlib import Path

from elasticluster._util.files import file_errors, write_private
from elasticluster.exceptions import ElastiClusterError
from elasticluster.model import ComponentRef

_TIMEOUT = 120  # seconds; longer than systemd waits for a service to stop

# Variables that can hold secrets are never written to a unit.
_INHERITED = ("PATH", "PYTHONPATH", "SSH_AUTH_SOCK", "SSL_CERT_FILE", "REQUESTS_CA_BUNDLE")

_UNIT = """\
[Unit]
Description={description}

[Service]
ExecStart={command}
Environment={environment}
KillMode=mixed
Restart=on-failure
RestartSec=60
# The cluster is gone or no longer elastic, or the service was stopped.
SuccessExitStatus=66 78 143

[Install]
WantedBy=default.target
"""


def is_available() -> bool:
    """Return whether the user has a running systemd instance."""
    return _succeeds("show", "--property=Version")


def is_active(unit: str) -> bool:
    return _succeeds("is-active", unit)


def install(unit: str, description: str, command: Sequence[str], *clouds: ComponentRef) -> Path:
    """Write, enable and start a service, and return the path of its unit file.

    The service inherits the variables that select an account on `clouds` and on the bundled clouds.
    """
    from elasticluster.providers.registry import list_account_variables

    names = (*_INHERITED, *list_account_variables(*clouds))
    variables = (_quote(f"{name}={os.environ[name]}") for name in names if name in os.environ)
    words = [command[0], *(word.replace("$", "$$") for word in command[1:])]
    text = _UNIT.format(
        description=description, command=" ".join(map(_quote, words)), environment=" ".join(variables)
    )
    path = _get_unit_path(unit)
    with file_errors("write", path):
        path.parent.mkdir(parents=True, exist_ok=True)
    write_private(path, os.fsencode(text))
    _run_systemctl("daemon-reload")
    _run_systemctl("enable", unit)
    _run_systemctl("restart", unit)
    return path


def uninstall(unit: str) -> bool:
    """Stop and remove a service; return False if it is not installed."""
    path = _get_unit_path(unit)
    if not path.exists():
        return False
    _run_systemctl("disable", "--now", unit)
    with file_errors("delete", path):
        path.unlink(missing_ok=True)
    _run_systemctl("daemon-reload")
    return True


def _get_unit_path(unit: str) -> Path:
    return Path(os.environ.get("XDG_CONFIG_HOME") or Path.home() / ".config", "systemd/user", unit)


def _quote(word: str) -> str:
    escaped = re.sub(r'["\\\x00-\x1f]', lambda match: f"\\x{ord(match[0]):02x}", word)
    return '"' + escaped.replace("%", "%%") + '"'


def _succeeds(*args: str) -> bool:
    try:
        _run_systemctl(*args)
    except ElastiClusterError:
        return False
    return True


def _run_systemctl(*args: str) -> None:
    command = ["systemctl", "--user", *args]
    try:
        subprocess.run(command, capture_output=True, text=True, timeout=_TIMEOUT, check=True)
    except (OSError, subprocess.SubprocessError) as error:
        reason = error.stderr.strip() if isinstance(error, subprocess.CalledProcessError) else error
        raise ElastiClusterError(f"`{' '.join(command)}` failed: {reason}") from error
