"""Find the new files in the home directories, without caches and software. Python 3.8, standard library only.

Whatever is not known to be a cache, a setting or an installed package counts as somebody's work.
"""

from __future__ import annotations

import contextlib
import os
import re
from collections.abc import Callable, Collection, Iterator
from functools import partial
from pathlib import Path

from elasticluster._node.files.tree import has_vanished, is_within, resolve
from elasticluster._node.run.links import list_network_mounts

HOMES = Path("/home")

# In a home directory: the settings, histories and caches of shells and package managers.
_SETTINGS_RE = re.compile(
    r"\.(ansible|apptainer|bash_logout|bash_profile|bashrc|cargo|conda|condarc|config|cpan|cpanm|dotnet|gnupg"
    r"|gradle|hushlogin|ipython|ivy2|java|jupyter|lesshst|lmod\.d|m2|mamba|mambarc|matlab|nextflow|npm|nv|nvm"
    r"|pixi|profile|pyenv|rustup|sdkman|singularity|spack|ssh|sudo_as_admin_successful|triton|viminfo"
    r"|vscode-server|wget-hsts|Xauthority|zcompdump|zshrc|\w*_history|Rhistory|julia/(?!dev\Z)[^/]+"
    r"|local/(bin|etc|include|lib|lib64|state|share/(containers|doc|jupyter|mamba|man|pipx|uv|virtualenvs?)))"
)
# In any directory. NFS renames a deleted file that is still open.
_CACHES_RE = re.compile(r"\.cache|__pycache__|node_modules|\.elasticluster(-.+)?|\.nfs[0-9a-f]{16,}")
# An environment's own files, by the entry that marks it. People keep their work next to them, as after
# `python -m venv .`.
_ENVIRONMENTS = {
    "pyvenv.cfg": re.compile(
        r"bin/((de)?activate[\w.]*|Activate\.ps1|pip[\d.]*|python[\d.]*)|include"
        r"|lib(64)?/(python|pypy)[^/]+|(etc|share)/(doc|jupyter|man|applications|icons)"
        r"|pyvenv\.cfg|CACHEDIR\.TAG|\.(gitignore|lock)"
    ),
    "conda-meta": re.compile(
        r"bin|sbin|lib|lib64|libexec|include|share|etc|man|ssl|var/cache|fonts|shell|pkgs|condabin|_conda"
        r"|compiler_compat|conda-meta|\w+-conda\w*-linux-gnu|CACHEDIR\.TAG|LICENSE\.txt|\.(gitignore|condarc)"
    ),
}
_VIRTUAL_ENVIRONMENT = {
    *("bin", "etc", "include", "lib", "lib64", "share", "pyvenv.cfg", "CACHEDIR.TAG", ".gitignore", ".lock"),
}


class WorkFilter:
    """Tells work from caches and software, in one walk that visits each directory before its children."""

    def __init__(self) -> None:
        self._rules: dict[Path, re.Pattern[str]] = {}

    def select(self, directory: Path, names: Collection[str], *, is_home: bool = False) -> list[str]:
        """Return the entries of a directory that may be, or may contain, somebody's work."""
        environment = next((rule for marker, rule in _ENVIRONMENTS.items() if marker in names), None)
        if "pyvenv.cfg" in names and _VIRTUAL_ENVIRONMENT.issuperset(names):  # nobody works in it
            names = [name for name in names if name != "bin"]
        if is_home or environment:
            rules = filter(None, (_SETTINGS_RE if is_home else None, environment))
            self._rules[directory] = re.compile("|".join(f"(?:{rule.pattern})" for rule in rules))
        elif _is_package_store(directory, names):
            return []
        for depth, base in enumerate((directory, directory.parent, directory.parent.parent)):
            if rule := self._rules.get(base):
                prefix = "".join(f"{part}/" for part in directory.parts[len(directory.parts) - depth :])
                names = [name for name in names if not rule.fullmatch(prefix + name)]
        return sorted(name for name in names if not _CACHES_RE.fullmatch(name))


def find_root(home: Path) -> Path:
    """Return the directory in which to look for the files of the user whose home directory is `home`."""
    return resolve(HOMES if is_within(resolve(home), resolve(HOMES)) else home)


def is_users_own(path: Path, owner: int, home: Path, uid: int) -> bool:
    """Return whether a file is in a user's home directory, or is theirs and next to it."""
    return is_within(path, home) or (owner == uid and is_within(path, find_root(home)))


def _is_package_store(directory: Path, names: Collection[str]) -> bool:
    is_conda_cache = directory.name == "pkgs" and ("urls.txt" in names or "urls" in names)
    is_r_package = "Meta" in names and os.path.exists(directory / "Meta" / "package.rds")  # noqa: PTH110 - never raises
    return "CACHEDIR.TAG" in names or is_conda_cache or is_r_package


def find_new_files(
    root: Path,
    home: Path,
    since: int,
    *,
    skip: Callable[[Path], bool],
    on_error: Callable[[Path, OSError], None],
) -> Iterator[tuple[Path, os.stat_result]]:
    """Yield the regular files below `root` that have changed since a time, in nanoseconds.

    Links are not followed, and file systems that are mounted from elsewhere are not entered.

    Args:
        home: the login user's home directory.
        skip: whether to leave out a directory or a new file.
    """
    pending, homes, mounts = [root], resolve(HOMES), {*list_network_mounts()}
    work = WorkFilter()
    while pending:
        directory = pending.pop()
        is_home = directory == home or directory.parent == homes
        try:
            subdirectories, files = _scan(directory, since, partial(work.select, is_home=is_home))
        except OSError as error:
            if not has_vanished(error):
                on_error(directory, error)
            continue
        pending += [path for path in subdirectories if path not in mounts and not skip(path)]
        yield from ((path, info) for path, info in files.items() if not skip(path))


def _scan(
    directory: Path, since: int, select: Callable[[Path, Collection[str]], list[str]]
) -> tuple[list[Path], dict[Path, os.stat_result]]:
    """Return a directory's subdirectories and its new files."""
    with os.scandir(directory) as listing:
        entries = {entry.name: entry for entry in listing}
    subdirectories, files = [], {}
    for name in select(directory, entries):
        entry = entries[name]
        if entry.is_dir(follow_symlinks=False):
            subdirectories.append(directory / name)
        elif entry.is_file(follow_symlinks=False):
            with contextlib.suppress(FileNotFoundError):
                if (info := entry.stat(follow_symlinks=False)).st_ctime_ns >= since:
                    files[directory / name] = info
    return subdirectories, files
