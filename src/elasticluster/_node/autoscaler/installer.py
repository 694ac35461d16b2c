# ruff: noqa: T201 - runs on nodes
"""Installs, upgrades and removes the managed autoscaler on the frontend. Runs as root, on Python 3.8.

Standard input holds one request: a line of JSON and, for some verbs, a tar archive. Every verb is idempotent.
Software and inputs are unpacked beside those in use, so a verb that fails leaves the service working.
"""

from __future__ import annotations

import contextlib
import fcntl
import hashlib
import json
import os
import pwd
import shutil
import subprocess
import sys
import tarfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from elasticluster.playbooks.nodelib import update_file

ACCOUNT = "elasticluster"
UNIT = "elasticluster-autoscaler.service"
MODULE = "elasticluster.cluster._managed.service"

HOME = Path("/var/lib/elasticluster-autoscaler")
STORAGE = HOME / "storage"
IDENTITY = HOME / "identity"
INPUTS = HOME / "inputs"
KEY = HOME / "key"
SETTINGS = HOME / "service.json"
VERSIONS = Path("/opt/elasticluster")
CURRENT = VERSIONS / "current"
RUNTIME = Path("/run/elasticluster-autoscaler")
RESUMED = RUNTIME / "resumed"  # absent after a boot, until the service may act
LOCK_FILE = "requirements.txt"

UNITS = Path("/etc/systemd/system")
METADATA_UNIT = "elasticluster-metadata.service"
METADATA_RULES = Path("/etc/elasticluster/metadata.nft")
METADATA_DROP_IN = UNITS / "nftables.service.d/elasticluster-metadata.conf"

_COMPLETE = ".complete"
_LIMIT_REACHED = "/run/elasticluster-limits/reason"
_HEADER = "# Written by ElastiCluster: do not edit here.\n"
_SERVICE = f"""{_HEADER}[Unit]
Description=ElastiCluster autoscaler
Wants=network-online.target {METADATA_UNIT}
After=network-online.target {METADATA_UNIT}
StartLimitIntervalSec=0

[Service]
User={ACCOUNT}
WorkingDirectory={HOME}
EnvironmentFile=-/etc/environment
Environment=TMPDIR={RUNTIME}
ExecStart={CURRENT}/bin/python -I -m {MODULE} serve
ExecStopPost=-/bin/sh -c '[ ! -e {_LIMIT_REACHED} ] || exec {CURRENT}/bin/python -I -m {MODULE} shut-down'
Restart=always
RestartSec=5
# The record is gone.
RestartPreventExitStatus=66
SuccessExitStatus=66
KillMode=mixed
TimeoutStopSec=60
RuntimeDirectory={RUNTIME.name}
RuntimeDirectoryMode=0700
RuntimeDirectoryPreserve=yes
OOMScoreAdjust=-900
OOMPolicy=continue

[Install]
WantedBy=multi-user.target
"""
_METADATA_SERVICE = """[Unit]
Description=Keep the autoscaler's cloud identity from other users
DefaultDependencies=no
Wants=network-pre.target
Before=network-pre.target sysinit.target

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart={load}

[Install]
WantedBy=sysinit.target
"""
_RESTORE = """# This service flushes all tables, so restore ours.
[Service]
ExecStartPost={load}
ExecReload={load}
ExecStopPost={load}
"""
_DELETE_TABLE = "add table inet elasticluster-metadata\ndelete table inet elasticluster-metadata\n"
# The same addresses may serve DNS and NTP. Besides HTTP, Google's also offer ALTS handshakes as the instance.
_TABLE = """table inet elasticluster-metadata {{
    chain metadata {{
        tcp dport != 53 ip daddr 169.254.169.254 reject
        tcp dport != 53 ip6 daddr {{ fd00:ec2::254, fd20:ce::254, fe80::a9fe:a9fe }} reject
    }}
    chain output {{
        type filter hook output priority -10; policy accept;
        meta skuid != {{ {uids} }} jump metadata
    }}
    chain forward {{
        type filter hook forward priority -10; policy accept;
        jump metadata
    }}
}}
"""
_NOT_IMPORTED = (
    r"/site-packages/(ansible/modules|ansible_test|elasticluster/playbooks/.*/files"
    r"|markdown_it|narwhals|pip|_?plotly\w*|pygments|rich|setuptools)/"
)
_APT = ("apt-get", "-qq", "-y", "-o", "DPkg::Lock::Timeout=300", "-o", "Acquire::Retries=3")
_PYTHONS = ("python3", "python3.12", "python3.13", "python3.11")
_IS_SUPPORTED = (
    "import ensurepip, sys; sys.exit(sys.version_info < (3, 11) or sys.version_info[3] != 'final')"
)


class InstallError(Exception):
    """A step failed. The message is for the user."""


def run(*command: str | Path, stdin: str = "", environment: dict[str, str] | None = None) -> str:
    done = subprocess.run(
        [*map(str, command)],
        input=stdin,
        env={**os.environ, **(environment or {})},
        capture_output=True,
        errors="replace",
        check=False,
    )
    if done.returncode:
        lines = (done.stderr.strip() or done.stdout.strip()).splitlines()[-3:]
        reason = "; ".join(lines) or f"exit status {done.returncode}"
        raise InstallError(f"{Path(command[0]).name} failed: {reason}")
    return done.stdout


def succeeds(*command: str) -> bool:
    try:
        run(*command)
    except (InstallError, OSError):
        return False
    return True


def write(path: Path, text: str) -> bool:
    """Replace a file atomically; return whether it changed."""
    path.parent.mkdir(parents=True, exist_ok=True)
    return update_file(path, text)


@contextlib.contextmanager
def as_account() -> Iterator[None]:
    """Create private files as the service's account, whose symbolic links root must not follow."""
    account, mask = pwd.getpwnam(ACCOUNT), os.umask(0o077)
    os.setegid(account.pw_gid)
    os.seteuid(account.pw_uid)
    try:
        yield
    finally:
        os.seteuid(0)
        os.setegid(0)
        os.umask(mask)


def run_as_account(*command: str | Path, stdin: str = "") -> str:
    return run("runuser", "-u", ACCOUNT, "--", *command, stdin=stdin)


def update_package_lists(attempts: int = 60) -> None:
    """Wait for a first boot's automatic update, because apt itself waits only for the dpkg lock."""
    for left in reversed(range(attempts)):
        try:
            run(*_APT, "update", environment={"LC_ALL": "C"})
        except InstallError as error:
            if not (left and "Unable to lock directory" in str(error)):
                raise
            time.sleep(5)
        else:
            return


def install_package(debian: str, redhat: str) -> None:
    if shutil.which("apt-get"):
        update_package_lists()
        quiet = {"DEBIAN_FRONTEND": "noninteractive"}
        run(*_APT, "install", "--no-install-recommends", debian, environment=quiet)
    else:
        run("dnf", "install", "-q", "-y", "--setopt=install_weak_deps=False", redhat)


def create_account() -> int:
    """Create the service's account and home directory, and return its UID."""
    if not succeeds("getent", "passwd", ACCOUNT):
        options = ("--system", "--user-group", "--no-create-home", "--shell", "/usr/sbin/nologin")
        run("useradd", *options, "--home-dir", HOME, ACCOUNT)
    account = pwd.getpwnam(ACCOUNT)
    if Path(account.pw_dir) != HOME:
        raise InstallError(f"it needs the account name '{ACCOUNT}', but that user already exists")
    for directory in (HOME, RUNTIME):
        directory.mkdir(mode=0o700, exist_ok=True)
        os.chown(directory, account.pw_uid, account.pw_gid)
    with as_account():
        for directory in (STORAGE, IDENTITY, INPUTS):
            directory.mkdir(exist_ok=True)
    return account.pw_uid


def format_metadata_rules(uid: int) -> str:
    """Return an nftables script that lets only root and `uid` reach the metadata service."""
    return _HEADER + _DELETE_TABLE + _TABLE.format(uids=", ".join(map(str, sorted({0, uid}))))


def block_metadata(uid: int) -> None:
    if not shutil.which("nft"):
        install_package("nftables", "nftables")
    rules, load = format_metadata_rules(uid), f"{shutil.which('nft')} --file {METADATA_RULES}"
    run("nft", "--file", "-", stdin=rules)
    write(METADATA_RULES, rules)
    write(METADATA_DROP_IN, _HEADER + _RESTORE.format(load=load))
    write(UNITS / METADATA_UNIT, _HEADER + _METADATA_SERVICE.format(load=load))
    run("systemctl", "enable", "--quiet", METADATA_UNIT)


def create_key() -> str:
    """Generate the service's SSH key unless it has one, and return the public key."""
    new = KEY.with_suffix(".new")
    if not KEY.exists():
        new.unlink(missing_ok=True)
        run_as_account("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "", "-f", new)
        run("sync", new)
        new.replace(KEY)
        new.with_suffix(".new.pub").unlink()
    return " ".join(run_as_account("ssh-keygen", "-y", "-f", KEY).split()[:2])


def protect(proxy: str) -> None:
    """Admit only root. Creating the account before the first setup could shift other system accounts' IDs."""
    if proxy:
        os.environ.update(http_proxy=proxy, https_proxy=proxy)
    block_metadata(0)


def fingerprint(directory: Path) -> str:
    """Return a digest of the names and sizes of the files in a directory, which reveals most damage."""
    total = hashlib.sha256()
    for root, names, files in os.walk(directory):
        names[:] = sorted({*names} - {"__pycache__"})
        for name in sorted({*files} - {_COMPLETE}):
            path = Path(root, name)
            total.update(os.fsencode(f"{path.relative_to(directory)} {path.lstat().st_size}\0"))
    return total.hexdigest()


def is_intact(directory: Path) -> bool:
    """Return whether :func:`building` has completed a directory, and its files are unchanged."""
    marker = directory / _COMPLETE
    return marker.exists() and marker.read_bytes() == fingerprint(directory).encode()


def is_usable(root: Path) -> bool:
    """Return whether a version is intact and starts. A system upgrade may have replaced its Python."""
    check = (str(root / "bin/python"), "-I", "-c", "import elasticluster.state.server")
    return is_intact(root) and succeeds("runuser", "-u", ACCOUNT, "--", *check)


def prepare(software: str, inputs: str) -> dict[str, Any]:
    """Create the account, the metadata rule and the key; report whether the given digests are present."""
    block_metadata(create_account())
    return {
        "public_key": create_key(),
        "has_software": is_usable(VERSIONS / software),
        "has_inputs": is_intact(INPUTS / inputs),
    }


def find_python() -> str:
    for attempt in range(2):
        if attempt:
            install_package("python3-venv", "python3.12")
        for name in _PYTHONS:
            if succeeds(name, "-I", "-c", _IS_SUPPORTED):
                return name
    raise InstallError(f"it needs Python 3.11 or later, but the image has {run('python3', '-V').strip()}")


@contextlib.contextmanager
def building(directory: Path) -> Iterator[Path]:
    """Yield an empty directory, which replaces `directory` once its contents are complete and on disk."""
    new, old = directory.with_name(".building"), directory.with_name(".replaced")
    delete(new)
    new.mkdir(parents=True)
    try:
        yield new
        run("sync", "--file-system", new)
        write(new / _COMPLETE, fingerprint(new))
    except BaseException:
        delete(new)
        raise
    delete(old)
    if directory.exists():
        directory.rename(old)
    new.rename(directory)
    delete(old)


def delete(path: Path) -> None:
    if path.is_dir() and not path.is_symlink():
        shutil.rmtree(path)
    else:
        path.unlink(missing_ok=True)


def unpack(directory: Path, count: int) -> None:
    """Extract the `count` regular files that follow the request."""
    with tarfile.open(fileobj=sys.stdin.buffer, mode="r|gz") as archive:
        for member in archive:
            path, content = directory / member.name, archive.extractfile(member)
            path.parent.mkdir(parents=True, exist_ok=True)
            if content:
                with path.open("wb") as file:
                    shutil.copyfileobj(content, file)
                path.chmod(member.mode)
        if len(archive.getmembers()) != count:  # tarfile accepts an archive that ends between two files
            raise InstallError("the upload was cut short")


def install(software: str, count: int, proxy: str) -> None:
    """Create a virtual environment with the uploaded package and the dependencies in its lock file."""
    python = find_python()
    with building(VERSIONS / software) as root:  # which breaks its scripts, so use only `bin/python -m`
        run(python, "-I", "-m", "venv", root)
        [packages] = root.glob("lib/python*/site-packages")
        unpack(packages, count)
        (packages / LOCK_FILE).replace(root / LOCK_FILE)
        pip = (root / "bin/python", "-I", "-m", "pip", "install", "--quiet", "--disable-pip-version-check")
        options = ("--require-hashes", "--no-deps", "--only-binary=:all:", "--no-compile", "--no-cache-dir")
        run(*pip, *options, "-r", root / LOCK_FILE, environment={"PIP_PROXY": proxy} if proxy else {})
        # The service cannot write bytecode here.
        run(root / "bin/python", "-I", "-m", "compileall", "-qq", "-j0", "-x", _NOT_IMPORTED, packages)


def upload(inputs: str, count: int) -> None:
    with as_account(), building(INPUTS / inputs) as directory:
        unpack(directory, count)


def store_identity(files: dict[str, str]) -> None:
    with as_account():
        for name, text in files.items():
            write(IDENTITY / name, text)


def verify(software: str, trial: dict[str, Any]) -> Any:
    """Let the given version check its settings and plan a round, without changing anything."""
    python = VERSIONS / software / "bin/python"
    return json.loads(run_as_account(python, "-I", "-m", MODULE, "verify", stdin=json.dumps(trial)))


def activate(software: str, settings: dict[str, Any]) -> None:
    with as_account():
        write(SETTINGS, json.dumps(settings, indent=1))
    switch(software)


def repair(software: str, count: int, proxy: str) -> None:
    """If the current version is broken, replace it with the given one."""
    if not is_usable(CURRENT.resolve()):
        install(software, count, proxy)
        switch(software)


def switch(software: str) -> None:
    """Make a version the current one. The previous version is kept: a command may be using it."""
    previous, link = CURRENT.resolve(), VERSIONS / ".new"
    if previous != VERSIONS / software:
        link.unlink(missing_ok=True)
        link.symlink_to(software)
        link.replace(CURRENT)
        if (UNITS / UNIT).exists():  # it would import modules of both versions
            run("systemctl", "try-restart", UNIT)
        for directory in {*VERSIONS.iterdir()} - {CURRENT, VERSIONS / software, previous}:
            delete(directory)


def start(inputs: str) -> None:
    """Start or restart the service, now and at every boot. If `inputs` is given, delete all others."""
    write(UNITS / UNIT, _SERVICE)
    with as_account():
        RESUMED.touch()
    run("systemctl", "enable", "--quiet", UNIT)
    run("systemctl", "restart", UNIT)
    with as_account():
        for directory in {*INPUTS.iterdir()} - {INPUTS / inputs} if inputs else ():
            delete(directory)


def stop() -> None:
    if (UNITS / UNIT).exists():
        run("systemctl", "disable", "--quiet", "--now", UNIT)


def uninstall(*, unblock: bool) -> None:
    """Delete the service with its key and secrets and, if `unblock` is set, the metadata rule."""
    stop()
    (UNITS / UNIT).unlink(missing_ok=True)
    for directory in (HOME, VERSIONS, RUNTIME):
        delete(directory)
    if unblock:  # the account stays, so that no other user gets a UID that a rule may name
        METADATA_DROP_IN.unlink(missing_ok=True)
        if (UNITS / METADATA_UNIT).exists():
            run("nft", "--file", "-", stdin=_DELETE_TABLE)
            run("systemctl", "disable", "--quiet", "--now", METADATA_UNIT)
            (UNITS / METADATA_UNIT).unlink()
        METADATA_RULES.unlink(missing_ok=True)
    run("systemctl", "daemon-reload")


_VERBS: list[Callable[..., Any]]
_VERBS = [protect, prepare, install, upload, store_identity, verify, activate, repair, start, stop, uninstall]


def main() -> None:
    request = json.loads(sys.stdin.buffer.readline())
    verb = next(verb for verb in _VERBS if verb.__name__ == request["verb"])
    try:
        with Path("/run/elasticluster-installer.lock").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)  # the request of a killed command may still be running
            print(json.dumps(verb(**request["args"]) or {}))
    except (InstallError, OSError, EOFError, tarfile.TarError) as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main()
