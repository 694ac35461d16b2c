# ruff: noqa: INP001, T201 - runs on nodes
"""Create or update a conda environment with micromamba, and print "changed" unless it was up to date.

The argument is the environment's directory. Standard input is the request built in ``tasks/conda.yml``.
"""

from __future__ import annotations

import hashlib
import json
import os
import platform
import re
import shutil
import sys
import tempfile
from pathlib import Path
from typing import Any

from elasticluster.playbooks.nodelib import run

MICROMAMBA = Path("/usr/local/bin/micromamba")
LOCK_FILE = "elasticluster-lock.json"
TIMEOUT = 1700  # seconds; just below the task's timeout

# The distributions do not package micromamba. py-rattler, the conda project's client library, can be
# installed with pip. It selects the build for this architecture and verifies its checksum.
RATTLER = "py-rattler==0.30.*"
FETCH_MICROMAMBA = """
import asyncio, os, sys
sys.path.insert(0, "library")
from rattler import Gateway, VirtualPackage, install, solve

async def fetch(channel):
    options = {"gateway": Gateway(cache_dir="index"), "virtual_packages": VirtualPackage.detect()}
    records = await solve([channel], ["micromamba 2.9.*"], **options)
    await install(records, os.path.abspath("bootstrap"), os.path.abspath("cache"), show_progress=False)

asyncio.run(fetch(input()))
os._exit(0)  # do not wait for the library's threads
"""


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


def run_step(action: str, *command: str, stdin: str = "") -> None:
    result = run(*command, timeout=TIMEOUT, stdin=stdin)
    if result.error:
        log = result.error if result.timed_out else result.stdout + result.stderr or result.error
        log = re.sub(r"(?<=://)[^/\s]+(?=@)|(?<=/t/)[^/\s]+|(?<=\?)\S+=\S+", "****", log)
        sys.exit(f"{log}\ncould not {action}: {summarize_error(log)}")


def install_micromamba(python: str, mirror: str) -> None:
    action = "download micromamba (or set conda_micromamba to a local copy)"
    options = ["--quiet", "--no-cache-dir", "--no-compile", "--only-binary=:all:", "--retries=2"]
    run_step(action, python, "-m", "pip", "install", *options, "--target=library", RATTLER)
    channel = f"{mirror}/conda-forge" if mirror else "conda-forge"
    run_step(action, python, "-I", "-c", FETCH_MICROMAMBA, stdin=channel)
    partial = MICROMAMBA.with_name(".micromamba.new")
    shutil.copy("bootstrap/bin/micromamba", partial)
    partial.chmod(0o755)
    partial.replace(MICROMAMBA)


def install_packages(prefix: Path, spec: dict[str, Any], mirror: str, pins: list[str]) -> None:
    settings = {"pinned_packages": pins, **({"channel_alias": mirror} if mirror else {})}
    Path("condarc.yml").write_text(json.dumps(settings))
    Path("environment.yml").write_text(json.dumps(spec))
    verb = "install" if (prefix / "conda-meta").is_dir() else "create"
    options = ["--yes", "--no-py-pin", "--rc-file=condarc.yml", f"--root-prefix={Path.cwd()}/root"]
    command = ["micromamba", verb, *options, f"--prefix={prefix}", "--file=environment.yml"]
    # pip keeps the checkouts of editable packages in PIP_SRC, and would prompt before replacing one.
    os.environ.update(PIP_SRC=str(prefix / "src"), PIP_EXISTS_ACTION="w", PYTHONNOUSERSITE="1")
    run_step("install the conda packages", *command)


def lacks_checkouts(prefix: Path) -> bool:
    """Return whether an editable package was installed from a temporary directory, by an earlier release."""
    records = prefix.glob("lib/python*/site-packages/*.dist-info/direct_url.json")
    return any(f"{prefix.parent}/.conda-" in path.read_text() for path in records)


def read_pins(lock: str, digest: str) -> list[str]:
    """Return the package versions in a lock file, or nothing if it is invalid or for another request."""
    try:
        return list(json.loads(lock)[digest])
    except (ValueError, KeyError):
        return []


def main() -> None:
    prefix, request = Path(sys.argv[1]), json.load(sys.stdin)
    lock, mirror = prefix / LOCK_FILE, request["mirror"].rstrip("/")
    identity = [request["spec"], platform.machine(), platform.libc_ver(), bool(shutil.which("nvidia-smi"))]
    digest = hashlib.sha256(json.dumps(identity, sort_keys=True).encode()).hexdigest()
    if lock.exists() and read_pins(lock.read_text(), digest) and not lacks_checkouts(prefix):
        return
    pins: list[str] = next(filter(None, (read_pins(text, digest) for text in request["locks"])), [])
    os.environ.update(request["proxy"])
    if "SSL_CERT_FILE" in os.environ:
        os.environ["MAMBA_SSL_VERIFY"] = os.environ["SSL_CERT_FILE"]
    # On the same file system, packages are hard-linked instead of copied.
    with tempfile.TemporaryDirectory(prefix=".conda-", dir=prefix.parent) as directory:
        os.chdir(directory)
        os.environ.update(TMPDIR=directory, XDG_CACHE_HOME=directory)
        if not shutil.which("micromamba"):
            install_micromamba(request["python"], mirror)
        lock.unlink(missing_ok=True)  # an interrupted update leaves neither the old nor the new packages
        install_packages(prefix, request["spec"], mirror, pins)
    versions = sorted("==".join(path.stem.rsplit("-", 2)[:2]) for path in prefix.glob("conda-meta/*.json"))
    lock.write_text(json.dumps({digest: versions}))
    print("changed")


if __name__ == "__main__":
    main()
