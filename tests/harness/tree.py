"""Identify the files that a test result applies to. Git is not needed, and committing changes nothing."""

from __future__ import annotations

import hashlib
import os
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from fnmatch import fnmatchcase
from pathlib import Path

# These describe the tree, so they are not part of it.
RESULT = "benchmarks/results/tests-full.json"
PROGRESS = "benchmarks/results/tests-full-progress.json"

_DIRECTORIES = (".ci", ".github", "benchmarks", "docs", "examples", "scripts", "src", "tests")
_FILES = ("*.md", "*.toml", ".ansible-lint", ".pre-commit-config.yaml", "LICENSE", "requirements*.txt")
_GENERATED = ("__pycache__", "*.egg-info", ".*_cache", ".ansible", ".hypothesis", ".*.sw?", "*~")
_DOCUMENTS = ("*.md", "docs/*", "benchmarks/*")  # no test runs or imports a benchmark
_TEST_FILES = "tests/*/test_*.py"  # nothing imports them


def is_document(path: str) -> bool:
    return any(fnmatchcase(path, pattern) for pattern in _DOCUMENTS)


@dataclass(frozen=True)
class Tree:
    """One digest for each document and test file, by its path from the root, and one for all other code.

    Attributes:
        source: the digest of the part of the code that is released.
    """

    code: str
    documents: Mapping[str, str]
    tests: Mapping[str, str]
    source: str = ""  # attempts from before 2.2.0 lack it

    @classmethod
    def read(cls, root: Path, only: Collection[str] | None = None) -> Tree:
        """Read a tree. A test passes `only` the documents it needs, since it depends on each one it opens."""
        paths = {path.relative_to(root).as_posix(): path for path in _list_files(root)}
        paths = {name: path for name, path in paths.items() if name not in (RESULT, PROGRESS)}
        unread = {name for name in paths if only is not None and is_document(name) and name not in only}
        files = {name: _digest_file(path) for name, path in paths.items() if name not in unread}
        documents = {name: files.pop(name) for name in sorted(files) if is_document(name)}
        tests = {name: files.pop(name) for name in sorted(files) if fnmatchcase(name, _TEST_FILES)}
        code = sorted(files.items())
        source = [(name, digest) for name, digest in code if name.startswith(("src/", "pyproject.toml"))]
        return cls(_digest(repr(code).encode()), documents, tests, _digest(repr(source).encode()))

    def digest_tests(self) -> str:
        return _digest(repr(sorted(self.tests.items())).encode())


def _list_files(root: Path) -> Iterator[Path]:
    def keep(name: str) -> bool:
        return not any(fnmatchcase(name, pattern) for pattern in _GENERATED)

    for pattern in _FILES:
        yield from root.glob(pattern)
    for top in _DIRECTORIES:
        for directory, names, files in os.walk(root / top):
            names[:] = filter(keep, names)
            yield from filter(Path.is_file, (Path(directory, name) for name in files if keep(name)))


def _digest_file(path: Path) -> str:
    return _digest(bytes([os.access(path, os.X_OK)]) + path.read_bytes())


def _digest(data: bytes) -> str:
    return hashlib.sha256(data).hexdigest()[:16]
