#!/usr/bin/python
# ruff: noqa: E402, EXE001, T201 - JSONARGS module; see docs/architecture.md
"""Ansible module that writes several text files in one task.

Files are replaced atomically, and missing directories are created.

Options:
    files: a list of entries with these keys:
        path, owner, group, mode: as in other modules; the defaults are root and ``0644``.
        content: the file's contents, which are never logged.
        validate: command that checks the new file (``%s``). If it fails, the old file is kept.
        ignore_comments: keep a file that differs only in ``#`` lines, so that its service is not restarted.
"""

from __future__ import annotations

import sys

sys.path = [*filter(None, sys.path)]  # do not import from the login user's directory

import grp
import json
import os
import pwd
import re
import shlex
import shutil
import subprocess
import tempfile
from pathlib import Path
from stat import S_IMODE
from typing import Any

_PARAMS = r"""<<INCLUDE_ANSIBLE_MODULE_JSON_ARGS>>"""


def _run_command(*command: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(command, input="", capture_output=True, errors="replace", check=False)


def _read_text(path: Path) -> str | None:
    """Return a file's contents, or None if it is missing or not UTF-8."""
    try:
        return path.read_bytes().decode()
    except (FileNotFoundError, UnicodeDecodeError):
        return None


def _resolve_ids(owner: str, group: str) -> tuple[int, int]:
    try:
        uid = int(owner) if owner.isdigit() else pwd.getpwnam(owner).pw_uid
        return uid, int(group) if group.isdigit() else grp.getgrnam(group).gr_gid
    except KeyError:
        raise ValueError(f"unknown user or group in '{owner}:{group}'") from None


def _resolve_mode(mode: str | int, current: int) -> int:
    """Return the permission bits for an octal or symbolic mode."""
    if isinstance(mode, int):
        # YAML reads 0644 as 420. Take the digits of 644 as octal, if they give others no more than the owner.
        owner, group, others = (mode // 10**place % 10 for place in (2, 1, 0))
        is_octal = re.fullmatch("[4-7][0-7]{2}", str(mode)) and not group & ~owner and not others & ~group
        return int(str(mode), 8) if is_octal else mode
    if re.fullmatch("(0o)?[0-7]{1,5}", mode):
        return int(mode, 8)
    with tempfile.NamedTemporaryFile() as sample:
        os.fchmod(sample.fileno(), current)
        if _run_command("chmod", "--", mode, sample.name).returncode:
            raise ValueError(f"invalid mode '{mode}': expected a value such as '0644' or 'u=rw,go=r'")
        return S_IMODE(os.fstat(sample.fileno()).st_mode)


def _set_attributes(path: Path, file: dict[str, Any], *, check_mode: bool = False) -> bool:
    """Set the owner, group and mode, and return whether any changed."""
    status = path.stat()
    uid, gid = _resolve_ids(file["owner"], file["group"])
    mode = _resolve_mode(file["mode"], S_IMODE(status.st_mode))
    changed = (status.st_uid, status.st_gid, S_IMODE(status.st_mode)) != (uid, gid, mode)
    if changed and not check_mode:
        os.chown(path, uid, gid)
        path.chmod(mode)
    return changed


def _validate(command: str, temp_path: Path, path: Path) -> None:
    """Run the validation command, reporting errors under the file's final path."""
    words = [os.path.expanduser(os.path.expandvars(word)) for word in shlex.split(command)]  # noqa: PTH111
    result = _run_command(*(word.replace("%s", str(temp_path)) for word in words))
    if result.returncode:
        raise ValueError(result.stderr.strip().replace(str(temp_path), str(path)) or f"{path} is invalid")


def _replace(path: Path, text: str, file: dict[str, Any]) -> None:
    """Replace a file atomically, without ever exposing it with looser permissions."""
    path.parent.mkdir(mode=0o755, parents=True, exist_ok=True)
    handle, name = tempfile.mkstemp(prefix=".elasticluster-", dir=path.parent)
    temp_path = Path(name)
    try:
        with os.fdopen(handle, "w", encoding="utf-8") as stream:
            stream.write(text)
        _set_attributes(temp_path, file)
        if file["validate"]:
            _validate(file["validate"], temp_path, path)
        temp_path.replace(path)
    except BaseException:
        temp_path.unlink()
        raise
    if restorecon := shutil.which("restorecon") or shutil.which("/usr/sbin/restorecon"):
        _run_command(restorecon, "-F", str(path))  # does nothing unless SELinux is enabled


def _write(file: dict[str, Any], *, check_mode: bool) -> bool:
    """Update a file if necessary, and return whether it changed."""
    path = Path(file["path"])
    text = file["content"] if file["content"].endswith("\n") else file["content"] + "\n"
    old, new = _read_text(path), text
    if old and file["ignore_comments"]:
        old, new = (re.sub(r"(?m)^#.*\n", "", version) for version in (old, new))
    if old == new:
        return not path.is_symlink() and _set_attributes(path, file, check_mode=check_mode)
    if not check_mode:
        _replace(path, text, file)
    return True


def run_module(params: dict[str, Any]) -> dict[str, Any]:
    os.umask(0o022)  # sudo keeps a stricter umask of the login user
    written = []
    for file in params["files"]:
        try:
            if _write(file, check_mode=params["_ansible_check_mode"]):
                written.append(file["path"])
        except (OSError, ValueError) as error:
            content = file["content"].strip()
            message = str(error).replace(content, "********") if content else str(error)
            return {
                "failed": True,
                "msg": message if file["path"] in message else f"{file['path']}: {message}",
            }
    return {"changed": bool(written), "written": written}


if __name__ == "__main__":
    print(json.dumps(run_module(json.loads(_PARAMS))))
