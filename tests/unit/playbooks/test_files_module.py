"""The ``elasticluster_files`` module."""

import os

import pytest
from tests.support.playbooks.modules import run_module

from elasticluster.setup.settings import PLAYBOOKS


@pytest.mark.parametrize(
    ("content", "ignore", "changed"),
    [("# new\nA=1\n", True, False), ("# new\nA=1\n", False, True), ("# new\nA=2\n", True, True)],
)
def test_ignore_comments_option_skips_rewriting_a_file_if_only_its_comments_differ(
    tmp_path, content, ignore, changed
):
    path = tmp_path / "unit"
    path.write_text("# old\nA=1\n")
    file = {"path": str(path), "content": content, "ignore_comments": ignore}
    file |= {"owner": str(os.getuid()), "group": str(os.getgid())}
    run_module(PLAYBOOKS / "library/elasticluster_files.py", tmp_path, files=[file])
    assert (path.read_text() == content) == changed


def write(directory, **options):
    file = {"path": "a/file", "content": "text", "owner": str(os.getuid()), "group": str(os.getgid())}
    return run_module(PLAYBOOKS / "library/elasticluster_files.py", directory, files=[file | options])


@pytest.mark.parametrize("mode", ["0640", "640", 0o640, 640, "u=rw,g=r,o="])
def test_mode_is_corrected_once_without_rewriting_the_file(tmp_path, mode):
    write(tmp_path)
    before = (tmp_path / "a/file").stat()
    assert [write(tmp_path, mode=mode)["changed"] for _ in range(2)] == [True, False]
    after = (tmp_path / "a/file").stat()
    assert (after.st_mode & 0o777, after.st_mtime_ns) == (0o640, before.st_mtime_ns)


@pytest.mark.parametrize("option", ["owner", "group", "mode", "validate"])
def test_invalid_option_reports_path_and_creates_no_file(tmp_path, option):
    message = write(tmp_path, **{option: "nonsense"})["msg"]
    assert "a/file" in message
    assert "nonsense" in message
    assert not any((tmp_path / "a").iterdir())


def test_unchanged_file_with_crlf_line_endings_is_not_rewritten(tmp_path):
    assert [write(tmp_path, content="a\r\nb\r\n")["changed"] for _ in range(2)] == [True, False]


def test_validation_error_does_not_reveal_the_file_content(tmp_path, monkeypatch):
    monkeypatch.setenv("CHECKER", "sh")
    result = write(tmp_path, content="s3cret", validate="$CHECKER -c 'cat %s >&2; exit 1'")
    assert result["msg"] == "a/file: ********"
