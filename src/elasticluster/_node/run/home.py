"""Find the new files in the home directories, without caches and software. Python 3.8, standard library only.

Whatever is not known to be a cache, a setting or an installed package counts as somebody's work.
"""

from __future__ import annotations

import contextlib
import os
import re
from collections.abc import Callable, Collection, Iterator
from pathlib import Path

from elasticluster._node.run.links import list_network_mounts
from elasticluster._node.run.tree import has_vanished, is_within, resolve

HOMES = Path("/home")

# Directly in a home directory: the settings, histories and caches of shells and package managers.
_SETTINGS_RE = re.compile(
    r"\.(ansible|apptainer|bash_logout|bash_profile|bashrc|cargo|conda|condarc|config|cpan|cpanm|dotnet|gnupg"
    r"|gradle|hushlogin|ipython|ivy2|java|julia|jupyter|lesshst|lmod\.d|local|m2|mamba|mambarc|matlab|nextflow"
    r"|npm|nv|nvm|pixi|profile|pyenv|rustup|sdkman|singularity|spack|ssh|sudo_as_admin_successful|triton"
    r"|viminfo|vscode-server|wget-hsts|Xauthority|zcompdump|zshrc|\w*_history|Rhistory)"
)
# In any directory. NFS renames a deleted file that is still open.
_CACHES_RE = re.compile(r"\.cache|__pycache__|node_modules|\.elasticluster(-.+)?|\.nfs[0-9a-f]{16,}")
# An environment's own entries. People also keep their work next to them, as after `python -m venv .`.
_ENVIRONMENT_RE = re.compile(
    r"bin|sbin|lib|lib64|libexec|include|share|etc|man|ssl|var|fonts|shell|pkgs|condabin|compiler_compat|_conda"
    r"|conda-meta|\w+-conda\w*-linux-gnu|pyvenv\.cfg|CACHEDIR\.TAG|LICENSE\.txt|\.(gitignore|lock|condarc)"
)


def find_root(home: Path) -> Path:
    """Return the directory in which to look for the files of the user whose home directory is `home`."""
    return resolve(HOMES if is_within(resolve(home), resolve(HOMES)) else home)


def is_users_own(path: Path, owner: int, home: Path, uid: int) -> bool:
    """Return whether a file is in a user's home directory, or is theirs and next to it."""
    return is_within(path, home) or (owner == uid and is_within(path, find_root(home)))


def _select_work(directory: Path, names: Collection[str], *, is_home: bool) -> list[str]:
    """Return the entries of a directory that may be, or may contain, somebody's work."""
    if "pyvenv.cfg" in names or "conda-meta" in names:
        names = [name for name in names if not _ENVIRONMENT_RE.fullmatch(name)]
    elif not is_home and _is_package_store(directory, names):
        return []
    if is_home:
        names = [name for name in names if not _SETTINGS_RE.fullmatch(name)]
    return sorted(name for name in names if not _CACHES_RE.fullmatch(name))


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
    while pending:
        directory = pending.pop()
        is_home = directory == home or directory.parent == homes
        try:
            subdirectories, files = _scan(directory, since, is_home=is_home)
        except OSError as error:
            if not has_vanished(error):
                on_error(directory, error)
            continue
        pending += [path for path in subdirectories if path not in mounts and not skip(path)]
        yield from ((path, info) for path, info in files.items() if not skip(path))


def _scan(directory: Path, since: int, *, is_home: bool) -> tuple[list[Path], dict[Path, os.stat_result]]:
    """Return a directory's subdirectories and its new files."""
    with os.scandir(directory) as listing:
        entries = {entry.name: entry for entry in listing}
    subdirectories, files = [], {}
    for name in _select_work(directory, entries, is_home=is_home):
        entry = entries[name]
        if entry.is_dir(follow_symlinks=False):
            subdirectories.append(directory / name)
        elif entry.is_file(follow_symlinks=False):
            with contextlib.suppress(FileNotFoundError):
                if (info := entry.stat(follow_symlinks=False)).st_ctime_ns >= since:
                    files[directory / name] = info
    return subdirectories, files
