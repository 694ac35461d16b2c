"""A full run can be resumed, checked on a miniature suite."""

import fcntl
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import pytest
from tests.harness.tree import PROGRESS, RESULT, Tree
from tests.support.paths import ROOT

HEADER = """import os, pathlib, signal, time, pytest
def act(name):
    '''Do what the file build/NAME says, once.'''
    path = pathlib.Path("build", name)
    if path.exists():
        code = path.read_text()
        path.unlink()
        exec(code)
"""
SUITE = {
    "pytest.ini": "[pytest]\naddopts = -p pytest_timeout -p tests.harness.plugin --import-mode=importlib",
    "docs/read.md": "one",
    "docs/other.md": "one",
    "scripts/lint": "#!/bin/sh\n[ ! -e build/lint ]",
    "scripts/residue": '#!/bin/sh\n! ls "$1"/elasticluster-*',
    "src/product.py": "",
    "tests/contract/test_a.py": f"{HEADER}def test_first(): act('first')\ndef test_second(): act('second')",
    "tests/unit/test_b.py": (
        f"{HEADER}PAGE = pathlib.Path('docs/read.md').read_text()\ndef test_page(): act('page')\n"
        "@pytest.mark.requires('registry')\ndef test_download(): pass"
    ),
}
FIRST, SECOND = (f"tests/contract/test_a.py::test_{name}" for name in ("first", "second"))


class Checkout:
    def __init__(self, root):
        self.root, self.command, self.slots = root, None, 1
        self.write(SUITE)

    def write(self, files):
        for name, text in files.items():
            path = self.root / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(f"{text}\n")
            path.chmod(0o755)

    def run(self, *arguments, exit_code=0):
        """Return the groups that were run."""
        own = ["python", "-m", "tests.harness.full", f"--slots={self.slots}", tempfile.mkdtemp(dir=self.root)]
        path = f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}"
        done = subprocess.run(
            [*(self.command or own), *arguments],
            cwd=self.root,
            env=os.environ | {"PATH": path, "PYTHONPATH": str(ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"},
            capture_output=True,
            text=True,
            check=False,
        )
        self.output = done.stdout + done.stderr
        assert done.returncode == exit_code, self.output
        return re.findall(r"(?m)^Running (\w+);", done.stdout)

    def transfer(self, action, exit_code=0):
        self.command = ["python", "-m", "tests.harness.progress"]
        self.run(action, exit_code=exit_code)
        self.command = None

    @property
    def summary(self):
        return (self.root / "build/full/summary.txt").read_text()

    @property
    def groups(self):
        rows = re.findall(r"(?m)^(Passed|Failed|Skipped|Not yet run): +(.+)", self.summary)
        return {outcome: names for outcome, names in rows if names != "none"}

    @property
    def result(self):
        path = self.root / RESULT
        return json.loads(path.read_text())["groups"] if path.exists() else None


@pytest.fixture
def checkout(tmp_path):
    return Checkout(tmp_path)


@pytest.mark.parametrize(
    ("name", "exit_code"), [("SIGTERM", 143), pytest.param("SIGKILL", -9, marks=pytest.mark.full)]
)
def test_interrupted_run_continues_with_the_groups_that_have_not_passed(checkout, name, exit_code):
    kill_self = "os.kill(os.getpid(), 9)" if name == "SIGKILL" else "time.sleep(200)"
    checkout.write({"build/page": f"os.kill(os.getppid(), signal.{name}); {kill_self}"})
    assert checkout.run(exit_code=exit_code) == ["lint", "contract", "unit"]
    assert checkout.groups == {"Passed": "lint, contract", "Not yet run": "unit"}
    assert checkout.result is None
    with (checkout.root / "build/full/lock").open() as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # waits for an orphaned pytest
        assert checkout.run(exit_code=1) == []

    assert checkout.run() == ["unit"]
    assert checkout.result["contract"]["passed"] == [FIRST, SECOND]
    assert "rerun" not in checkout.summary


@pytest.mark.full
def test_change_invalidates_only_the_groups_that_depend_on_it(checkout):
    checkout.run()
    checkout.write({"docs/other.md": "two"})
    assert checkout.run() == ["lint"]
    checkout.write({"docs/read.md": "two"})
    assert checkout.run() == ["lint", "unit"]
    checkout.write({"src/product.py": "# new"})
    assert checkout.run("--group=lint") == ["lint"]
    assert checkout.groups == {"Passed": "lint", "Not yet run": "contract, unit"}


@pytest.mark.full
def test_tests_that_have_never_passed_go_first_after_a_change(checkout):
    checkout.run("--group=contract")
    checkout.write({"src/product.py": "# new"})
    assert checkout.run() == ["lint", "unit", "contract"]


@pytest.mark.full
def test_only_the_files_that_have_failed_or_changed_run_again(checkout):
    def rerun(**options):
        checkout.run("--group=contract", **options)
        last = max((checkout.root / "build/full/contract").iterdir())
        return {*re.findall(r"(?m)^tests/contract/(\w+)\.py::", (last / "log").read_text())}

    checkout.write({"tests/contract/test_c.py": "def test_other(): pass", "build/second": "assert False"})
    assert rerun(exit_code=1) == {"test_a", "test_c"}
    assert rerun() == {"test_a"}
    checkout.run()
    checkout.write({"tests/contract/test_c.py": "def test_other(): assert True"})
    assert rerun() == {"test_c"}
    assert checkout.run() == ["lint", "unit"]
    assert checkout.result["contract"]["passed"] == [FIRST, SECOND, "tests/contract/test_c.py::test_other"]


@pytest.mark.full
def test_long_file_resumes_with_the_tests_that_have_not_passed(checkout):
    def rerun(**options):
        checkout.run("--group=released", **options)
        last = max((checkout.root / "build/full/released").iterdir())
        return {*re.findall(r"(?m)^tests/released/test_kill.py::test_at\[(.+?)]", (last / "log").read_text())}

    text = (
        f"{HEADER}@pytest.mark.parametrize('name', ['stop', 'add 1:compute'])\ndef test_at(name): act(name)"
    )
    checkout.write({"tests/released/test_kill.py": text, "build/add 1:compute": "assert False"})
    assert rerun(exit_code=1) == {"stop", "add 1:compute"}
    assert rerun() == {"add 1:compute"}
    checkout.write({"tests/released/test_kill.py": f"{text}\n# new"})
    assert rerun() == {"stop", "add 1:compute"}


@pytest.mark.full
def test_files_with_virtual_machines_go_first_but_one_at_a_time(checkout):
    boot = "import pytest\n@pytest.mark.requires('docker', 'qemu')\ndef test_boot(): pass"
    checkout.write({"tests/released/test_one.py": boot, "tests/released/test_two.py": boot})
    checkout.slots = 3
    started = checkout.run("--without=qemu")
    assert (started[:3], started.count("released")) == (["released", "lint", "contract"], 2)
    assert checkout.groups == {"Passed": "lint, contract, unit", "Skipped": "released"}


def test_summary_names_failed_skipped_and_flaky_tests(checkout):
    checkout.write({"build/first": "assert False", "build/second": "os._exit(1)"})
    checkout.run("--without=registry", exit_code=1)
    assert checkout.groups == {"Passed": "lint, unit", "Failed": "contract"}
    log = "(log: build/full/contract/1/log)"
    assert f"Failed:\n  {FIRST} {log}\n  {SECOND} {log}\n" in checkout.summary
    assert "test_download: needs registry" in checkout.summary
    assert checkout.result is None

    assert checkout.run() == ["unit", "contract"]  # the skipped test can now run
    assert f"{FIRST} {log}" in checkout.summary.partition("only on a rerun")[2]
    assert checkout.result["contract"]["passed_only_on_rerun"] == [FIRST, SECOND]
    assert checkout.result["unit"]["skipped"] == {}


@pytest.mark.full
def test_run_continues_on_another_host_with_its_failures_and_skipped_tests(checkout):
    checkout.write({"build/first": "assert False"})
    checkout.run("--without=registry", exit_code=1)
    checkout.transfer("save")
    checkout.transfer("load", exit_code=1)
    shutil.rmtree(checkout.root / "build")
    checkout.transfer("load")
    assert checkout.run("--without=registry") == ["contract"]
    assert checkout.result["contract"]["passed_only_on_rerun"] == [FIRST]
    assert "needs registry" in checkout.result["unit"]["skipped"]["tests/unit/test_b.py::test_download"]
    assert not (checkout.root / PROGRESS).exists()


@pytest.mark.full
@pytest.mark.parametrize("is_saved_first", [True, False])
@pytest.mark.parametrize(
    ("path", "repeated"),
    [("docs/read.md", "unit"), ("tests/contract/test_a.py", "contract"), ("src/product.py", "contract")],
)
def test_saved_results_do_not_count_after_a_change(checkout, path, repeated, is_saved_first):
    checkout.run("--group=unit,contract")
    if is_saved_first:
        checkout.transfer("save")
    checkout.write({path: f"{SUITE[path]}\n# new"})
    if not is_saved_first:
        checkout.run("--group=lint")
        checkout.transfer("save")
    shutil.rmtree(checkout.root / "build")
    checkout.transfer("load")
    assert checkout.run(f"--group={repeated}") == [repeated]


@pytest.mark.full
def test_group_does_not_pass_if_it_leaves_files_or_skips_every_test(checkout):
    leave = "pathlib.Path(os.environ['TMPDIR'], 'elasticluster-left').touch()"
    skip = "pytest.skip('no license')"
    checkout.write({"build/lint": "", "build/page": leave, "build/first": skip, "build/second": skip})
    checkout.run(exit_code=1)
    assert checkout.groups == {"Failed": "lint, unit", "Skipped": "contract"}


@pytest.mark.full
@pytest.mark.parametrize("end", ["assert False", "os.kill(os.getppid(), signal.SIGTERM); time.sleep(200)"])
def test_failure_or_interruption_does_not_hide_what_an_earlier_file_left_behind(checkout, end):
    leave = "open(os.environ['TMPDIR'] + '/elasticluster-left', 'w').close()"
    checkout.write({"tests/contract/test_0.py": f"import os\ndef test_leak(): {leave}", "build/first": end})
    checkout.run("--group=contract", exit_code=1 if "False" in end else 143)
    checkout.run("--group=contract", exit_code=1)
    assert checkout.groups["Failed"] == "contract"


@pytest.mark.full
def test_run_stops_if_the_code_changes_and_the_result_does_not_count(checkout):
    checkout.write({"build/first": "pathlib.Path('src/product.py').write_text('# new')"})
    assert checkout.run(exit_code=1) == ["lint", "contract"]
    assert "code changed" in checkout.output
    assert checkout.groups == {"Not yet run": "lint, contract, unit"}
    checkout.write({"src/product.py": ""})
    assert checkout.run() == ["unit", "contract"]


@pytest.mark.full
def test_script_resumes_unless_its_arguments_select_only_some_tests(checkout):
    nothing = ["use_venv", "use_ssh", "install_actionlint", "provide", "stop_engine"]
    library = ['set -euo pipefail; ROOT=$PWD; say() { echo "$*"; }; quietly() { "$@"; }']
    library += [f"{name}() {{ :; }}" for name in nothing]
    checkout.write(
        {"scripts/lib.sh": "\n".join(library), "scripts/test": (ROOT / "scripts/test").read_text()}
    )
    checkout.command = ["scripts/test", "--full"]
    assert checkout.run("unit", "-k", "page") == []
    assert checkout.run("unit", "--without=root") == ["unit"]
    assert checkout.run() == ["lint", "contract"]


@pytest.mark.parametrize(
    ("path", "changed"),
    [
        ("src/roles/README.md", "documents"),
        ("tests/unit/sample.txt", "code"),
        ("tests/unit/conftest.py", "code"),
        ("tests/unit/state/test_new.py", "tests"),
        ("requirements-dev.txt", "code"),
        ("README.md", "documents"),
        ("docs/images/new.png", "documents"),
        ("benchmarks/history.py", "documents"),
        ("benchmarks/results/history.json", "documents"),
        (RESULT, None),
        (PROGRESS, None),
        ("nohup.out", None),
        ("src/__pycache__/product.pyc", None),
    ],
)
def test_file_counts_as_code_a_test_or_a_document(checkout, path, changed):
    before = vars(Tree.read(checkout.root))
    checkout.write({path: "new"})
    after = vars(Tree.read(checkout.root))
    assert [part for part in before if before[part] != after[part]] == ([changed] if changed else [])
