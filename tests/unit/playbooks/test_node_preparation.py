"""The scripts that prepare a node for Ansible, run on a scratch directory with stub commands."""

import json
import re
import sys
from importlib.resources import files

import pytest
from tests.support.playbooks.programs import install, on

from elasticluster.setup.systems import ROLES


def relocate(script, root):
    """Return a script with its system directories moved below `root`."""
    return re.sub(r"(?<![\w/])/(?=(?:etc|lib|proc|run|usr|var)/)", f"{root}/", script)


def create(root, contents):
    for name, text in contents.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text)


@pytest.mark.parametrize(("before", "after"), [(0o000, 0o400), (0o640, 0o640)])
def test_container_shadow_file_is_readable_by_root(tmp_path, before, after):
    create(tmp_path, dict.fromkeys(["etc/shadow", "etc/systemd/system/unit", "var/file"], ""))
    (tmp_path / "etc/shadow").chmod(before)
    install(tmp_path, "apt-get", "")
    script = files("elasticluster.providers.docker").joinpath("prepare-image.sh").read_text()
    result = on(tmp_path, "sh", "-c", relocate(script, tmp_path))
    assert result.returncode == 0, result.stderr
    assert (tmp_path / "etc/shadow").stat().st_mode & 0o777 == after


@pytest.mark.parametrize(("minor", "accepted"), [(8, False), (9, True)])
def test_bootstrap_requires_python_3_9(tmp_path, minor, accepted):
    release = "ID=debian VERSION_ID=13 PRETTY_NAME=Debian"
    create(tmp_path, {"etc/os-release": release, "proc/uptime": "1.0", "proc/sys/kernel/hostname": "node"})
    for name in ("use_proxy", "use_mirror", "expire_lists", "trust_certificates", "create_gpu_devices"):
        install(tmp_path, name, "")
    for name in ("apt-get", "cloud-init", "dpkg-query", "sudo", "systemctl", "touch"):
        install(tmp_path, name, "")
    install(tmp_path, "id", "echo 0")
    install(tmp_path, "python3", f'{sys.executable} -c "import sys; sys.version_info = (3, {minor}, 1); $2"')
    script = relocate((ROLES / "common/files/bootstrap.sh").read_text(), tmp_path)
    result = on(tmp_path, "sh", "-c", script, "bootstrap", "node", "", "", "", "", "", "0", "", "admin")
    assert (result.returncode == 0, "Python 3.9" in result.stderr) == (accepted, not accepted)


@pytest.mark.parametrize(
    ("result", "warning"),
    [('{"v1": {"errors": []}}', ""), ('{"v1": {"errors": ["runcmd"]}}', "cloud-init failed: status: error ")],
)
def test_bootstrap_waits_for_cloud_init_and_asks_it_only_about_errors(tmp_path, result, warning):
    create(
        tmp_path, {"etc/os-release": "ID=debian", "proc/uptime": "1.0", "proc/sys/kernel/hostname": "node"}
    )
    create(tmp_path, {"run/cloud-init/future.json": result})
    for name in ("use_proxy", "use_mirror", "expire_lists", "trust_certificates", "create_gpu_devices"):
        install(tmp_path, name, "")
    for name in ("apt-get", "dpkg-query", "python3", "sudo", "touch"):
        install(tmp_path, name, "")
    install(tmp_path, "id", "echo 0")
    install(tmp_path, "cloud-init", "echo status: error; exit 1")
    jobs = f"""cd {tmp_path}/run/cloud-init
        if [ -e polled ]; then mv future.json result.json; else : >polled; echo 7 cloud-final.service; fi"""
    install(tmp_path, "systemctl", jobs)
    script = relocate((ROLES / "common/files/bootstrap.sh").read_text(), tmp_path)
    done = on(tmp_path, "sh", "-c", script, "bootstrap", "node", "", "", "", "", "", "0", "", "admin")
    assert json.loads(done.stdout)["warning"] == warning


def test_bootstrap_explains_failure_to_set_hostname(tmp_path):
    mounts = "/dev/sda /etc/hostname ext4".replace("/etc", f"{tmp_path}/etc")
    create(tmp_path, {"proc/uptime": "1.0", "proc/self/mounts": mounts})
    create(tmp_path, {"etc/os-release": "ID=debian", "proc/sys/kernel/hostname": "other"})
    for name in ("apt-get", "cloud-init", "systemctl"):
        install(tmp_path, name, "")
    install(tmp_path, "id", "echo 0")
    install(tmp_path, "hostnamectl", "echo Device or resource busy >&2; exit 1")
    script = relocate((ROLES / "common/files/bootstrap.sh").read_text(), tmp_path)
    result = on(tmp_path, "sh", "-c", script, "bootstrap", "node", "", "", "", "", "", "0", "", "admin")
    assert result.returncode == 1
    assert all(text in result.stderr for text in ("host name to node", "busy", "mount point"))


@pytest.mark.parametrize("stamp", ["lists", "periodic/update-success-stamp"])
def test_bootstrap_expires_package_lists_once_per_boot_and_for_a_new_mirror(tmp_path, stamp):
    release = "ID=ubuntu VERSION_ID=26.04 VERSION_CODENAME=resolute"
    create(tmp_path, {"etc/os-release": release, "proc/uptime": "1.0", "proc/sys/kernel/hostname": "node"})
    create(tmp_path, {"etc/apt/sources.list": "deb http://old.example.org resolute main\n", "run/other": ""})
    create(tmp_path, {"var/lib/apt/lists/old_Packages": "", "var/lib/apt/periodic/other": ""})
    for name in ("apt-get", "cloud-init", "dpkg-query", "python3", "sudo", "systemctl", "trust_certificates"):
        install(tmp_path, name, "")
    install(tmp_path, "id", "echo 0")
    script = "".join((ROLES / f"common/files/{name}.sh").read_text() for name in ("settings", "bootstrap"))

    def expires(mirror=""):
        (tmp_path / "var/lib/apt" / stamp).touch()
        arguments = ["node", "", "", mirror, "", "", "0", "", "admin"]
        result = on(tmp_path, "sh", "-c", relocate(script, tmp_path), "bootstrap", *arguments)
        assert result.returncode == 0, result.stderr
        return (tmp_path / "var/lib/apt" / stamp).stat().st_mtime == 0

    assert [expires(), expires(), expires("http://new.example.org")] == [True, False, True]
