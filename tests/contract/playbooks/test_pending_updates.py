"""The script that finds pending updates, with the real apt and dpkg on files of its own."""

import gzip
import os
import shutil
import subprocess

import pytest

from elasticluster.setup.systems import ROLES

pytestmark = [
    pytest.mark.integration,
    pytest.mark.skipif(not shutil.which("apt-get"), reason="the script runs on Debian and Ubuntu"),
]

INSTALLED = {
    "extra": "1",
    "outdated": "3.0.9-1",
    "current": "1.10",
    "newer": "2:1.0",
    "ordinary": "1",
    "numeric": "1.1",
}
SECURITY = {
    "outdated": "3.0.22-1~deb12u1",
    "current": "1.10",
    "newer": "1:9",
    "absent": "1",
    "numeric": "1.10",
}


def describe(versions, extra=""):
    return "\n".join(
        f"Package: {name}\n{extra}Version: {version}\nArchitecture: all\nMaintainer: x\nDescription: x\n"
        for name, version in versions.items()
    )


def test_only_newer_versions_in_a_security_archive_are_reported(tmp_path):
    lists = tmp_path / "var/lib/apt/lists"
    for directory in (lists, tmp_path / "etc/ssh/elasticluster", tmp_path / "run", tmp_path / "boot"):
        directory.mkdir(parents=True)
    (tmp_path / "status").write_text(describe(INSTALLED, "Status: install ok installed\n"))
    (lists / "mirror_dists_trixie_main_binary-all_Packages").write_text(describe({"ordinary": "2"}))
    compressed = gzip.compress(describe(SECURITY).encode())
    (lists / "mirror_dists_trixie-security_main_binary-all_Packages.gz").write_bytes(compressed)
    (lists / "mirror_dists_trixie-security_contrib_binary-all_Packages").write_text(describe({"extra": "2"}))
    script = (ROLES / "common/files/pending-updates.sh").read_text()
    for path in ("/var/lib/apt", "/etc/ssh", "/run/", "/boot"):
        script = script.replace(path, f"{tmp_path}{path}")

    def report():
        environment = os.environ | {"DPKG_ADMINDIR": str(tmp_path)}
        return subprocess.check_output(["sh", "-c", script], env=environment, text=True).splitlines()

    assert report() == ["security extra", "security numeric", "security outdated"]

    for path in (*lists.iterdir(), lists):
        os.utime(path, (0, 0))
    (tmp_path / "run/reboot-required").touch()
    assert report()[3:] == ["stale", "reboot"]
