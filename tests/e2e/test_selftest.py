"""`selftest` from an installed wheel, on Docker and on the test clouds."""

import contextlib
import json
import subprocess
import time

import pytest
from tests.clouds.template import ON_MACHINES
from tests.clouds.vendor_config import hide_accounts
from tests.support.docs.wheel import install_wheel
from tests.support.e2e.images import slurm_image
from tests.support.e2e.managed import NAME, managed_cluster
from tests.support.e2e.selftest import list_exceptions

from elasticluster._selftest.template import adapt_template, generate_template
from elasticluster.cli.app import main
from elasticluster.conf import make_creator

pytestmark = [pytest.mark.e2e, pytest.mark.integration]

CLOUDS = ["ec2", *(pytest.param(name, marks=pytest.mark.full) for name in ("google", "openstack"))]
QUICK = [f"--set={key}={value}" for key, value in ON_MACHINES.items()]


@pytest.fixture(scope="module")
def program(tmp_path_factory):
    return install_wheel(tmp_path_factory.mktemp("wheel")) / "elasticluster"


@pytest.fixture(autouse=True)
def no_accounts(monkeypatch):
    hide_accounts(monkeypatch)


@contextlib.contextmanager
def run_cloud(name, home):
    with managed_cluster(name, home) as cluster:
        cluster.cloud.machines.on_power_off = cluster.cloud.note_power_off
        yield cluster


def log_in(cluster):
    """Return the options of a user who has a cloud account, but no template."""
    (cluster.home / ".elasticluster/config").write_text("")
    keys = cluster.cloud.sections["cluster"]
    consent = [f"--set={key}={value}" for key, value in keys.items() if key.startswith("autoscaler_")]
    return [*cluster.cloud.log_in(cluster.home), *consent, *QUICK]


def run_selftest(program, environment, *options):
    command = [program, "selftest", "--yes", *options]
    return subprocess.run(command, env=environment, stdout=subprocess.PIPE, text=True, check=False)


@pytest.mark.parametrize("cloud", CLOUDS)
def test_selftest_passes_every_step_on_a_new_account(cloud, program, tmp_path):
    with run_cloud(cloud, tmp_path) as cluster:
        if cloud == "ec2":
            cluster.cloud.server.set(vcpu_limit=5)
        done = run_selftest(program, cluster.environment, *log_in(cluster))
        print(done.stdout)  # noqa: T201
        assert list_exceptions(done.stdout) == {}
        assert done.returncode == 0
        assert "| Until the job starts |" in done.stdout
        assert not cluster.cloud.leftovers()
        assert not cluster.list_processes()
        assert [path.name for path in (tmp_path / ".elasticluster").glob("config*")] == ["config"]


def test_dockers_image_cache_is_off(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    assert main(["init", "docker", "--name=lab"]) == 0
    drafts = [
        generate_template(make_creator(), "copy", "docker", "slurm", {}),
        adapt_template(make_creator(), "copy", "lab", {}),
    ]
    assert [draft.creator.load_template("copy").cloud.args["image_cache_gb"] for draft in drafts] == [0, 0]


@pytest.mark.full
def test_selftest_skips_only_the_identity_on_docker(program, new_user, engine):
    user = new_user()
    options = [f"--image={slurm_image(engine.api)}", "--user=debian", *QUICK[1:]]
    done = run_selftest(program, user.environment(), "docker", *options)
    print(done.stdout)  # noqa: T201
    assert list_exceptions(done.stdout) == {"check_identity": "skipped"}
    assert "has no identities" in done.stdout
    assert done.returncode == 0


@pytest.mark.full
def test_selftest_of_a_template_continues_after_a_failed_image_and_launch(program, tmp_path):
    with run_cloud("ec2", tmp_path) as cluster:
        cluster.configure(volumes="homes:5:/data", autoscaler=None)
        cluster.cloud.exhaust_spot()
        spot = ["--set=compute.spot=yes", "--set=compute.timeout=5"]
        done = run_selftest(program, cluster.environment, NAME, *spot, *QUICK)
        print(done.stdout)  # noqa: T201
        results = list_exceptions(done.stdout)
        assert results["build_image"] == results["run_job"] == results["run_job_again"] == "failed"
        assert not results.keys() & {"start", "power_off", "resume", "stop", "check_leftovers"}
        assert "`InsufficientInstanceCapacity`" in done.stdout
        assert done.returncode == 1
        assert not cluster.cloud.leftovers()


@pytest.mark.full
def test_selftest_names_the_call_that_failed_to_create_the_image(program, tmp_path):
    with run_cloud("ec2", tmp_path) as cluster:
        cluster.cloud.server.inject("CreateImage", "UnauthorizedOperation", "in 123456789012", every=True)
        done = run_selftest(program, cluster.environment, *log_in(cluster))
        print(done.stdout)  # noqa: T201
        assert "The action `create an image from instance` failed with `UnauthorizedOperation`" in done.stdout
        assert list_exceptions(done.stdout).keys() == {"build_image", "check_image"}
        assert "123456789012" not in done.stdout
        assert not cluster.cloud.leftovers()


@pytest.mark.full
def test_instances_of_a_selftest_that_is_killed_during_setup_power_off(program, tmp_path):
    with run_cloud("ec2", tmp_path) as cluster:
        command = [program, "selftest", "--yes", *log_in(cluster), "--set=lifetime=330s"]
        environment = {**cluster.environment, "TMPDIR": str(tmp_path)}  # a killed command leaves files there
        with subprocess.Popen(command, env=environment, stderr=subprocess.PIPE, text=True) as test:
            assert any("Configuring" in line for line in test.stderr)
            assert len(cluster.cloud.instances()) == 2  # the frontend and the builder
            assert json.loads(cluster.ok("gc", "--dry-run", "--json")) == []
            test.kill()

        deadline = time.monotonic() + 720
        running = [{"Name": "instance-state-name", "Values": ["pending", "running"]}]
        while cluster.cloud.server.client().describe_instances(Filters=running)["Reservations"]:
            assert time.monotonic() < deadline
            time.sleep(5)
        assert cluster.cloud.leftovers()
        cluster.ok("gc", "--yes")
        assert not cluster.cloud.leftovers()
        assert json.loads(cluster.ok("list", "--json")) == []
