"""The life cycle of baked images on Docker."""

import json
import re
import signal
import subprocess
import tarfile

import pytest
from tests.clouds.assertions import assert_mentions
from tests.support.e2e.custom_playbook import nodes, wait_for
from tests.support.e2e.images import slurm_image
from tests.support.e2e.progress import read_task_name
from tests.support.e2e.slurm_template import configure

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered]

WITHOUT_ACCOUNTING = ("debian-13", "no")
WITH_ACCOUNTING = ("debian-12", "yes")
RELEASES = [WITHOUT_ACCOUNTING, WITH_ACCOUNTING]
INSTALLS = read_task_name("packages-apt", "apt")
NODE = "elasticluster.node"
PREPARED = "elasticluster.prepared.key"
SETUP = """
global_var_slurm_accounting={accounting}
global_var_slurm_mpi=no
global_var_common_packages=hello
storage_path={kept}
"""


@pytest.fixture(scope="module", params=RELEASES, ids=lambda variant: variant[0])
def baked(new_user, engine, request):
    """Return a user who has baked a template and then started it."""
    release, accounting = request.param
    user = new_user(release)
    setup = SETUP.format(accounting=accounting, kept=user.home / "kept")
    base = slurm_image(engine.api) if release == "debian-13" else release
    configure(user, base, setup=setup, cluster="compute_nodes=1")
    user.baked = user.run("bake", "slurm", "-v")
    assert user.baked.returncode == 0, user.baked.stdout + user.baked.stderr
    user.known_after_bake = user.ok("list")
    user.kept_after_bake = [*(user.home / "kept").iterdir()]
    user.images = listed(user)
    user.started = user.run("start", "slurm", "-v")
    assert user.started.returncode == 0, user.started.stdout + user.started.stderr
    yield user
    for cluster in ("slurm", "other", "bake-slurm"):
        user.run("stop", "--yes", "--force", cluster)
    user.run("bake", "slurm", "--remove")


def listed(user):
    """Return the template's images by node kind."""
    found = json.loads(user.ok("bake", "slurm", "--list", "--json"))
    return {kind: image["id"] for image in found for kind in image["kinds"]}


def containers(engine, user, cluster="slurm"):
    """Return a cluster's containers by node name."""
    ids = [node["instance_id"] for node in nodes(user, cluster=cluster).values()]
    found = [engine.containers.get(one) for one in ids]
    return {container.labels[NODE]: container for container in found}


def ids_of(engine, user):
    """Return the Docker IDs of the template's images by node kind."""
    return {kind: engine.images.get(name).id for kind, name in listed(user).items()}


def image_of(container):
    return container.attrs["Config"]["Image"]


def files_of(engine, image):
    """Return the files in an image and their sizes, by path."""
    container = engine.containers.create(image)
    try:
        with (
            subprocess.Popen(["docker", "export", container.id], stdout=subprocess.PIPE) as export,
            tarfile.open(fileobj=export.stdout, mode="r|") as archive,
        ):
            return {member.name: member.size for member in archive if member.isfile()}
    finally:
        container.remove(v=True)


def test_bake_prints_each_image_and_leaves_no_instances(baked):
    lines = baked.baked.stdout.splitlines()[-2:]
    for line, kind in zip(lines, ("frontend", "compute"), strict=True):
        assert re.fullmatch(rf"{kind}: {re.escape(baked.images[kind])}, \d+ MB, \d+ s", line)
    assert INSTALLS in baked.baked.stderr
    assert baked.known_after_bake == "No clusters found.\n"
    assert baked.kept_after_bake == []


def test_nodes_boot_from_baked_images_without_installing_packages(baked, engine):
    made = {name: image_of(container) for name, container in containers(engine, baked).items()}
    assert made == {"frontend001": baked.images["frontend"], "compute001": baked.images["compute"]}
    assert INSTALLS not in baked.started.stderr + baked.started.stdout
    assert baked.started.stdout.endswith("Your cluster `slurm` is ready!\n")


def test_baked_cluster_runs_a_job(baked):
    assert baked.ssh("srun hostname").strip() == "compute001"


def test_apt_finds_packages_without_an_update(baked):
    baked.ssh("sudo apt-get install --simulate bc")


def test_each_node_has_unique_machine_id_and_host_key(baked):
    command = "cat /etc/machine-id /etc/ssh/ssh_host_*_key.pub"
    said = [baked.ok("ssh", "slurm", "-n", node, "--", command) for node in ("frontend001", "compute001")]
    lines = [{line.split()[1] if " " in line else line for line in text.splitlines()} for text in said]
    assert [len(line) for line in lines] == [2, 2]
    assert lines[0].isdisjoint(lines[1])


def test_baked_nodes_have_no_failed_services(baked):
    for node in ("frontend001", "compute001"):
        assert baked.ok("ssh", "slurm", "-n", node, "--", "systemctl --failed --no-legend") == ""


@pytest.mark.parametrize("kind", ["frontend", "compute"])
def test_image_contains_no_secrets_or_instance_identity(baked, engine, kind):
    files = files_of(engine, baked.images[kind])
    assert "usr/sbin/munged" in files
    forbidden = re.compile(
        r"etc/ssh/ssh_host_.*|etc/(munge|elasticluster)/.*|(root|home/.*)/\.(ssh|ansible|bash_history).*"
        r"|var/lib/(elasticluster|munge)/.*|var/cache/apt/archives/.*\.deb"
        r"|var/lib/systemd/(random-seed|credential\.secret)|var/tmp/.*"
        r"|var/log/(?!wtmp\.db$).*"  # written as the machine halts: when it did so
    )
    assert [path for path in files if forbidden.fullmatch(path)] == []
    assert files["etc/machine-id"] == 0
    assert files.get("var/lib/dbus/machine-id", 0) == 0
    services = re.compile(r"etc/systemd/system/.*\.wants/(slurm|munge|mariadb|mysql).*")
    assert [path for path in files if services.fullmatch(path)] == []


def test_gc_ignores_container_created_manually_from_baked_image(baked, engine):
    container = engine.containers.create(baked.images["compute"])
    try:
        assert container.short_id not in baked.ok("gc", "--dry-run", "--json")
    finally:
        container.remove(v=True)


def test_added_nodes_use_baked_images(baked, engine):
    baked.grown = baked.run("resize", "-v", "-a", "1:compute", "slurm")
    assert baked.grown.returncode == 0, baked.grown.stderr
    assert INSTALLS not in baked.grown.stderr + baked.grown.stdout
    assert image_of(containers(engine, baked)["compute002"]) == baked.images["compute"]
    assert sorted(baked.ssh("srun --nodes=2 hostname").split()) == ["compute001", "compute002"]


def test_second_bake_does_nothing(baked):
    again = baked.run("bake", "slurm")
    assert again.returncode == 0
    assert [line.rpartition(", ")[2] for line in again.stdout.splitlines()] == ["up to date"] * 2
    assert all(image in again.stdout for image in baked.images.values())


@pytest.mark.parametrize(
    "edit",
    [
        ("common_packages=hello", "common_packages=tree"),
        ("debian\n", "me\n"),
    ],
    ids=["another package", "another user"],
)
def test_outdated_images_are_reported_and_not_used(baked, engine, edit):
    config = baked.home / ".elasticluster/config"
    before = config.read_text()
    config.write_text(before.replace(*edit))
    try:
        result = baked.run("start", "slurm", "--name", "other", "--nodes", "0:compute", "--no-setup")
        assert result.returncode == 0, result.stderr
        assert "elasticluster bake slurm" in result.stderr
        made = containers(engine, baked, "other")
        assert image_of(made["frontend001"]).startswith("elasticluster/node:")
        assert baked.ssh("id -u", "other").strip() == "1000"
        out_of_date = [line.split(": ")[0] for line in baked.ok("bake", "slurm", "--list").splitlines()]
        assert out_of_date == ["out of date (compute)", "out of date (frontend)"]
    finally:
        config.write_text(before)
        baked.ok("stop", "--yes", "other")


def test_invalid_variable_value_is_a_configuration_error(baked):
    config = baked.home / ".elasticluster/config"
    before = config.read_text()
    config.write_text(before.replace("slurm_mpi=no", "slurm_mpi=perhaps"))
    try:
        result = baked.run("bake", "slurm", "--list")
    finally:
        config.write_text(before)
    assert result.returncode == 78
    assert_mentions(result.stderr, "slurm_mpi", "'perhaps'")


def test_killed_bake_is_recorded_and_cleaned_up_by_next_bake(baked, residue):
    process = baked.begin("bake", "slurm", "--force", stderr=subprocess.PIPE)
    wait_for(lambda: process.stderr.readline().startswith("Connecting"))
    process.send_signal(signal.SIGKILL)
    process.communicate()
    (uuid,) = {one["uuid"] for one in json.loads(baked.ok("list", "--json")) if one["name"] == "bake-slurm"}
    assert len(residue(uuid)) == 4
    refused = baked.run("start", "slurm", "--name", "bake-slurm")
    assert refused.returncode == 73
    assert "elasticluster stop bake-slurm" in refused.stderr
    assert baked.run("bake", "slurm", "--remove").returncode == 69  # nodes are made of the images
    again = baked.run("bake", "slurm")
    assert again.returncode == 0
    assert "'bake-slurm'" in again.stderr
    assert residue(uuid) == []
    assert "bake-slurm" not in baked.ok("list")
    assert listed(baked) == baked.images


def test_bake_fails_if_an_existing_cluster_has_the_name_of_its_temporary_cluster(baked):
    baked.ok("start", "slurm", "--name", "bake-slurm", "--nodes", "0:compute", "--no-setup")
    result = baked.run("bake", "slurm", "--force")
    assert result.returncode == 73
    assert "elasticluster stop bake-slurm" in result.stderr
    assert nodes(baked, cluster="bake-slurm")["frontend001"]["state"] == "reachable"
    baked.ok("stop", "--yes", "bake-slurm")


def test_images_in_use_are_not_removed(baked):
    in_use = baked.run("bake", "slurm", "--remove")
    assert in_use.returncode == 69
    assert in_use.stdout == ""
    warnings = [line for line in in_use.stderr.splitlines() if line.startswith("WARNING: ")]
    assert [sum(image in line for line in warnings) for image in baked.images.values()] == [1, 1]
    assert all("in use by instance 'slurm-" in line for line in warnings)
    assert listed(baked) == baked.images
    baked.ok("stop", "--yes", "slurm")


def test_forced_bake_replaces_old_images(baked, engine):
    before = ids_of(engine, baked)
    forced = baked.run("bake", "slurm", "--force")
    assert forced.returncode == 0, forced.stderr
    assert listed(baked) == baked.images
    after = ids_of(engine, baked)
    assert set(before.values()).isdisjoint(after.values())
    left = {image.id for image in engine.images.list(filters={"label": PREPARED})}
    assert left.isdisjoint(before.values())


def test_images_of_deleted_template_can_be_listed_and_removed(baked):
    config = baked.home / ".elasticluster/config"
    before = config.read_text()
    config.write_text(before.replace("[cluster/slurm]", "[cluster/another]"))
    try:
        kept = [line.split(": ")[0] for line in baked.ok("bake", "slurm", "--list").splitlines()]
        assert kept == ["out of date (compute)", "out of date (frontend)"]
        removed = baked.ok("bake", "slurm", "--remove").splitlines()
        assert len(removed) == 2
        assert_mentions("\n".join(removed), *baked.images.values())
        assert baked.run("bake", "slurm", "--list").returncode == 66
    finally:
        config.write_text(before)
    assert baked.ok("bake", "slurm", "--list", "--json").strip() == "[]"


def test_nodes_from_one_image_have_unique_default_tls_keys(new_user, engine):
    user = new_user("tls")
    setup = "global_var_slurm_mpi=no\ncompute_var_common_packages=ssl-cert"
    configure(user, slurm_image(engine.api), setup=setup, cluster="compute_nodes=2")
    command = "sudo sha256sum /etc/ssl/private/ssl-cert-snakeoil.key /etc/ssl/certs/ssl-cert-snakeoil.pem"
    try:
        user.ok("bake", "slurm")
        user.ok("start", "slurm")
        outputs = [
            user.ok("ssh", "slurm", "-n", node, "--", command) for node in ("compute001", "compute002")
        ]
    finally:
        user.run("stop", "--yes", "--force", "slurm")
        user.run("bake", "slurm", "--remove")
    assert len({line.split()[0] for output in outputs for line in output.splitlines()}) == 4
