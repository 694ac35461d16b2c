# ruff: noqa: INP001 - Ansible loads it by its path
"""Ansible module that writes several text files in one step, which costs about as much as one ``template``.

A file is replaced at once, never written in part. Folders that are missing are made.

Options:
    files: a list, each with
        path, owner, group, mode: as for other modules; by default root's, and ``0644``.
        content: the whole text, neither shown nor logged.
        validate: command that fails where the new file, ``%s``, is wrong; the old one stays then.
"""

from __future__ import annotations

import os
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
}


class UnloggedModule(AnsibleModule):  # type: ignore[misc]
    """A module that writes nothing to the node's journal.

    Ansible does not mask multi-line values of nested options there, and it overrides the ``no_log`` argument
    of the constructor with the task's setting.
    """

    def log(self, *_args: object, **_kwargs: object) -> None:
        """Discard the message."""


def _text(file: dict[str, Any]) -> str:
    """Return the text that the file is to have."""
    text: str = file["content"]
    return text if text.endswith("\n") else text + "\n"


def _present(path: str) -> str | None:
    """Return the text that the file has; None if it is not there or holds no text."""
    try:
        with open(path, encoding="utf-8") as file:  # noqa: PTH123 - Ansible's way
            return file.read()
    except (FileNotFoundError, UnicodeDecodeError):
        return None


def _replace(module: AnsibleModule, file: dict[str, Any]) -> None:
    """Put a new file in the place of the old one; nobody sees a part of it, or more than the mode allows."""
    folder = os.path.dirname(file["path"])  # noqa: PTH120
    os.makedirs(folder, mode=0o755, exist_ok=True)  # noqa: PTH103
    handle, new = tempfile.mkstemp(prefix=".elasticluster-", dir=folder)
    try:
        with os.fdopen(handle, "w", encoding="utf-8") as stream:
            stream.write(_text(file))
        _set_attributes(module, {**file, "path": new})
        _validate(module, file, new)
        os.replace(new, file["path"])  # noqa: PTH105
    except BaseException:
        os.unlink(new)  # noqa: PTH108
        raise
    module.set_default_selinux_context(file["path"], changed=False)


def _validate(module: AnsibleModule, file: dict[str, Any], new: str) -> None:
    """Fail where the new file is wrong; what is said of it is said by its final name."""
    if not file["validate"]:
        return
    status, _, wrong = module.run_command(file["validate"].replace("%s", new))
    if status:
        module.fail_json(msg=wrong.strip().replace(new, file["path"]) or f"{file['path']} is wrong")


def _set_attributes(module: AnsibleModule, file: dict[str, Any]) -> bool:
    """Set owner, group and mode; return whether one of them was another."""
    changed = module.set_owner_if_different(file["path"], file["owner"], changed=False)
    changed = module.set_group_if_different(file["path"], file["group"], changed)
    return bool(module.set_mode_if_different(file["path"], file["mode"], changed))


def _write(module: AnsibleModule, file: dict[str, Any]) -> bool:
    """Make one file as it should be; return whether it was not."""
    if _present(file["path"]) == _text(file):
        return _set_attributes(module, file)
    if not module.check_mode:
        _replace(module, file)
    return True


def main() -> None:
    """Run as Ansible runs a module."""
    files = {"type": "list", "elements": "dict", "required": True, "options": _FILE}
    module = UnloggedModule(argument_spec={"files": files}, supports_check_mode=True)
    written = [file["path"] for file in module.params["files"] if _write(module, file)]
    module.exit_json(changed=bool(written), written=written)


if __name__ == "__main__":
    main()
