# ruff: noqa: SLF001 - Ansible has no public API for this
# mypy: disable-error-code="import-untyped"
"""Do ahead of time what Ansible would do once the nodes are up. Only ``launcher.py`` loads this file.

This fills the bundled strategy's cache of compiled templates, so it runs only with that strategy.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

from ansible import cli
from ansible._internal._templating._engine import TemplateEngine, TemplateOptions
from ansible.parsing.dataloader import DataLoader
from ansible.plugins import loader

_STRATEGIES = Path(__file__).resolve().parents[1] / "playbooks/strategy_plugins"
_PLUGIN_TYPES = ("inventory", "connection", "shell", "become", "callback")  # every run loads most of these
_ENTRY_POINTS = ("meta/argument_specs.yml", "defaults/main.yml", "tasks/main.yml", "vars/main.yml")
_FILE_RE = re.compile(r"[\w.-]+\.(yml|j2)\b")
_DIRECTORIES = {"yml": "tasks", "j2": "templates"}
_CONDITIONS = ("when", "changed_when", "failed_when")
_UNESCAPED = TemplateOptions(escape_backslashes=False)  # as in conditions and template files


def preload(roles: Sequence[Path]) -> Iterator[None]:
    """Parse and compile these bundled roles in small steps, so that the caller can stop at any time.

    The roles' main files come first, then the files that they name, and so on. Nothing is rendered.
    """
    files = DataLoader()
    cli.DataLoader = lambda: files  # it caches what it has parsed
    loader.strategy_loader.add_directory(str(_STRATEGIES))
    strategy = sys.modules[loader.strategy_loader.get("elasticluster_linear", class_only=True).__module__]
    for role in roles:
        loader.add_all_plugin_dirs(str(role))  # a template does not compile without its filters
    for kind in _PLUGIN_TYPES:
        for _plugin in getattr(loader, f"{kind}_loader").all(class_only=True):
            yield
    engine = TemplateEngine(files)
    paths = [role / name for name in _ENTRY_POINTS for role in roles]
    with strategy.patch_templating():
        for path in filter(Path.is_file, paths):  # grows meanwhile
            if path.suffix == ".j2":
                engine._compile_template(files.get_text_file_contents(str(path)), _UNESCAPED)
                yield
                continue
            for key, text in _iter_strings(
                files.load_from_file(str(path), unsafe=True, trusted_as_template=True)
            ):
                named = (
                    path.parents[1] / _DIRECTORIES[match[1]] / match[0] for match in _FILE_RE.finditer(text)
                )
                paths += [other for other in named if other not in paths]
                if key in _CONDITIONS:
                    engine._compile_expression(text.strip(), _UNESCAPED)
                elif "{{" in text:
                    engine._compile_template(text, TemplateOptions.DEFAULT)
                yield


def _iter_strings(value: Any, key: str = "") -> Iterator[tuple[str, str]]:
    """Yield each string in parsed YAML, with the nearest key above it."""
    if isinstance(value, str):
        yield key, value
    elif isinstance(value, dict):
        for name, item in value.items():
            yield from _iter_strings(item, name)
    elif isinstance(value, list):
        for item in value:
            yield from _iter_strings(item, key)
