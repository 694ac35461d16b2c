"""A cluster's own worker image on Docker. The tests are consecutive steps on one cluster."""

import contextlib
import json
import re
import subprocess

import docker
import pytest
from tests.support.e2e.custom_playbook import nodes, wait_for
from tests.support.e2e.images import slurm_image
from tests.support.e2e.slurm_template import configure

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered]

SETUP = "global_var_slurm_mpi=no\ncompute_var_common_packages=hello"
CLUSTER = "compute_nodes=0\ncompute_nodes_max=2\nbake_workers=yes\nlifetime=3h"
CONTROLLER = (
    "systemctl show -p MainPID slurmctld; sudo grep -ci reconfigur /var/log/slurm/slurmctld.log; true"
)


@pytest.fixture(scope="module")
def owner(new_user, engine):
    user = new_user("owner")
    configure(user, slurm_image(engine.api), setup=SETUP, cluster=CLUSTER)
    config = user.home / ".elasticluster/config"
    config.write_text(config.read_text().replace("provider=docker", "provider=docker\nimage_cache_gb=10"))
    try:
        with user.begin("start", "slurm", stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as start:
            user.timer = wait_for(lambda: read_builder_timer(engine, user) or start.poll() is not None, 600)
            user.output = start.communicate()[0]
        assert start.returncode == 0, user.output
        yield user
    finally:
        user.run("stop", "--yes", "--force", "slurm")
        user.run("gc", "--images", "--yes")


def read_builder_timer(engine, user):
    """Return the command that will power the builder off, once it is running."""
    labels = ([f"elasticluster.uuid={uuid}", "elasticluster.node=image-builder-1"] for uuid in user.uuids())
    with contextlib.suppress(docker.errors.APIError, FileNotFoundError):
        builders = [item for label in labels for item in engine.containers.list(filters={"label": label})]
        commands = (process[-1] for builder in builders for process in builder.top()["Processes"])
        return next((command for command in commands if command.startswith("/bin/sh -c sleep")), None)
    return None


def list_images(user):
    images = json.loads(user.ok("gc", "--images", "--dry-run", "--json"))
    return [image["id"] for image in images if image["ours"] and not image["cached"]]


def test_start_leaves_an_image_and_no_builder(owner, engine):
    assert "WARNING" not in owner.output, owner.output
    assert len(list_images(owner)) == 1
    (uuid,) = owner.uuids()
    containers = engine.containers.list(all=True, filters={"label": f"elasticluster.uuid={uuid}"})
    assert [container.labels["elasticluster.node"] for container in containers] == ["frontend001"]


def test_builder_would_have_powered_itself_off(owner):
    seconds = re.fullmatch(r"/bin/sh -c sleep (\d+); systemctl poweroff", str(owner.timer))[1]
    assert 3600 < int(seconds) <= 7200


def test_image_has_the_packages_but_no_timer_or_key(owner, engine):
    (image,) = list_images(owner)
    script = "command -v hello; find /etc /var/lib /home | grep -E 'r-limits|authorized_keys|munge.key'; true"
    output = engine.containers.run(
        image, ["-c", script], entrypoint="sh", remove=True, network_mode="none", stdout=True
    )
    assert output.split() == [b"/usr/bin/hello"]


def test_first_worker_boots_from_the_image_and_needs_no_restart(owner, engine):
    assert re.search(r"NodeName=compute\S+ .*TmpDisk=", owner.ssh("cat /etc/slurm/slurm.conf"))
    before = owner.ssh(CONTROLLER)
    owner.ssh("sbatch --output=greeting --wrap hello")
    owner.ok("autoscale", "slurm", "--once")
    wait_for(lambda: "Hello" in owner.ssh("cat greeting; true"))
    worker = engine.containers.get(nodes(owner, cluster="slurm")["compute001"]["instance_id"])
    assert [worker.attrs["Config"]["Image"]] == list_images(owner)
    assert owner.ssh(CONTROLLER) == before


def test_stop_deletes_the_image(owner):
    owner.ok("stop", "--yes", "slurm")
    assert not list_images(owner)
