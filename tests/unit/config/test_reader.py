from pathlib import Path

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.config.reader import Document, config_files, read_files
from elasticluster.exceptions import ConfigurationError


def read(path: Path, text: str | bytes) -> Document:
    path.write_bytes(text if isinstance(text, bytes) else text.encode())
    return read_files([path])


def values(document: Document, section: str) -> dict[str, str]:
    return {key: entry.text for key, entry in document.sections[section].entries.items()}


@pytest.fixture
def path(tmp_path: Path) -> Path:
    return tmp_path / "config"


def test_reader_records_file_and_line_for_sections_and_keys(path: Path) -> None:
    section = read(path, "# hello\n\n[cloud/a]\nx=1\n; no\ny = 2\n").sections["cloud/a"]
    assert str(section.at) == f"{path}:3"
    assert [str(entry.at) for entry in section.entries.values()] == [f"{path}:4", f"{path}:6"]


def test_reader_accepts_equals_and_colon_delimiters(path: Path) -> None:
    document = read(path, "[a]\nurl: http://h:1/?q=2\nb=c:d=e\nempty=\nspaced key = v  \n")
    assert values(document, "a") == {"url": "http://h:1/?q=2", "b": "c:d=e", "empty": "", "spaced key": "v"}


def test_keys_are_case_sensitive(path: Path) -> None:
    assert values(read(path, "[a]\nKey=1\nkey=2\n"), "a") == {"Key": "1", "key": "2"}


def test_repeated_key_takes_its_last_value_but_keeps_its_first_position(path: Path) -> None:
    document = read(path, "[a]\nx=1\ny=1\nx=2\n[b]\n[a]\ny=3\n")
    assert list(document.sections) == ["a", "b"]
    assert list(values(document, "a").items()) == [("x", "2"), ("y", "3")]
    assert document.sections["a"].entries["x"].at.line == 4


def test_reader_joins_continuation_lines_and_drops_comments(path: Path) -> None:
    text = "[a]\nscript=\n  #! /bin/sh\n  # why\n\n    echo 1\n\n\n  ; no\nnext=2\n\n"
    assert values(read(path, text), "a") == {"script": "\n#! /bin/sh\n\necho 1", "next": "2"}


def test_indented_line_after_a_header_is_a_key(path: Path) -> None:
    assert values(read(path, "[a]\n  x=1\n  y=2\n    more\n"), "a") == {"x": "1", "y": "2\nmore"}


def test_reader_accepts_bom_and_crlf(path: Path) -> None:
    document = read(path, b"\xef\xbb\xbf[a]\r\nx=1\r\n  2\r\n")
    assert values(document, "a") == {"x": "1\n2"}


def test_reader_allows_a_comment_after_a_header(path: Path) -> None:
    assert list(read(path, "[a] # mine\n[b];too\n").sections) == ["a", "b"]


def test_reader_reports_a_malformed_line_and_continues(path: Path, snapshot: Snapshot) -> None:
    document = read(path, "[a]\nx=1\n...\ny=2\n")
    assert values(document, "a") == {"x": "1", "y": "2"}
    assert [str(problem) for problem in document.sections["a"].problems] == [
        snapshot(f"{path}:3: [a]", "[SECTION]", "KEY=VALUE")
    ]


def test_keys_after_a_malformed_header_are_discarded(path: Path, snapshot: Snapshot) -> None:
    document = read(path, "x=1\n[a]\ny=1\n[b\ny=2\n[]\ny=3\n[c] d\n")
    assert values(document, "a") == {"y": "1"}
    assert [str(problem) for problem in document.problems] == [
        snapshot(f"{path}:1", "x", "[SECTION]"),
        snapshot(f"{path}:4", "[cluster/NAME]"),
        snapshot(f"{path}:6", "[cluster/NAME]"),
        snapshot(f"{path}:8", "[cluster/NAME]"),
    ]


def test_main_config_file_is_listed_before_sorted_drop_in_files(path: Path) -> None:
    folder = path.with_name("config.d")
    folder.mkdir()
    for name in ("b.conf", "a.conf", "c.txt"):
        (folder / name).touch()
    assert config_files(path) == [folder / "a.conf", folder / "b.conf"]
    path.touch()
    assert config_files(path) == [path, folder / "a.conf", folder / "b.conf"]


def test_home_directory_is_expanded_in_the_config_path(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("HOME", str(tmp_path))
    assert config_files("~/config") == [tmp_path / "config"]


@pytest.mark.parametrize("path", ["/", ".", ""])
def test_config_path_without_a_file_name_is_accepted(path: str) -> None:
    assert config_files(path) == [Path(path)]


def test_later_files_take_precedence(path: Path) -> None:
    folder = path.with_name("config.d")
    folder.mkdir()
    path.write_text("[a]\nx=1\n")
    (folder / "2.conf").write_text("[a]\nx=3\n")
    (folder / "1.conf").write_text("[a]\nx=2\ny=2\n")
    document = read_files(config_files(path))
    assert values(document, "a") == {"x": "3", "y": "2"}
    assert document.sections["a"].entries["y"].at.path == str(folder / "1.conf")


@pytest.mark.parametrize(
    ("content", "message"),
    [
        (None, []),
        ("folder", ["Is a directory"]),
        (b"\x81", ["UTF-8", "UTF-16"]),
    ],
)
def test_unreadable_config_file_is_reported(
    path: Path, content: object, message: list[str], snapshot: Snapshot
) -> None:
    if content == "folder":
        path.mkdir()
    elif isinstance(content, bytes):
        path.write_bytes(content)
    with pytest.raises(ConfigurationError) as caught:
        read_files(config_files(path))
    assert str(caught.value) == snapshot(path, *message)
