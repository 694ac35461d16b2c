# ruff: noqa: INP001 - runs on nodes
"""Select the results that ``--fetch`` asks for. Python 3.8, standard library only."""

from __future__ import annotations

import os
import stat
from collections.abc import Collection, Iterator, Sequence
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any

from elasticluster.playbooks.run.selection import Rule
from elasticluster.playbooks.run.tree import Entry


class Wanted:
    """Applies patterns to the paths below `root`. The last one that matches a path or a parent decides.

    Without any pattern, or if all are negated, a path that none matches is wanted.
    """

    def __init__(self, root: Path, rules: Sequence[Any]) -> None:
        self._root, self._rules = root, [Rule._make(rule) for rule in rules]

    def __call__(self, name: str) -> bool:
        rule = next((rule for rule in reversed(self._rules) if self._matches(rule, name)), None)
        return rule.excludes if rule else not any(rule.excludes for rule in self._rules)

    def select(self, changes: Sequence[Entry]) -> list[Entry]:
        """Return the wanted entries, with the targets in place of links that would otherwise be broken."""
        if not self._rules:
            return list(changes)
        wanted = {entry.path for entry in changes if self(entry.path)}
        selected: list[Entry] = []
        for entry in changes:
            if entry.link and self._needs_target(entry, wanted):
                selected += (target for target in self._follow(entry.path) if self(target.path))
            elif entry.path in wanted:
                selected.append(entry)
        return selected

    def describe_rest(self, changes: Sequence[Entry], selected: Sequence[Entry]) -> dict[str, Any]:
        """Return the patterns that match no file, and the size and top directories of the other files."""
        if not self._rules:
            return {}
        files = [entry.path for entry in selected if stat.S_ISREG(entry.mode)]
        fetched = {os.path.realpath(self._root / name) for name in files}
        files += [entry.path for entry in selected if entry.link and os.path.exists(self._root / entry.path)]  # noqa: PTH110
        left = [
            entry
            for entry in changes
            if stat.S_ISREG(entry.mode) and os.path.realpath(self._root / entry.path) not in fetched
        ]
        unmatched = [
            rule.pattern
            for rule in self._rules
            if (rule.excludes or not files) and not any(self._matches(rule, name) for name in files)
        ]
        tops = list(dict.fromkeys(Path(entry.path).parts[0] for entry in left))
        size = sum(entry.size for entry in left)
        return {"rest": {"count": len(left), "size": size, "paths": tops, "unmatched": unmatched}}

    def _matches(self, rule: Rule, name: str) -> bool:
        paths = (Path(name), *list(Path(name).parents)[:-1])
        return any(rule.matches(path, self._root / path) for path in paths)

    def _needs_target(self, link: Entry, wanted: Collection[str]) -> bool:
        real, path = Path(os.path.realpath(self._root / link.path)), self._root / link.path
        if self._root not in real.parents or real in path.parents or not os.path.exists(real):  # noqa: PTH110
            return False
        if link.path in wanted:
            return str(real.relative_to(self._root)) not in wanted
        return real.is_dir() and any(_leads_through(rule.pattern, link.path) for rule in self._rules)

    def _follow(self, name: str, visited: Sequence[Path] = ()) -> Iterator[Entry]:
        """List a path and everything below it as if there were no links, except broken or circular ones."""
        path = self._root / name
        real, holder = Path(os.path.realpath(path)), Path(os.path.realpath(path.parent))
        if not os.path.exists(path) or real in (*visited, holder, *holder.parents):  # noqa: PTH110 - never raises
            return
        info = path.stat()
        if stat.S_ISDIR(info.st_mode):
            yield Entry(name, info.st_mode, 0, 0, "")
            for child in sorted(path.iterdir()):
                yield from self._follow(f"{name}/{child.name}", (*visited, real))
        else:
            yield Entry(name, info.st_mode, info.st_size, info.st_mtime_ns, "")


def _leads_through(pattern: str, name: str) -> bool:
    """Return whether a pattern such as ``out/*/*.csv`` can match a path below a directory such as ``out/a``.

    One without a slash does not count, because it also matches the files under their real names.
    """
    globs = Path(pattern.lstrip("/")).parts
    for part in Path(name).parts:
        if len(globs) > 1 and globs[0] == "**":
            return True
        if len(globs) <= 1 or not fnmatchcase(part, globs[0]):
            return False
        globs = globs[1:]
    return True
