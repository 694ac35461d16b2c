"""Select the bundled Ansible strategy if the internals that it relies on are known.

To accept new ones, run the tests named in ``tests/contract/setup/test_strategy.py``, and add the
fingerprint that ``-v`` shows to `_KNOWN`.
"""

from __future__ import annotations

import functools
import hashlib
import logging
import re
from pathlib import Path

from elasticluster.setup.installed import ansible_home

STRATEGY = "elasticluster_linear"

_INTERNALS = {
    "_internal/_task.py": ("TaskContext",),
    "_internal/_templating/_engine.py": ("_compile_template", "_compile_expression"),
    "executor/process/worker.py": ("_run",),
    "executor/task_executor.py": ("__init__", "run"),
    "executor/task_queue_manager.py": ("send_task_result", "has_dead_workers"),
    "executor/task_result.py": ("__init__",),
    "plugins/action/validate_argument_spec.py": ("run",),
    "plugins/lookup/template.py": ("run",),
    "plugins/strategy/__init__.py": (
        *("__init__", "results_thread_main", "_queue_task"),
        *("_wait_on_pending_results", "_process_rpc_queue"),
    ),
    "vars/clean.py": ("clean_facts",),
}
"""The functions and classes that ``strategy_plugins/elasticluster_linear.py`` replaces, calls or imitates."""

_KNOWN = {
    "6f4e3d11d4c7": "2.19.0",
    "5c54eaa8f20f": "2.20.10",
    "1b423a99db0e": "2.21.6",
    "1067f2d96948": "2.22.0",
}
"""The latest release with each fingerprint, in ascending order."""

_log = logging.getLogger("elasticluster")


def select_strategy() -> str:
    """Return the bundled strategy if it supports the installed Ansible, otherwise the slower original."""
    return STRATEGY if _is_supported(ansible_home()) else "linear"


@functools.cache  # also warns only once
def _is_supported(home: str) -> bool:
    fingerprint = compute_fingerprint(Path(home, "ansible"))
    if home and fingerprint not in _KNOWN:
        _log.warning(
            "The fast setup strategy is off, because this release of Ansible has changed code that it relies "
            "on. Setup uses about twice the CPU time. Upgrade ElastiCluster, or install ansible-core<=%s.",
            [*_KNOWN.values()][-1],
        )
        _log.info("The fingerprint of Ansible's internals is %s.", fingerprint)
    return fingerprint in _KNOWN


def compute_fingerprint(package: Path) -> str:
    """Hash the source of the internals, without their blank lines and comment lines."""
    digest = hashlib.sha256()
    for name, definitions in _INTERNALS.items():
        try:
            source = (package / name).read_text(encoding="utf-8")
        except OSError:
            return "missing"
        code = re.sub(r"(?m)^ *(#.*)?\n", "", source)
        # A syntax tree would differ between versions of Python.
        pattern = rf"(?m)^( *)(?:def|class) (?:{'|'.join(definitions)})\b.*\n(?:\1[ )].*\n)*"
        for match in re.finditer(pattern, code):
            digest.update(match[0].encode())
    return digest.hexdigest()[:12]
