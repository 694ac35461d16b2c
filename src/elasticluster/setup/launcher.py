# mypy: disable-error-code="import-untyped"
"""Run ``ansible-playbook`` with less overhead. This program does not import ElastiCluster.

Arguments: the program's name, Python's search path, and the arguments of ``ansible-playbook``. If those
are ``--stand-by ROLE...``, Ansible and these role directories are loaded first, and the real arguments are
then read from standard input as JSON.
"""

from __future__ import annotations

import atexit
import contextlib
import gc
import importlib
import inspect
import json
import runpy
import select
import sys
from pathlib import Path

_PLUGINS = (
    *("action.normal", "become.sudo", "callback.default", "connection.ssh", "shell.sh", "strategy.linear"),
    *("filter.core", "filter.mathstuff", "filter.urls", "lookup.template", "test.core", "test.mathstuff"),
)


def share_immutable_values() -> None:
    """Stop Ansible from duplicating each string and its line number whenever it copies a parsed file."""
    with contextlib.suppress(ImportError):  # these names are internal
        from ansible._internal._datatag._tags import Origin
        from ansible.module_utils._internal._datatag import _AnsibleTaggedStr

        for immutable in (Origin, _AnsibleTaggedStr):
            immutable.__deepcopy__ = lambda value, _memo: value


def load_ahead() -> None:
    """Do the part of Ansible's start that depends on neither its arguments nor the inventory."""
    from ansible import cli

    with contextlib.suppress(ImportError, AttributeError):
        cli.init_plugin_loader()
        cli.init_plugin_loader = lambda *_args: None  # a second call would warn
        importlib.import_module("ansible_collections.ansible.builtin")  # parses a large table
        for name in _PLUGINS:
            importlib.import_module(f"ansible.plugins.{name}")
    inspect.stack()  # the first call indexes all modules, and Ansible makes one for each play


def load_roles(roles: list[str]) -> None:
    """Load the roles until the arguments arrive. The run itself will report any error in them."""
    with contextlib.suppress(Exception):
        preload = runpy.run_path(str(Path(__file__).with_name("preload.py")))["preload"]
        with contextlib.closing(preload([*map(Path, roles)])) as steps:
            for _ in steps:
                if select.select([sys.stdin], [], [], 0)[0]:
                    return


def main() -> None:
    del sys.argv[0]
    sys.path[:] = sys.argv.pop(1).split(":")
    gc.set_threshold(20_000)  # Ansible creates many objects, but little garbage
    atexit.register(gc.freeze)  # skip the final collection
    from ansible.cli import playbook

    share_immutable_values()
    if sys.argv[1:2] == ["--stand-by"]:
        load_ahead()
        if roles := sys.argv[2:]:
            load_roles(roles)
        sys.argv[1:] = json.load(sys.stdin)
    playbook.main()


if __name__ == "__main__":
    main()
