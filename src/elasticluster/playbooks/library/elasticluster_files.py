# ruff: noqa: INP001 - Ansible loads it by its path
"""Ansible module that writes several text files in about the time of one ``template`` task.

Files are replaced atomically, and missing directories are created.

Options:
    files: a list of entries with these keys:
        path, owner, group, mode: as in other modules; the defaults are root and ``0644``.
        content: the file's contents, which are never logged.
        validate: command that checks the new file (``%s``). If it fails, the old file is kept.
        ignore_comments: keep a file that differs only in ``#`` lines, so that its service is not restarted.
"""

from __future__ import annotations

import os
import re
import tempfile
from typing import Any

from ansible.module_utils.basic import AnsibleModule  # type: ignore[import-untyped]

_FILE = {
    "path": {"type": "str", "required": True},
    "owner": {"type": "str", "default": "root"},
    "group": {"type": "str", "default": "root"},
    "mode": {"type": "str", "default": "0644"},
    "content": {"type": "str", "required": True, "no_log": True},
    "validate": {"type": "str"},
    "ignore_comments": {"type": "bool", "default": False},
}


class UnloggedModule(AnsibleModule):  # type: ignore[misc]
    """A module that writes nothing to the node's journal.

    Ansible does not mask multi-line values of nested options in the journal. The constructor's ``no_log``
    argument does not help, because Ansible overrides it with the task's setting.
    """

    def log(self, *_args: object, **_kwargs: object) -> None:
        """Discard the message."""


def _get_content(file: dict[str, Any]) -> str:
    """Return the desired contents with a trailing newline."""
    text: str = file["content"]
    return text if text.endswith("\n") else text + "\n"


def _read_text(path: str) -> str | None:
    """Return a file's contents, or None if it is missing or not UTF-8."""
    try:
        with open(path, encoding="utf-8") as file:  # noqa: PTH123 - Ansible's way
            return file.read()
    except (FileNotFoundError, UnicodeDecodeError):
        return None


def _replace(module: AnsibleModule, file: dict[str, Any]) -> None:
    """Replace a file atomically, without ever exposing it with looser permissions."""
    directory = os.path.dirname(file["path"])  # noqa: PTH120
    os.makedirs(directory, mode=0o755, exist_ok=True)  # noqa: PTH103
    handle, temp_path = tempfile.mkstemp(prefix=".elasticluster-", dir=directory)
    try:
        with os.fdopen(handle, "w", encoding="utf-8") as stream:
            stream.write(_get_content(file))
        _set_attributes(module, {**file, "path": temp_path})
        _validate(module, file, temp_path)
        os.replace(temp_path, file["path"])  # noqa: PTH105
    except BaseException:
        os.unlink(temp_path)  # noqa: PTH108
        raise
    module.set_default_selinux_context(file["path"], changed=False)


def _validate(module: AnsibleModule, file: dict[str, Any], temp_path: str) -> None:
    """Run the validation command, reporting errors under the file's final path."""
    if not file["validate"]:
        return
    status, _, stderr = module.run_command(file["validate"].replace("%s", temp_path))
    if status:
        module.fail_json(msg=stderr.strip().replace(temp_path, file["path"]) or f"{file['path']} is invalid")


def _set_attributes(module: AnsibleModule, file: dict[str, Any]) -> bool:
    """Set the owner, group and mode, and return whether any changed."""
    changed = module.set_owner_if_different(file["path"], file["owner"], changed=False)
    changed = module.set_group_if_different(file["path"], file["group"], changed)
    return bool(module.set_mode_if_different(file["path"], file["mode"], changed))


def _write(module: AnsibleModule, file: dict[str, Any]) -> bool:
    """Update a file if necessary, and return whether it changed."""
    old, new = _read_text(file["path"]), _get_content(file)
    if old and file["ignore_comments"]:
        old, new = (re.sub(r"(?m)^#.*\n", "", text) for text in (old, new))
    if old == new:
        return _set_attributes(module, file)
    if not module.check_mode:
        _replace(module, file)
    return True


def main() -> None:
    os.umask(0o022)  # sudo keeps a stricter umask of the login user
    files = {"type": "list", "elements": "dict", "required": True, "options": _FILE}
    module = UnloggedModule(argument_spec={"files": files}, supports_check_mode=True)
    written = [file["path"] for file in module.params["files"] if _write(module, file)]
    module.exit_json(changed=bool(written), written=written)


if __name__ == "__main__":
    main()
