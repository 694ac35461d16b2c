"""OpenPBS from an image, laid out like the release that version 2 compiled. The tests run in order."""

import shutil
from pathlib import Path

import pytest
from tests.support.e2e import openpbs, slurm_template
from tests.support.e2e.images import built
from tests.support.e2e.nodes import container

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered, openpbs.NEEDS_PACKAGE]

GROUPS = "frontend_groups=pbspro_master\ncompute_groups=pbspro_worker"
RELEASE = "/opt/pbs-23.06.06"
WITH_RELEASE = """
FROM {base}
COPY openpbs.deb /tmp/
RUN dpkg-deb --extract /tmp/openpbs.deb /tmp/root && mv /tmp/root/opt/pbs {release} \\
    && touch {release}/.elasticluster-source && ln -s {release} /opt/pbs
"""


@pytest.fixture(scope="module")
def images(engine, tmp_path_factory):
    """An image without OpenPBS, and one with it."""
    package = Path(shutil.copy(openpbs.PACKAGE, tmp_path_factory.mktemp("openpbs") / "openpbs.deb"))
    base = openpbs.image(engine.api)
    recipe = WITH_RELEASE.format(base=base, release=RELEASE)
    return base, built(engine.api, f"{base}_{package.stat().st_size}", recipe, package)


@pytest.fixture(scope="module")
def cluster(new_user):
    user = new_user("openpbs-image")
    yield user
    user.run("stop", "--yes", "--force", "slurm")


def configure(user, images, setting):
    """Write a template in which only the frontend's image has OpenPBS."""
    setup = f"global_var_common_login_tools=no\n{setting}"
    nodes = f"compute_nodes=1\n[cluster/slurm/frontend]\nimage_id={images[1]}"
    slurm_template.configure(user, images[0], setup=setup, cluster=nodes, groups=GROUPS)


def run_job(cluster, node):
    job = f"qsub -W block=true -j oe -o /dev/null -l select=host={node}"
    cluster.ok("ssh", "slurm", "--", job, stdin=f"readlink /opt/pbs >{node}.release")
    return cluster.ssh(f"cat {node}.release").strip()


def test_cluster_starts_without_packages(cluster, images):
    configure(cluster, images, "global_var_pbspro_preinstalled=yes")
    cluster.ok("start", "slurm", timeout=1200)
    assert run_job(cluster, "compute001") == RELEASE


def test_running_cluster_needs_neither_variable_and_its_new_nodes_get_a_copy(cluster, images):
    configure(cluster, images, "global_var_pbspro_version=23.06.06")
    setup = cluster.run("setup", "slurm")
    assert setup.returncode == 0, setup.stdout + setup.stderr
    cluster.ok("resize", "--add", "1:compute", "slurm", timeout=1200)
    assert run_job(cluster, "compute002") == RELEASE


def test_packages_do_not_overwrite_the_running_release(cluster, engine):
    cluster.ok("config", "set", "slurm", openpbs.SETTING)
    setup = cluster.run("setup", "slurm")
    assert setup.returncode == 0, setup.stdout + setup.stderr
    assert "pbspro_packages has no effect" in " ".join((setup.stdout + setup.stderr).split())
    owner = container(engine, cluster, "frontend001").exec_run(["dpkg", "--search", "/opt/pbs"])
    assert owner.exit_code == 1
