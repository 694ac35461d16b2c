"""Keep existing option abbreviations working when a new option has the same prefix."""

from __future__ import annotations

import argparse
from typing import Any

_GLOBAL_OPTIONS = "help verbose storage config"
_RELEASED_OPTIONS = {
    "elasticluster": "version",
    "start": "name nodes no-setup max-concurrent-requests on-failure require-check adopt dry-run",
    "stop": "force wait yes dry-run",
    "list": "json",
    "list-nodes": "update timings json pretty-json",
    "list-templates": "json",
    "config": "json",
    "status": "json",
    "setup": "require-check",
    "resize": (
        "add remove template no-setup max-concurrent-requests on-failure require-check force yes dry-run"
    ),
    "remove-node": "no-setup force yes dry-run",
    "pause": "yes dry-run",
    "resume": "no-setup max-concurrent-requests on-failure require-check",
    "run": "attach results",
    "cp": "exclude",
    "ssh": "node",
    "sftp": "node",
    "open": "node port no-browser",
    "ssh-config": "all update bare output overwrite",
    "bake": "force list remove json",
    "volumes": "remove cloud yes json",
    "gc": "cloud owner yes dry-run json",
    "adopt": "template name yes",
    "export": "overwrite save-keys output-file yes",
    "import": "rename key yes",
    "gc3pie-config": "append",
    "migrate": "to dry-run",
    "completion": "values",
}
"""Long options that take precedence, by command. Do not list a new option here."""

RESERVED_COMMANDS = _RELEASED_OPTIONS.keys() - {"elasticluster", "run", "cp"}  # these came after plugins
"""Names that plugins cannot use. Newer built-in commands yield to a plugin that already has their name."""


class StableAbbreviationParser(argparse.ArgumentParser):
    """A parser that resolves ambiguous abbreviations in favor of previously released options.

    For example, ``--d`` still means ``--dry-run`` after another option starting with ``d`` is added.
    """

    def _get_option_tuples(self, option_string: str) -> Any:
        matches = super()._get_option_tuples(option_string)
        command = self.prog.split()[-1]
        released = {*_GLOBAL_OPTIONS.split(), *_RELEASED_OPTIONS.get(command, "").split()}
        return [match for match in matches if match[1].removeprefix("--") in released] or matches
