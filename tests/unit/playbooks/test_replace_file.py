"""The atomic replacement that the nodes' programs share."""

import errno
import os
from unittest.mock import Mock

import pytest

from elasticluster.playbooks.nodelib import replace_file, update_file


def test_links_are_replaced_instead_of_followed(tmp_path):
    target, path = tmp_path / "target", tmp_path / "file"
    target.write_text("same")
    path.symlink_to(target)
    (tmp_path / f".file.{os.getpid()}.new").symlink_to(target)
    assert update_file(path, "same", 0o400)
    replace_file(path, "other", 0o400)
    assert (path.is_symlink(), path.read_text(), target.read_text()) == (False, "other", "same")


def test_mode_is_exact_and_time_can_be_kept(tmp_path):
    path = tmp_path / "file"
    path.write_text("old")
    os.utime(path, (1000, 1000))
    umask = os.umask(0o077)
    try:
        assert update_file(path, "new", 0o644, keep_time=True)
    finally:
        os.umask(umask)
    assert (path.stat().st_mode & 0o777, path.stat().st_mtime) == (0o644, 1000)
    assert not update_file(path, b"new", 0o644)


def test_full_disk_leaves_only_the_old_file(tmp_path, monkeypatch):
    path = tmp_path / "file"
    path.write_text("old")
    monkeypatch.setattr(os, "fsync", Mock(side_effect=OSError(errno.ENOSPC, "No space left on device")))
    with pytest.raises(OSError, match="No space"):
        replace_file(path, "new")
    assert ([*tmp_path.iterdir()], path.read_text()) == ([path], "old")
