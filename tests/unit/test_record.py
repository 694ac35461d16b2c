"""The record of a test run."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path

RECORD = Path(__file__).parents[2] / "scripts" / "record"

PASSED = '<testcase classname="tests.unit.test_a" name="test_one" time="0.25"/>'
SKIPPED = '<testcase classname="tests.unit.test_a" name="test_two" time="0.0"><skipped/></testcase>'
FAILED = '<testcase classname="tests.unit.test_a" name="test_three" time="1.5"><failure/></testcase>'


def write_report(folder: Path, *cases: str) -> Path:
    path = folder / "report.xml"
    path.write_text(f"<testsuites><testsuite>{''.join(cases)}</testsuite></testsuites>", encoding="utf-8")
    return path


def test_result_file_records_every_outcome(tmp_path: Path) -> None:
    report = write_report(tmp_path, PASSED, SKIPPED, FAILED)
    subprocess.run([RECORD, report, tmp_path / "results"], check=True)
    (result,) = (tmp_path / "results").glob("tests-full-*.json")
    written = json.loads(result.read_text(encoding="utf-8"))
    assert written["summary"] == {"passed": 1, "skipped": 1, "failure": 1}
    assert written["tests"][0] == {
        "test": "tests.unit.test_a::test_one",
        "outcome": "passed",
        "seconds": 0.25,
    }


def test_second_run_does_not_overwrite_the_first_result(tmp_path: Path) -> None:
    for case in (FAILED, PASSED):
        subprocess.run([RECORD, write_report(tmp_path, case), tmp_path / "results"], check=True)
    results = sorted((tmp_path / "results").iterdir())
    assert [json.loads(path.read_bytes())["summary"] for path in results] == [{"failure": 1}, {"passed": 1}]
