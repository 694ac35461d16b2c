# ruff: noqa: INP001 - runs on nodes
"""Create or update a conda environment with micromamba.

The argument is the environment's directory. Standard input is the request built in ``tasks/conda.yml``.

An existing environment is changed in a copy, which takes its place only when it is complete. An environment
contains its own path, so the installer sees the copy at that path, in a private mount namespace.
"""

from __future__ import annotations

import contextlib
import ctypes
import fcntl
import hashlib
import json
import os
import platform
import re
import shutil
import sys
import tempfile
from pathlib import Path
from typing import Any, NamedTuple

from elasticluster.playbooks.nodelib import report, run

MICROMAMBA = Path("/usr/local/bin/micromamba")
LOCK_FILE = "elasticluster-lock.json"
UNUSED_FILE = "elasticluster-unused"  # marks an image's environment, on which nobody has built anything yet
TIMEOUT = 1700  # seconds; just below the task's timeout

# The distributions do not package micromamba. py-rattler, the conda project's client library, can be
# installed with pip. It selects the build for this architecture and verifies its checksum.
RATTLER = "py-rattler==0.30.*"
INSTALL_WITH_RATTLER = """
import asyncio, os, sys
sys.path.insert(0, "library")
from rattler import Gateway, VirtualPackage, install, solve

async def fetch(channel, prefix, *specs):
    options = {"gateway": Gateway(cache_dir="index"), "virtual_packages": VirtualPackage.detect()}
    records = await solve([channel], list(specs), **options)
    await install(records, os.path.abspath(prefix), os.path.abspath("cache"), show_progress=False)

asyncio.run(fetch(input(), *sys.argv[1:]))
os._exit(0)  # do not wait for the library's threads
"""


_NAMES_PYTHON_RE = re.compile(r"(\S+::)?python(\s*[ =<>!~\[]|-freethreading|-gil)")
NOT_FREE_THREADED = "python[build='^.*[^t]$']"
_AT_FDCWD, _RENAME_EXCHANGE = -100, 2  # renameat2(2)


class UnsolvableError(SystemExit):
    """No set of packages satisfies the request."""


class Versions(NamedTuple):
    """An environment's versions.

    Attributes:
        conda, pip: the packages, as ``NAME==VERSION``.
        python: a pattern for the Pythons that can load its packages, such as ``3.12.*`` or
            ``3.14.* *_cp314``, which excludes the free-threaded build. It is empty without Python.
    """

    conda: list[str]
    pip: list[str]
    python: str = ""

    def has_python(self, pattern: str) -> bool:
        return pattern in (self.python, self.python.partition(" ")[0])

    def contradicts(self, other: Versions) -> bool:
        """Return whether a package that both have is at different versions."""
        for ours, theirs in ((self.conda, other.conda), (self.pip, other.pip)):
            names = {pin.partition("==")[0] for pin in theirs}
            if any(pin.partition("==")[0] in names for pin in {*ours} - {*theirs}):
                return True
        return False


def summarize_error(log: str) -> str:
    """Return one line that names the unknown packages or the cause of the failure."""
    unknown = re.findall(r"─ (.+?)(?: =\* \*)?,? (?:which )?does not exist", log)
    unknown += re.findall(r"No matching distribution found for (\S+)", log)
    network = re.search(r"Download error.*|Could not fetch URL.*|connection broken by.*", log)
    if network:
        return f"{network[0]}; check common_proxy_url, common_ca_certificate and conda_mirror"
    if unknown:
        advice = "check the name and version"
        if any(re.search(r"\S \S+ \w", spec) for spec in unknown):
            advice = "a build string fits only one platform, so use `conda env export --from-history`"
        elif "does not exist" in log:
            advice += (
                ", and export an environment from another platform with `conda env export --from-history`"
            )
        return f"package not found: {', '.join(dict.fromkeys(unknown))}; {advice}"
    return " ".join(re.sub("[│├└─]", "", log).split())[-600:]


def run_step(action: str, *command: str, stdin: str = "") -> str:
    result = run(*command, timeout=TIMEOUT, stdin=stdin)
    if result.error:
        log = result.error if result.timed_out else result.stdout + result.stderr or result.error
        log = re.sub(r"(?<=://)[^/\s]+(?=@)|(?<=/t/)[^/\s]+|(?<=\?)\S+=\S+", "****", log)
        failure = UnsolvableError if "Could not solve for environment specs" in log else SystemExit
        raise failure(f"{log}\ncould not {action}: {summarize_error(log)}")
    return result.stdout


def install_micromamba(python: str, mirror: str) -> None:
    action = "download micromamba (or set conda_micromamba to a local copy)"
    options = ["--quiet", "--no-cache-dir", "--no-compile", "--only-binary=:all:", "--retries=2"]
    run_step(action, python, "-m", "pip", "install", *options, "--target=library", RATTLER)
    channel = f"{mirror}/conda-forge" if mirror else "conda-forge"
    run_step(action, python, "-I", "-c", INSTALL_WITH_RATTLER, "bootstrap", "micromamba 2.9.*", stdin=channel)
    partial = MICROMAMBA.with_name(".micromamba.new")
    shutil.copy("bootstrap/bin/micromamba", partial)
    partial.chmod(0o755)
    partial.replace(MICROMAMBA)


class Installer:
    """Installs a request's packages. It keeps its files in the current directory."""

    def __init__(self, prefix: Path, request: dict[str, Any]) -> None:
        self.prefix, self._spec, self._mirror = prefix, request["spec"], request["mirror"].rstrip("/")
        os.environ.update(request["proxy"], TMPDIR=str(Path.cwd()), XDG_CACHE_HOME=str(Path.cwd()))
        if "SSL_CERT_FILE" in os.environ:
            os.environ["MAMBA_SSL_VERIFY"] = os.environ["SSL_CERT_FILE"]
        # pip keeps the checkouts of editable packages in PIP_SRC, and would prompt before replacing one.
        os.environ.update(PIP_SRC=str(prefix / "src"), PIP_EXISTS_ACTION="w", PYTHONNOUSERSITE="1")
        os.environ.update(PIP_CONSTRAINT=str(Path("constraints.txt").absolute()))
        Path("constraints.txt").touch()
        if not shutil.which("micromamba"):
            install_micromamba(request["python"], self._mirror)

    def build(self, python: str, pins: Versions) -> Path:
        """Install the packages without changing an existing environment, and return their directory.

        Args:
            python: the pattern for Python, if any; see :class:`Versions`.
        """
        directory = get_sibling(self.prefix, "next")
        remove(directory)
        installed = list_versions(self.prefix)
        # micromamba cannot move installed packages to another Python without its cache of them.
        if (self.prefix / LOCK_FILE).exists() and (not installed.python or installed.has_python(python)):
            link_copy(self.prefix, directory)
        else:
            (directory / "conda-meta").mkdir(parents=True)
            for path in self.prefix.glob("*"):  # settings and nested environments
                if path.is_file() or path.name == "envs":
                    link_copy(path, directory / path.name)
        history = directory / "conda-meta/history"
        earlier = history.read_bytes() if history.exists() else b""
        for path in (directory / LOCK_FILE, directory / UNUSED_FILE, history):
            path.unlink(missing_ok=True)  # writing to it would change the original
        history.write_bytes(earlier)
        if not self.prefix.exists():
            directory = directory.rename(self.prefix)

        Path("constraints.txt").write_text("\n".join(pins.pip))
        conda_pins = [*pins.conda, *([f"python {python}"] if python else [])]
        kept = ["python"] if python and installed.python else []  # or a conflict is solved by removing it
        spec = {**self._spec, "dependencies": [*kept, *self._spec["dependencies"]]}
        command = self._prepare("install", self.prefix, spec, conda_pins)
        try:
            self._run_in(directory, "install the conda packages", *command)
            if (directory / "bin/python").exists():
                self._run_in(directory, "start the new Python", f"{self.prefix}/bin/python", "-Ic", "pass")
        except SystemExit:
            remove(directory)
            raise
        return directory

    def allows(self, python: str) -> bool:
        """Return whether the versions of Python that the request itself names include this one."""
        entries = (entry for entry in self._spec["dependencies"] if isinstance(entry, str))
        named = [entry for entry in entries if _NAMES_PYTHON_RE.match(entry)]
        try:
            return not named or bool(self.solve(named, f"python {python}"))
        except UnsolvableError:
            return False

    def solve(self, dependencies: list[str] | None, pin: str) -> str:
        """Return the Python version that a new environment would get; by default, with all packages."""
        spec = {**self._spec, "dependencies": dependencies or self._spec["dependencies"]}
        command = self._prepare("create", Path("trial").absolute(), spec, [pin])
        plan = run_step("install the conda packages", *command, "--dry-run")
        match = re.search(r"^\s*\+ python\s+(\d+\.\d+)", plan, re.MULTILINE)
        return match[1] if match else ""

    def _prepare(self, verb: str, prefix: Path, spec: dict[str, Any], pins: list[str]) -> list[str]:
        settings = {"pinned_packages": pins, **({"channel_alias": self._mirror} if self._mirror else {})}
        Path("condarc.yml").write_text(json.dumps(settings))
        Path("environment.yml").write_text(json.dumps(spec))
        options = ["--yes", "--no-py-pin", "--rc-file=condarc.yml", f"--root-prefix={Path.cwd()}/root"]
        return ["micromamba", verb, *options, f"--prefix={prefix}", "--file=environment.yml"]

    def _run_in(self, directory: Path, action: str, *command: str) -> None:
        script = 'mount --bind "$1" "$2" && shift 2 && exec "$@"'
        wrapper = ["unshare", "--mount", "sh", "-c", script, "sh", str(directory), str(self.prefix)]
        run_step(action, *([] if directory == self.prefix else wrapper), *command)


def get_sibling(prefix: Path, purpose: str) -> Path:
    real = prefix.resolve()
    return real.with_name(f".{real.name}.{purpose}")


def remove(directory: Path) -> None:
    if directory.exists():
        shutil.rmtree(directory)


def link_copy(source: Path, destination: Path) -> None:
    """Hard links suffice, because the installers replace files instead of overwriting them."""
    run_step("copy the environment", "cp", "--archive", "--link", str(source.resolve()), str(destination))


def switch(prefix: Path, directory: Path) -> None:
    """Put `directory` in the environment's place, in one step if the file system can."""
    paths = _AT_FDCWD, bytes(directory), _AT_FDCWD, bytes(prefix.resolve())
    if ctypes.CDLL(None).renameat2(*paths, _RENAME_EXCHANGE):  # a container cannot move its image's directory
        directory.rename(get_sibling(prefix, "ready"))
    finish_switch(prefix)


def finish_switch(prefix: Path) -> None:
    """Complete a switch that takes several steps, and delete what this or an interrupted run has left."""
    if (ready := get_sibling(prefix, "ready")).exists():
        remove(prefix.resolve())
        ready.rename(prefix.resolve())
    remove(get_sibling(prefix, "next"))


def list_versions(prefix: Path) -> Versions:
    conda = sorted("==".join(path.stem.rsplit("-", 2)[:2]) for path in prefix.glob("conda-meta/*.json"))
    installers = prefix.glob("lib/python*/site-packages/*.dist-info/INSTALLER")
    from_pip = (path.parent for path in installers if path.read_text().strip() == "pip")
    from_index = {path.stem for path in from_pip if not (path / "direct_url.json").exists()}
    pip = sorted("==".join(name.rsplit("-", 1)) for name in from_index)
    builds = (path.stem for path in prefix.glob("conda-meta/python-[0-9]*.json"))
    abi = re.search(r"_cp\d+t?$", next(builds, ""))
    return Versions(conda, pip, find_python(conda) + (f" *{abi[0]}" if abi else ""))


def find_python(conda: list[str]) -> str:
    matches = (re.match(r"python==(\d+\.\d+)", pin) for pin in conda)
    return next((f"{match[1]}.*" for match in matches if match), "")


def lacks_checkouts(prefix: Path) -> bool:
    """Return whether an editable package was installed from a temporary directory, by an earlier release."""
    records = prefix.glob("lib/python*/site-packages/*.dist-info/direct_url.json")
    return any(f"{prefix.parent}/.conda-" in path.read_text() for path in records)


def parse_lock(text: str) -> dict[str, Any]:
    """Parse a lock file, whose first key is the digest of the request and of the node's platform."""
    with contextlib.suppress(ValueError, TypeError):
        return dict(json.loads(text))
    return {}


def get_versions(lock: dict[str, Any]) -> Versions:
    conda: list[str] = next(iter(lock.values()), [])
    return Versions(conda, lock.get("pip", []), lock.get("python") or find_python(conda))


def hash_value(value: object) -> str:
    return hashlib.sha256(json.dumps(value, sort_keys=True).encode()).hexdigest()


def build_freely(installer: Installer, locks: list[dict[str, Any]]) -> Path:
    """Build an environment that no other node has yet, with the Python that users may have built on."""
    prefix, unpinned = installer.prefix, Versions([], [])
    python = list_versions(prefix).python
    is_used = bool(python) and not (prefix / UNUSED_FILE).exists()
    if not is_used:  # the home directories, and so their virtual environments, are shared
        python = next(filter(None, (get_versions(lock).python for lock in locks)), python)
    if python and installer.allows(python):
        try:
            return installer.build(python, unpinned)
        except UnsolvableError as error:
            if is_used:
                needed = installer.solve(None, NOT_FREE_THREADED)
                raise SystemExit(f"{error}\n{explain_conflict(python.partition('.*')[0], needed)}") from None
    return installer.build("", unpinned)


def explain_conflict(current: str, needed: str) -> str:
    if needed in ("", current):
        return "could not install the conda packages: they conflict with those that are installed"
    return (
        f"the conda packages are not available for Python {current}, so nothing was changed; to switch, add "
        f"python={needed} to conda_packages, after which users must recreate their virtual environments "
        "and repeat `pip install --user`"
    )


def update(prefix: Path, request: dict[str, Any]) -> dict[str, Any]:
    """Give the environment the request's packages, at the versions of the first lock file that has them."""
    identity = [request["spec"], platform.machine(), platform.libc_ver(), bool(shutil.which("nvidia-smi"))]
    digest, spec = hash_value(identity), hash_value(request["spec"])
    own = parse_lock((prefix / LOCK_FILE).read_text()) if (prefix / LOCK_FILE).exists() else {}
    locks, pins, python = [*map(parse_lock, request["locks"])], Versions([], []), ""
    if model := next((lock for lock in locks if digest in lock or lock.get("spec") == spec), None):
        python = get_versions(model).python  # other hardware may need other builds, but not another Python
        pins = next((get_versions(lock) for lock in locks if digest in lock), pins)
        pins = pins if pins.has_python(python) else Versions([], [])
    installed = list_versions(prefix)
    is_usable = digest in own and (not python or installed.has_python(python)) and not lacks_checkouts(prefix)
    if is_usable and (own.get("pins") == hash_value(pins) or not get_versions(own).contradicts(pins)):
        return {"changed": False}

    with tempfile.TemporaryDirectory(prefix=".conda-", dir=prefix.parent) as scratch:
        os.chdir(scratch)
        try:
            installer = Installer(prefix, request)
            python = installed.python if installed.has_python(python) else python
            directory = installer.build(python, pins) if model else build_freely(installer, locks)
        except SystemExit as error:
            if not is_usable:
                raise
            cause = str(error).splitlines()[-1]  # a node that has its packages may have no network
            text = f"{{nodes}}: the versions of the conda packages differ from the other nodes': {cause}"
            return {"changed": False, "elasticluster_summary": {"not_applied": {"conda versions": text}}}
    versions = list_versions(directory)
    lock = {digest: versions.conda, "pip": versions.pip, "python": versions.python}
    lock.update(spec=spec, pins=hash_value(pins))
    (directory / LOCK_FILE).write_text(json.dumps(lock))
    if directory != prefix:
        switch(prefix, directory)
    return {"changed": True}


def main() -> None:
    prefix, request = Path(sys.argv[1]), json.load(sys.stdin)
    fcntl.flock(os.open(prefix.parent, os.O_RDONLY), fcntl.LOCK_EX)  # an interrupted setup's run may go on
    finish_switch(prefix)
    result = update(prefix, request)
    if request.get("is_image"):
        (prefix / UNUSED_FILE).touch()
    else:
        (prefix / UNUSED_FILE).unlink(missing_ok=True)
    report(**result)


if __name__ == "__main__":
    main()
