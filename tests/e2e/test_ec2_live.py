"""`scripts/test --live` on the EC2 test cloud."""

import json
import os
import pty
import signal
import subprocess
import sys
from pathlib import Path

import pytest
from tests.clouds.ec2.listing import everything
from tests.clouds.ec2.server import DEBIAN
from tests.clouds.fixtures import ec2_with_machines
from tests.clouds.template import account, configure_three_clouds
from tests.lifecycle.suite import STEPS
from tests.support.e2e.custom_playbook import wait_for

from elasticluster.exceptions import ConfigurationError, UsageError

pytestmark = [pytest.mark.e2e, pytest.mark.full]

TEMPLATE = "slurm-on-ec2"


@pytest.fixture(scope="module")
def ec2():
    with ec2_with_machines("ec-test-live") as server:
        yield server


@pytest.fixture
def start_live(new_user, ec2, tmp_path):
    """Yield a function that starts the command. Afterwards, nothing may be left in the cloud."""
    user = new_user("live")
    processes = []

    def start(*args, stdin=subprocess.DEVNULL, **settings):
        cluster = {"image_id": DEBIAN, "flavor": "t3.small", "compute_nodes": "1", **settings}
        configure_three_clouds(user, {"cloud/ec2": account(ec2), f"cluster/{TEMPLATE}": cluster})
        command = [
            sys.executable,
            "-m",
            "tests.lifecycle.live",
            TEMPLATE,
            f"--report={tmp_path}/report",
            *args,
        ]
        options = {"cwd": Path(__file__).parents[2], "env": user.environment(), "start_new_session": True}
        processes.append(subprocess.Popen(command, stdin=stdin, **options))
        return processes[-1]

    yield start
    for process in processes:
        process.terminate()
        process.wait()
    assert everything(ec2) == {}


@pytest.fixture
def read_results(ec2, tmp_path):
    def read():
        text = (tmp_path / "report").read_text()
        assert ec2.secret_key not in text
        assert ec2.access_key not in text
        report = json.loads(text)
        assert report["cleaned_up"]
        return [step["result"] for step in report["steps"].values()]

    return read


def test_live_cloud_test_script_does_not_run_without_confirmation(start_live, tmp_path):
    assert start_live().wait() == UsageError.exit_code
    keyboard, terminal = pty.openpty()
    with os.fdopen(keyboard, "wb", buffering=0) as keys, os.fdopen(terminal) as stdin:
        keys.write(b"\n")
        assert start_live(stdin=stdin).wait() == 1
    assert not (tmp_path / "report").exists()


@pytest.mark.parametrize("settings", [{"volumes": "homes:5:/data"}, {"compute_nodes": "0"}], ids=str)
def test_live_cloud_test_script_rejects_an_unsuitable_template(start_live, settings, capfd):
    assert start_live("--yes", **settings).wait() == ConfigurationError.exit_code
    assert f"'{TEMPLATE}'" in capfd.readouterr().err


def test_live_cloud_test_script_reports_a_failed_step_and_cleans_up(start_live, read_results):
    assert start_live("--yes", start_timeout="1").wait() == 1
    assert read_results()[:2] == ["failed", "not run"]


def test_live_cloud_test_script_cleans_up_despite_repeated_ctrl_c(start_live, ec2, read_results, tmp_path):
    process = start_live("--yes")
    wait_for(ec2.machines)

    def press_ctrl_c():
        os.killpg(process.pid, signal.SIGINT)
        return (tmp_path / "report").read_text()

    wait_for(press_ctrl_c)
    assert process.wait() in (130, -signal.SIGINT)
    assert read_results()[:2] == ["interrupted", "not run"]


def test_live_cloud_test_script_passes_every_step_with_slurm(start_live, read_results):
    assert start_live("--yes").wait() == 0
    assert read_results() == ["passed"] * len(STEPS)
