"""The scripts that find pending updates and exclude some, with the real apt and dpkg on their own files."""

import gzip
import json
import os
import re
import shutil
import subprocess

import pytest
from tests.support.playbooks.programs import install, on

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
    script = re.sub("/var/lib/apt|/etc/ssh|/run/|/boot", rf"{tmp_path}\g<0>", script)

    def report():
        environment = os.environ | {"DPKG_ADMINDIR": str(tmp_path)}
        return subprocess.check_output(["sh", "-c", script], env=environment, text=True).splitlines()

    assert report() == ["security extra", "security numeric", "security outdated"]

    for path in (*lists.iterdir(), lists):
        os.utime(path, (0, 0))
    (tmp_path / "run/reboot-required").touch()
    assert report()[3:] == ["stale", "reboot"]


@pytest.mark.parametrize(
    ("module", "dkms", "upgraded"),
    [
        ("ext4", "", {"openssl", "libnvidia-compute-580", "linux-image-aws"}),
        ("nvidia", "nvidia/580: installed", {"openssl", "linux-image-aws"}),
        ("nvidia", "", {"openssl"}),
    ],
)
def test_update_keeps_a_loaded_nvidia_driver_and_the_kernel_that_it_needs(tmp_path, module, dkms, upgraded):
    names = ("openssl", "libnvidia-compute-580", "linux-image-aws", "pinned")
    (tmp_path / "status").write_text(describe(dict.fromkeys(names, 1), "Status: install ok installed\n"))
    (tmp_path / "Packages").write_text(describe(dict.fromkeys(names, 2), "Filename: x.deb\nSize: 1\n"))
    (tmp_path / "preferences").write_text("Package: pinned\nPin: version 1\nPin-Priority: 1001\n")
    (tmp_path / module).mkdir()
    install(tmp_path, "dkms", f"echo {dkms}")
    script, config = (ROLES / "common/files/keep-driver.sh").read_text(), tmp_path / "update.conf"
    script = re.sub("/sys/module|/etc/apt", str(tmp_path), script)

    excluded = json.loads(on(tmp_path, "sh", "-c", script, "sh", str(config)).stdout)["packages"]

    places = {"Etc": tmp_path, "State::status": tmp_path / "status", "Cache": tmp_path}
    options = [f"--option=Dir::{name}={path}" for name, path in places.items()]
    command = ["apt-get", "--simulate", "--with-source=./Packages", *options, "dist-upgrade"]
    result = on(tmp_path, "env", f"APT_CONFIG={config if excluded else ''}", *command)
    assert {*re.findall(r"(?m)^(?:Inst|Remv) (\S+)", result.stdout)} == upgraded, result.stderr
