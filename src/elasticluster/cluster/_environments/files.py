"""Describe the environment of a ``uv.lock`` or a requirements file."""

from __future__ import annotations

import contextlib
import importlib.metadata
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from functools import partial
from itertools import count, islice
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import unquote

from packaging.requirements import InvalidRequirement, Requirement
from packaging.specifiers import InvalidSpecifier, SpecifierSet
from packaging.utils import canonicalize_name

from elasticluster._util.input_limits import (
    REQUIREMENTS_BYTES,
    REQUIREMENTS_FILES,
    REQUIREMENTS_LINES,
    read_limited_text,
)
from elasticluster.cluster._environments import indexes, uploads
from elasticluster.cluster._environments.model import (
    RUNNING_PYTHON,
    Package,
    Source,
    UnavailableError,
    Upload,
    compute_key,
)
from elasticluster.exceptions import ConfigurationError

_LOGICAL_LINE_RE = re.compile(r"(?m)^(?![^\S\n]*(?:#.*(?<!\\))?$)(?:.*\\\n)*.*")  # not blank, and no comment
_OPTION_RE = re.compile(r"(--[\w-]+|-\w)[ =]*(.*)")
_LONG_OPTIONS = {
    "-c": "--constraint",
    "-e": "--editable",
    "-f": "--find-links",
    "-i": "--index-url",
    "-r": "--requirement",
}
_INDEX_OPTIONS = ("--index-url", "--extra-index-url", "--find-links")
_OTHER_OPTIONS = ("--no-binary", "--only-binary", "--pre", "--prefer-binary", "--trusted-host", "--no-index")
_LOCAL_RE = re.compile(
    r"(?:(?P<name>[\w.-]+)(?P<early>\[.*?\])? *@ *)?(?:file://|file:)?"
    r"(?P<path>[./~][^;\[]*?|[\w-]+/[^:;\[]*?|[^\s:;\[]+\.(?:whl|tar\.gz|zip))"
    r"(?P<extras>\[.*?\])? *(?P<marker>;.*?)?(?: +--hash.*)?"
)
_LOCK_SOURCES = {"directory", "editable", "git", "path", "url", "virtual"}  # these replace a specifier
_UV_TIMEOUT = 600  # seconds


class _Line(NamedTuple):
    """A line of a requirements file. `option` is empty for a requirement."""

    path: Path
    number: int
    option: str
    text: str

    def reject(self, problem: str) -> ConfigurationError:
        return ConfigurationError(f"{self.path}, line {self.number}: {problem}")


def read_source(path: Path, python: str = "") -> Source:
    """Read a file. Without `python`, the version is the project's, or else the running one."""
    if path.suffix in (".toml", ".yml", ".yaml"):
        raise ConfigurationError(
            f"{path} is neither a uv.lock nor a requirements file.",
            hint="Create one with `uv lock` or `pip freeze`.",
        )
    if path.name == "uv.lock":
        return _read_lock(path, python)
    source = Source(python or _read_python_version(path) or RUNNING_PYTHON, resolve=True)
    lines = _split(path, _read(path))
    is_closed = any(line.option in _INDEX_OPTIONS and not _is_open_to_nodes(line.text) for line in lines)
    if is_closed or any(indexes.find_configured_indexes()):
        return _resolve_locally(path, source.python, lines)
    for line in lines:
        if line.option == "--constraint":
            source.constraints.append(indexes.remove_credentials(line.text))
        elif not line.option:
            source.packages.append(_parse_package(line, source.python))
        elif not (line.option == "--index-url" and indexes.is_public(line.text)):  # it may have a mirror
            source.options.append(f"{line.option} {line.text}".strip())
    return source


def _is_open_to_nodes(url: str) -> bool:
    is_plain = "${" not in url and indexes.remove_credentials(url) == url
    return url.startswith(("http://", "https://")) and is_plain and indexes.may_share(url)


def list_files_with_credentials(path: Path) -> set[Path]:
    """Return the files that describe an environment, and have an index's login or token."""
    lines = [] if path.name == "uv.lock" else [*_split(path, _read(path))]
    files = {path, *(line.path for line in lines), *map(path.with_name, ("pyproject.toml", "uv.toml"))}
    named = (line for line in lines if line.option in _INDEX_OPTIONS and "://" in line.text)
    tokens = {line.path for line in named if "${" not in line.text and not indexes.may_share(line.text)}
    return tokens | {file for file in files if file.is_file() and indexes.has_login(file)}


def _read(path: Path) -> str:
    try:
        return read_limited_text(path, REQUIREMENTS_BYTES, "utf-8-sig")
    except (OSError, ValueError) as error:
        raise ConfigurationError(f"Cannot read {path}: {getattr(error, 'strerror', error)}") from error


def _read_python_version(path: Path) -> str:
    with contextlib.suppress(OSError):
        text = read_limited_text(path.with_name(".python-version"), REQUIREMENTS_BYTES, errors="replace")
        if match := re.search(r"(?m)^[^#\d\n]*(3\.\d+)", text):
            return match[1]
    return ""


def _split(path: Path, content: str) -> list[_Line]:
    """Return the logical lines of a requirements file, and of the files that it includes."""
    lines = [*islice(_iter_lines(path, content, (), count(1)), REQUIREMENTS_LINES + 1)]
    if len(lines) > REQUIREMENTS_LINES:
        raise lines[-1].reject(f"expected at most {REQUIREMENTS_LINES:,} requirements in all")
    return lines


def _iter_lines(
    path: Path, content: str, parents: tuple[Path, ...], includes: Iterator[int]
) -> Iterator[_Line]:
    """`includes` counts the included files, because a few that include each other twice have no end."""
    number, position = 1, 0
    for match in _LOGICAL_LINE_RE.finditer(content):
        number += content.count("\n", position, match.start())
        position = match.start()
        text = " ".join(re.sub(r"(?m)(^|\s)#.*|\\\n", " ", match[0]).split())
        line = _Line(path, number, "", text)
        if option := _OPTION_RE.fullmatch(text):
            line = line._replace(option=_LONG_OPTIONS.get(option[1], option[1]), text=option[2])
        if line.option in ("--requirement", "--constraint"):
            included = (path.parent / line.text).resolve()
            if included in parents or not included.is_file():
                raise line.reject(f"cannot include {indexes.remove_credentials(line.text)}")
            if next(includes) > REQUIREMENTS_FILES:
                raise line.reject(f"expected at most {REQUIREMENTS_FILES} included files in all")
            for inner in _iter_lines(included, _read(included), (*parents, included), includes):
                is_constraint = line.option == "--constraint" and not inner.option
                yield inner._replace(option=line.option) if is_constraint else inner
        elif line.option == "--editable":
            yield line._replace(option="")
        elif line.option not in ("", "--require-hashes", *_INDEX_OPTIONS, *_OTHER_OPTIONS):
            raise line.reject(f"the option {line.option} is not supported")
        elif text and line.option != "--require-hashes":
            yield line


def _parse_package(line: _Line, python: str) -> Package:
    if local := _LOCAL_RE.fullmatch(line.text):
        path = (line.path.parent / Path(unquote(local["path"])).expanduser()).resolve()
        if not os.path.exists(path):  # noqa: PTH110 - pathlib raises on long names
            raise line.reject(f"{path} does not exist")
        name: str = canonicalize_name(local["name"] or _find_project_name(path))
        suffix = f"{local['extras'] or local['early'] or ''} {local['marker'] or ''}".rstrip()
        return Package(name, suffix, project=uploads.snapshot_project(path, name))
    public = indexes.remove_credentials(line.text)
    if re.match(r"[\w+]+://", public):
        egg = re.search(r"[#&]egg=([\w.-]+)", public)
        name, has_url = egg[1] if egg else public.split()[0], True
    else:
        try:
            requirement = Requirement(public.partition(" --")[0])
        except InvalidRequirement:
            raise line.reject(f"expected a requirement such as numpy==2.1, not {public!r}") from None
        name, has_url = canonicalize_name(requirement.name), bool(requirement.url)
    copy = _download_later(line.text, "", line.path, python) if has_url else None
    return Package(name, public, copy=copy)


def _find_project_name(path: Path) -> str:
    if path.is_file():
        return re.split(r"-\d", path.name)[0]
    settings = path / "pyproject.toml"
    project = indexes.read_toml(settings).get("project", {}) if settings.exists() else {}
    return str(project.get("name", path.name))


def _is_locked(wanted: Requirement, locked: Iterable[Mapping[str, Any]]) -> bool:
    extras = {canonicalize_name(extra) for extra in wanted.extras}
    return any(
        _LOCK_SOURCES & item.keys() or SpecifierSet(item.get("specifier", "")) == wanted.specifier
        for item in locked
        if item.get("name") == canonicalize_name(wanted.name) and extras <= {*item.get("extras", ())}
    )


def _reject_outdated_lock(path: Path, lock: Mapping[str, Any]) -> None:
    """Compare the project's dependencies with those that were locked. `uv lock --check` needs the index."""
    file = path.with_name("pyproject.toml")
    settings = indexes.read_toml(file) if file.exists() else {}
    project = settings.get("project", {})
    name = canonicalize_name(project.get("name", ""))
    own = [package.get("metadata", {}) for package in lock.get("package", ()) if package.get("name") == name]
    metadata = own[0] if own else {}
    groups = metadata.get("requires-dev", lock.get("manifest", {}).get("dependency-groups", {}))
    lists = [(project.get("dependencies", ()), metadata.get("requires-dist", ()))]
    for group, entries in settings.get("dependency-groups", {}).items():
        requirements = [entry for entry in entries if isinstance(entry, str)]  # the others include a group
        lists.append((requirements, groups.get(canonicalize_name(group), ())))
    for requirements, locked in lists:
        for text in requirements:
            with contextlib.suppress(InvalidRequirement, InvalidSpecifier):  # uv accepts a little more
                wanted = Requirement(text)
                if canonicalize_name(wanted.name) != name and not _is_locked(wanted, locked):
                    wanted.url = None  # it may contain a password
                    raise ConfigurationError(
                        f"{path} is out of date: {file.name} now requires {wanted}.",
                        hint="Run `uv lock`, and repeat the command.",
                    )


def _read_lock(path: Path, python: str) -> Source:
    lock = indexes.read_toml(path)
    _reject_outdated_lock(path, lock)
    allowed = SpecifierSet(lock.get("requires-python", ""))
    choices = [_read_python_version(path), RUNNING_PYTHON, *(f"3.{minor}" for minor in range(8, 30))]
    for version in [python] if python else filter(None, choices):
        if any(f"{version}.{patch}" in allowed for patch in (0, 99)):
            break
    else:
        raise ConfigurationError(
            f"{path} requires Python {allowed}, but this program runs on {RUNNING_PYTHON}."
        )
    try:
        exported = _run_uv(path, "export", "--frozen", "--offline", "--no-header")
    except UnavailableError as error:
        raise ConfigurationError(f"Cannot read {path}: {error}") from None
    return _describe_pins(path, version, exported, indexes.read_registries(path))


def _resolve_locally(path: Path, python: str, lines: list[_Line]) -> Source:
    """Find out which index has each package, because the nodes cannot ask one that needs credentials."""
    options = ["--universal", f"--python-version={python}", "--emit-index-annotation", "--no-annotate"]
    default, extra = indexes.find_configured_indexes()  # uv does not read pip's settings
    variables = {"UV_INDEX": " ".join(extra)}
    if not any(line.option == "--index-url" for line in lines):
        variables["UV_DEFAULT_INDEX"] = default
    try:
        pins = _run_uv(path, "pip", "compile", *options, "--no-header", str(path), variables=variables)
    except UnavailableError as error:
        raise ConfigurationError(f"Cannot resolve {path}: {error}") from None
    urls = (os.path.expandvars(line.text) for line in lines if line.option in _INDEX_OPTIONS)
    private = {indexes.remove_credentials(url).rstrip("/"): url for url in [default, *extra, *urls]}
    registries = {}
    for name, version, annotated in re.findall(r"(?m)^([\w.-]+)==([^\s;]+).*\n\s*# from (\S+)", pins):
        url = indexes.remove_credentials(annotated).rstrip("/").removeprefix("file://")
        registries[name, version] = private.get(url, url)
    return _describe_pins(path, python, pins, registries)


def _describe_pins(path: Path, python: str, pins: str, registries: Mapping[tuple[str, str], str]) -> Source:
    source = Source(python)
    for line in _split(path, pins):
        package = _parse_package(line, python)
        version = re.match(r"[\w.-]+==([^\s;]+)", line.text)
        registry = registries.get((package.name, version[1]), "") if version else ""
        if registry and not indexes.is_public(registry):
            copy = _download_later(line.text, registry, path, python)
            if "://" in registry and indexes.may_share(registry):
                package = replace(package, index=indexes.remove_credentials(registry), copy=copy)
            else:
                package = Package(package.name, copy=copy)
        source.packages.append(package)
    return source


def _download_later(requirement: str, index: str, path: Path, python: str) -> Upload:
    revision = "" if index else _read(path)  # a branch is fetched again when the file changes
    key = compute_key("upload", indexes.remove_credentials(f"{requirement} {index} {revision}"), python)
    return Upload(key, partial(_download, requirement, index, path, python))


def _download(
    requirement: str, index: str, path: Path, python: str, scratch: Path, machine: str
) -> dict[str, Path]:
    """Fetch a package for the node with the user's credentials, which thus stay on the local host."""
    target = scratch / "installed"
    platform = [f"--python-version={python}", f"--python-platform={machine}-manylinux_2_34"]
    options = ["--no-deps", "--no-sources", f"--python={sys.executable}", f"--target={target}", *platform]
    variables = {}
    if "://" in index:  # this takes precedence over the user's settings, which may still have its password
        variables = {"UV_INDEX": index, "UV_INDEX_STRATEGY": "first-index"}
    elif index:
        options += ["--no-index", f"--find-links={index}"]
    _run_uv(path, "pip", "install", *options, "-r", "-", stdin=requirement, variables=variables)
    for distribution in importlib.metadata.distributions(path=[str(target)]):
        return uploads.repack(distribution, scratch, machine)
    raise UnavailableError("it is not meant for Linux")


def _run_uv(path: Path, *args: str, stdin: str = "", variables: Mapping[str, str] | None = None) -> str:
    """Run the local uv in the directory of `path`, and return its output."""
    program = shutil.which("uv") or shutil.which("uv", path=Path(sys.executable).parent)
    if not program:
        raise UnavailableError("this needs uv on the local host; install it with `pip install uv`")
    try:
        done = subprocess.run(
            [program, *args, "--color=never"],
            input=stdin,
            capture_output=True,
            errors="replace",
            cwd=path.parent,
            env=os.environ | {name: value for name, value in (variables or {}).items() if value},
            timeout=_UV_TIMEOUT,
            check=False,
        )
    except subprocess.TimeoutExpired:
        raise UnavailableError(f"uv did not finish within {_UV_TIMEOUT} s") from None
    if done.returncode:
        raise UnavailableError(indexes.remove_credentials(" ".join(done.stderr.split()))[-500:])
    return done.stdout
