"""The patches for Ganglia's web interface."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest

from elasticluster.setup.settings import PLAYBOOKS

PROGRAM = PLAYBOOKS / "roles/ganglia/files/patch_web.py"
ONE_VALUE = ("while (list(, $colour) = each($colours)) {", "foreach ($colours as $colour) {")


def patch(folder: Path) -> list[str]:
    """Run the program; return the names of the files that it has changed."""
    command = [sys.executable, str(PROGRAM), str(folder)]
    done = subprocess.run(command, capture_output=True, text=True, check=True)
    return [Path(line).name for line in done.stdout.splitlines()]


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("while (list($key,$tree) = each($trees)) {", "foreach ($trees as $key => $tree) {"),
        (
            "while (list($key, $tree) = each($this->trees[0])) {",
            "foreach ($this->trees[0] as $key => $tree) {",
        ),
        ("while (list($key,) = each($trees)) {", "foreach (array_keys($trees) as $key) {"),
        ONE_VALUE,
        ("show($tree[LOCALTIME], 1);", "show($tree['LOCALTIME'], 1);"),
        ("$height = $tree[VAL];", "$height = $tree['VAL'];"),
        (
            "function my_error_handler ($number, $text, $context) {",
            "function my_error_handler ($number, $text, $context = null) {",
        ),
        (
            "if (in_array($context, $SKIP_GMETAD_CONTEXTS)) {",
            "if (in_array($context, $SKIP_GMETAD_CONTEXTS ?? [])) {",
        ),
        ("  $avg = $out[1];", "  $avg = (float) $out[1];"),
        (
            "return call_user_func_array($funcCompiler, $params);",
            "return call_user_func_array($funcCompiler, array_values($params));",
        ),
        ("$clustername = $source['NAME'];", "$clustername = $user['clustername'] = $source['NAME'];"),
    ],
)
def test_line_incompatible_with_php_8_is_patched_only_once(tmp_path: Path, old: str, new: str) -> None:
    page = tmp_path / "lib" / "page.php"
    page.parent.mkdir()
    page.write_text(f"<?php\n{old}\n}}\n")
    assert patch(tmp_path) == ["page.php"]
    assert page.read_text() == f"<?php\n{new}\n}}\n"
    assert patch(tmp_path) == []


@pytest.mark.parametrize(
    "text",
    [
        'print "$tree[LOCALTIME]";',  # quotes would be wrong inside a text
        "$trees.each(function (number, tree) {});",  # JavaScript
        "show($tree[LC_ALL]);",
        "foreach ($trees as $tree) {",
    ],
)
def test_line_already_compatible_with_php_8_is_not_patched(tmp_path: Path, text: str) -> None:
    (tmp_path / "page.php").write_text(text)
    assert patch(tmp_path) == []
    assert (tmp_path / "page.php").read_text() == text


def test_patch_preserves_other_content_and_file_mode(tmp_path: Path) -> None:
    page, other = tmp_path / "page.php", tmp_path / "page.txt"
    page.write_bytes(f"// b\xfccher \r\n{ONE_VALUE[0]}".encode("latin-1"))
    page.chmod(0o640)
    other.write_text(ONE_VALUE[0])
    assert patch(tmp_path) == ["page.php"]
    assert page.read_bytes() == f"// b\xfccher \r\n{ONE_VALUE[1]}".encode("latin-1")
    assert page.stat().st_mode & 0o777 == 0o640
    assert sorted(path.name for path in tmp_path.iterdir()) == ["page.php", "page.txt"]
    assert other.read_text() == ONE_VALUE[0]


def test_patch_stops_the_stacked_graph_page_from_escaping_shell_quotes(tmp_path: Path) -> None:
    page = tmp_path / "stacked.php"
    page.write_text("<?php\n$clustername = $_REQUEST['c'];\n$metricname = 1;\n$command = sanitize($command);")
    assert (patch(tmp_path), patch(tmp_path)) == (["stacked.php"], [])
    assert "sanitize" not in page.read_text()
    assert page.read_text().count("str_replace") == 1
