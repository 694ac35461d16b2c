"""The messages about filling disks and about jobs."""

import os
import re

from elasticluster._node.notify.disks import Disk, list_disks, measure
from elasticluster._node.notify.events import DiskWatcher, collect_mail
from elasticluster.playbooks.roles.common.files.owners import list_mounts


def test_filling_disk_is_reported_once_until_it_has_recovered_even_across_restarts(tmp_path):
    def poll(used):
        return DiskWatcher(tmp_path / "filling").find_event("lab", "frontend001", [Disk("/home", used, "")])

    events = [poll(used) for used in (0.89, 0.9, 0.99, 0.86, 0.91, 0.84, 0.91)]
    assert [number for number, event in enumerate(events) if event] == [1, 6]
    assert (events[1]["event"], "/home" in events[1]["message"]) == ("disk_filling", True)


def test_disk_is_reported_once_if_it_is_too_full_to_record_that(tmp_path):
    watcher, disks = DiskWatcher(tmp_path / "absent/filling"), [Disk("/", 1, "")]
    assert [bool(watcher.find_event("lab", "frontend001", disks)) for _ in range(2)] == [True, False]


def test_use_of_a_disk_counts_inodes_but_not_the_space_that_only_root_may_take():
    def measure_use(free, available, inodes, free_inodes):
        fields = (4096, 4096, 100, free, available, inodes, free_inodes, free_inodes, 0, 255)
        return round(measure("/", os.statvfs_result(fields)).used, 2)

    assert [measure_use(5, 0, 100, 99), measure_use(90, 85, 100, 4), measure_use(50, 50, 0, 0)] == [
        1,
        0.96,
        0.5,
    ]


def test_mount_point_may_contain_any_kind_of_space(tmp_path, monkeypatch):
    mount = tmp_path / "my data\u3000\u2028"
    mount.mkdir()
    escaped = str(mount).replace(" ", r"\040")
    (tmp_path / "mounts").write_text(f"/dev/vdb {escaped} ext4 rw 0 0\n")
    monkeypatch.setattr("elasticluster._node.notify.disks.MOUNTS", tmp_path / "mounts")
    monkeypatch.setattr("elasticluster._node.notify.disks.SKIPPED_RE", re.compile("/boot"))  # not /dev/shm
    monkeypatch.setattr("elasticluster.playbooks.roles.common.files.owners.MOUNTS", tmp_path / "mounts")
    assert [disk.mount for disk in list_disks()] == [str(mount)]
    assert list_mounts() == {mount: "ext4"}


def test_mail_of_many_jobs_becomes_one_message_and_links_are_not_followed(tmp_path):
    (tmp_path / "secret").write_text("password")
    (tmp_path / "0.mail").symlink_to(tmp_path / "secret")
    for number in range(1, 9):
        (tmp_path / f"{number}.mail").write_text(f"job {number}\n")
    message = collect_mail("lab", tmp_path)["message"]
    assert message == "Cluster lab: job 1; job 2; job 3; job 4; job 5; and 3 more"
    assert collect_mail("lab", tmp_path) is None
