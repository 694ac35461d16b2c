"""Names of Ansible's built-in settings and variables."""

from __future__ import annotations

import re
from functools import cache
from pathlib import Path

from elasticluster.setup.installed import ansible_home

_FILES = (
    "config/base.yml",
    "plugins/connection/ssh.py",
    "plugins/become/sudo.py",
    "plugins/doc_fragments/shell_common.py",
)
_NAME_RE = re.compile(r"\bansible_[a-z0-9_]+", re.IGNORECASE)
_EXTRA_NAMES = frozenset(
    {"ansible_become_pass", "ansible_connection", "ansible_shell_type", "ansible_remote_tmp"}
)


@cache
def ansible_names() -> frozenset[str]:
    """Return the known ``ansible_*`` names in lowercase, or a minimal set if Ansible is not installed.

    Ansible's source files are searched as text, because loading them would dominate validation time.
    """
    paths = (Path(ansible_home(), "ansible", name) for name in _FILES)
    texts = [path.read_text(encoding="utf-8") for path in paths if path.is_file()]
    return _EXTRA_NAMES.union(name.lower() for text in texts for name in _NAME_RE.findall(text))
