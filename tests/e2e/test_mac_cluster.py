"""The quick start, `cp`, `run`, the local autoscaler and `gc` on the simulated Mac."""

import json
import os

import pytest
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.images import slurm_image
from tests.support.mac.computer import mount_exfat, simulate_mac

pytestmark = [
    pytest.mark.e2e,
    pytest.mark.full,
    pytest.mark.ordered,
    pytest.mark.requires("linux", "root", "loop", "exfat"),
]

CHECK_LOCALE = """\
- hosts: all
  gather_facts: false
  tasks:
    - name: Require a locale that the node has
      ansible.builtin.raw: test "$LC_ALL" = C.UTF-8
"""
JOB = "#!/bin/sh\ncat input >A.txt\nhostname >a.txt\n"


@pytest.fixture(scope="module")
def mac(new_user, engine):
    """Yield a Mac with the bundled templates. Their image has Slurm's packages, to save time."""
    home = new_user("mac").home
    config = home / ".elasticluster/config"
    text = config.read_text().replace("image_id=debian-13", f"image_id={slurm_image(engine.api)}")
    text = text.replace("[setup/slurm]\n", f"[setup/slurm]\nafter={home}/locale.yml\n")
    config.write_text(text.replace("scale_down_after=1m", "scale_down_after=10s"))
    (home / "locale.yml").write_text(CHECK_LOCALE)
    (home / "data").mkdir()
    (home / "data/input").write_text("input\n")
    with simulate_mac(home) as mac:
        yield mac
        for name in ("slurm", "autoscaling"):
            mac.run("stop", "--yes", "--force", name)
        mac.ok("gc", "--yes")


@pytest.fixture
def volume(tmp_path):
    with mount_exfat(tmp_path) as volume:
        yield volume


def list_nodes(mac, cluster):
    return json.loads(mac.ok("list-nodes", "--json", cluster))


def test_quick_start_runs_a_job_on_both_workers(mac):
    assert mac.ok("start", "slurm").endswith("Your cluster `slurm` is ready!\n")
    hosts = mac.ok("ssh", "slurm", "--", "srun", "-N2", "hostname")
    assert sorted(hosts.split()) == ["compute001", "compute002"]


def test_nodes_get_the_fuse_device_that_the_mac_lacks(mac):
    result = mac.run("ssh", "slurm", "--", "test -c /dev/fuse")
    assert (result.returncode == 0) is os.path.exists("/dev/fuse")  # noqa: PTH110


def test_cp_copies_both_ways_and_rejects_colliding_names(mac, volume):
    mac.ok("cp", "data", "slurm:")
    mac.ok("cp", "slurm:data", str(volume))
    assert (volume / "data/input").read_text() == "input\n"
    mac.ok("ssh", "slurm", "--", "echo other >data/INPUT")
    result = mac.run("cp", "slurm:data", str(volume))
    assert result.returncode
    assert "INPUT" in result.stderr
    assert (volume / "data/input").read_text() == "input\n"


def test_run_keeps_results_whose_names_differ_only_in_case(mac, volume):
    (mac.home / "job.sh").write_text(JOB)
    mac.ok("run", "--on", "slurm", "job.sh", "--upload", "data", "--results", str(volume))
    assert sorted(path.read_text()[:7] for path in volume.glob("*.txt")) == ["compute", "input\n"]


def test_gc_deletes_a_lost_cluster_only_on_the_mac_that_started_it(mac, residue):
    record = mac.home / ".elasticluster/storage/slurm.json"
    uuid = json.loads(record.read_text())["cluster"]["uuid"]
    for path in record.parent.glob("slurm.*"):
        path.unlink()
    with simulate_mac(mac.home) as copy:  # with the same user, host name and path
        assert uuid in copy.ok("gc", "--yes")
    assert len(residue(uuid)) == 5
    mac.host_name = "dhcp-17.example.org"
    mac.ok("gc", "--yes")
    assert residue(uuid) == []


def test_local_autoscaler_adds_and_removes_a_worker(mac, residue):
    mac.ok("start", "autoscaling")
    mac.ok("ssh", "autoscaling", "--", "timeout 600 sbatch --wait --output=out --wrap hostname")
    assert mac.ok("ssh", "autoscaling", "--", "cat out") == "compute001\n"
    wait_for(lambda: len(list_nodes(mac, "autoscaling")["nodes"]) == 1, 300)
    uuid = json.loads((mac.home / ".elasticluster/storage/autoscaling.json").read_text())["cluster"]["uuid"]
    mac.ok("stop", "--yes", "autoscaling")
    assert residue(uuid) == []
