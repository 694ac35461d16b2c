"""Users' files in the encodings that editors, shells and spreadsheets save."""

import codecs
import os

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from elasticluster._util.text import decode_file
from elasticluster.cluster._run.inputs import read_script
from elasticluster.config.edit.editable_file import EditableFile, save_files
from elasticluster.exceptions import ConfigurationError, UsageError
from elasticluster.ssh.exclusions import IGNORE_FILE, IgnoreFiles

ENCODINGS = [
    (b"", "utf-8"),
    (codecs.BOM_UTF8, "utf-8"),
    (codecs.BOM_UTF16_LE, "utf-16-le"),
    (codecs.BOM_UTF16_BE, "utf-16-be"),
    (b"", "cp1252"),
]


@given(st.text().filter(lambda text: not text.startswith("\ufeff")))
@example("# coding: cp1252\necho Nguyễn Thị\n")
@example("key=8bZ$b109/a$%!0b1&9\npassword=Nguyễn Thị°\n")
def test_valid_utf8_is_never_read_in_another_encoding(text):
    assert decode_file(text.encode()).text == text


@pytest.mark.parametrize(("mark", "encoding"), ENCODINGS)
def test_edit_keeps_the_encoding_and_all_other_bytes(tmp_path, mark, encoding):
    path, text = tmp_path / "config", "# für Köln\r\n[cloud/a]\r\npassword=9cX$+§€!#%&°\r\n"
    path.write_bytes(mark + text.encode(encoding))
    file = EditableFile(path)
    assert (file.text, file.is_changed) == (text, False)
    file.add_section("login/zoë")
    save_files([file])
    assert path.read_bytes() == mark + f"{text}\r\n[login/zoë]\r\n".encode(encoding)


def test_edit_that_the_encoding_cannot_hold_changes_nothing(tmp_path):
    path, content = tmp_path / "config", "# für Köln\n".encode("cp1252")
    path.write_bytes(content)
    file = EditableFile(path)
    file.add_section("login/李")
    with pytest.raises(ConfigurationError, match="cannot hold the new value"):
        save_files([file])
    assert path.read_bytes() == content


@pytest.mark.parametrize("encoding", ["utf-8", "cp1251", "koi8-r"])
def test_job_script_keeps_its_bytes(tmp_path, encoding):
    path = tmp_path / "job.sh"
    path.write_bytes("grep привет data\r\n".encode(encoding))
    assert os.fsencode(read_script(str(path))) == "grep привет data\n".encode(encoding)


@pytest.mark.parametrize("name", ["données.csv", "Timișoara.csv", "ω.csv", "🔑.txt"])
def test_ignore_file_with_two_encodings_is_rejected_instead_of_matching_nothing(tmp_path, name):
    (tmp_path / IGNORE_FILE).write_bytes("# privé\n".encode("cp1252") + f"{name}\n".encode())
    with pytest.raises(UsageError, match="line 2: this line is in UTF-8"):
        IgnoreFiles()(tmp_path, tmp_path / name)


def test_only_the_utf8_line_of_a_file_with_two_encodings_counts_as_garbled():
    decoded = decode_file("Ștefan Moroșanu\n".encode() + "José Ruiz\n".encode("cp1252"))
    assert [*map(decoded.is_garbled, decoded.text.splitlines())] == [True, False]
