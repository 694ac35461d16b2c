"""Backups that a release made can still be restored; see tests/released/README.md."""

import pytest
from tests.clouds.seaweed import s3_server
from tests.support.released.backups import start_cluster, upload
from tests.support.released.record import RELEASES, mark_slow

pytestmark = [pytest.mark.e2e, pytest.mark.integration, pytest.mark.requires("micromamba")]

FILES = {
    "/home/alice/thesis": "alice thesis",
    "/home/renamed/homework": "renamed homework",
    "/home/debian/job.out": "debian result",
    "/data/raw": "bob raw",
}


@pytest.mark.parametrize("release", mark_slow(RELEASES[5:]))
def test_backup_of_a_release_is_restored_to_the_same_people_and_continued(
    release, new_user, engine, gateway, tmp_path
):
    user = new_user("released-backups")
    with s3_server(tmp_path, gateway) as server:
        upload(release, server)
        with start_cluster(user, engine, server, users="{alice: 2002, bob: 2001}", guest="renamed"):
            assert int(user.ssh("sbatch --parsable --output=/dev/null --wrap true")) > 10000

            user.ok("restore", "slurm")
            found = {path: user.ssh(f"sudo stat -c %U {path}; sudo cat {path}") for path in FILES}
            assert {path: " ".join(text.split()) for path, text in found.items()} == FILES

            user.ok("backup", "slurm")
            _heading, *backups = user.ok("backup", "--list", "slurm").splitlines()
            assert ["this cluster" in line for line in backups] == [False, True]
