"""A class that the previous release started is upgraded while a student is logged in."""

import csv
import json

import pytest
from tests.support.e2e.certificates import write_certificate
from tests.support.e2e.hub_image import hub_image
from tests.support.e2e.pebble import find_free_port
from tests.support.e2e.student import Student
from tests.support.fork_server import run_cli
from tests.support.released.managed_site import extract_package
from tests.support.released.record import PREVIOUS
from tests.support.released.running import ROSTER

pytestmark = [pytest.mark.e2e, pytest.mark.full]


def read_logins(handout):
    return {row["user"]: row for row in csv.DictReader(handout.removeprefix("\ufeff").splitlines())}


def test_class_keeps_its_accounts_passwords_and_files(new_user, engine, tmp_path):
    if not extract_package(PREVIOUS, tmp_path):
        pytest.skip("the checkout has no history")
    teacher, port = new_user("upgrade"), find_free_port()

    def run_release(*args):
        result = run_cli(args, env=teacher.environment() | {"PYTHONPATH": str(tmp_path)}, timeout=2400)
        assert result.returncode == 0, result.stdout + result.stderr
        return result.stdout

    def list_owners():
        return {*teacher.ssh("stat -c '%n %u %U' /home/*", "physics").splitlines()}

    roster = teacher.home / "roster.csv"
    roster.write_text("\n".join(ROSTER), encoding="utf-8")
    certificate, key = write_certificate(teacher.home / "own", "127.0.0.1")
    settings = [
        f"global_var_common_guests={roster}",
        f"frontend_var_jupyterhub_certificate={certificate}",
        f"frontend_var_jupyterhub_key_file={key}",
        f"frontend_var_jupyterhub_https_port={port}",
        *(f"open_ports={port}", "image_cache_gb=0"),
        *("global_var_slurm_accounting=no", "global_var_slurm_mpi=no"),
        "global_var_slurm_user_limits={}",  # they need accounting
    ]
    options = ["--name=physics", "--system=classroom", f"--image={hub_image(engine.api)}"]
    run_release("init", "docker", *options, *(f"--set={setting}" for setting in settings))
    try:
        run_release("start", "physics", "--set=pause_when_idle=10h")
        logins, owners = read_logins(run_release("handout", "physics", "--csv")), list_owners()
        student = Student(logins["ada"]["url"], "ada", str(certificate))
        assert student.log_in(logins["ada"]["password"]) == 302
        student.start_kernel()
        student.run("open('answer', 'w').write('42')")

        teacher.ok("setup", "physics", timeout=2400)

        assert read_logins(teacher.ok("handout", "physics", "--csv")) == logins
        assert list_owners() == {*owners, "/home/class-files 1000 debian"}
        assert student.log_in(logins["ada"]["password"]) == 302
        student.start_kernel()
        assert student.run("!srun cat answer").endswith("42")
        assert Student(student.url, "jg2", str(certificate)).log_in(logins["jg2"]["password"]) == 302
        assert json.loads(teacher.ok("status", "physics", "--json"))["overrides"] == {
            "pause_when_idle": "10h"
        }
    finally:
        teacher.run("stop", "--yes", "--force", "physics")
