"""Record the objects that a release's backup leaves in a bucket, and upload them to a new bucket."""

from __future__ import annotations

import contextlib
import sys
import tempfile
import uuid
import zipfile
from collections.abc import Iterator
from pathlib import Path

import docker
from tests.clouds.seaweed import S3Server, s3_server
from tests.support.e2e import slurm_template
from tests.support.e2e.images import slurm_image
from tests.support.e2e.nodes import open_gateway
from tests.support.e2e.user import User
from tests.support.paths import RELEASED

BUCKET, PREFIX = "results", "released/"
SETUP = """
global_var_common_login_tools=no
global_var_slurm_accounting=no
global_var_slurm_mpi=no
global_var_common_users={users}
global_var_common_guests={roster}
"""
CLUSTER = f"""
compute_nodes=1
volumes={{volume}}:1:/data
backup=s3:{BUCKET}/{PREFIX}
backup_endpoint={{endpoint}}
backup_key_file={{key}}
"""
FILES = """
set -e
echo thesis | sudo -u alice tee /home/alice/thesis
echo homework | sudo -u student tee /home/student/homework
echo raw | sudo tee /data/raw
sudo chown bob: /data/raw
sbatch --wait --output=job.out --wrap 'echo result'
sudo find /home -path '*/.ssh/id_*' -delete
! sudo grep -rl 'PRIVATE KEY' /home /data
"""


@contextlib.contextmanager
def start_cluster(
    user: User, engine: docker.DockerClient, server: S3Server, *, users: str, guest: str
) -> Iterator[None]:
    """Run the cluster `slurm`, with one guest whose address is always the same."""
    volume, roster = f"released-{uuid.uuid4().hex[:8]}", user.home / "roster.csv"
    roster.write_text(f"Username,Email\n{guest},student@example.edu\n")
    key = server.write_key(user.home / "backup.key")
    slurm_template.configure(
        user,
        slurm_image(engine.api),
        setup=SETUP.format(users=users, roster=roster),
        cluster=CLUSTER.format(volume=volume, endpoint=server.url, key=key),
    )
    try:
        user.ok("start", "slurm", timeout=1200)
        yield
    finally:
        user.run("stop", "--yes", "slurm")
        user.run("volumes", "--yes", "--remove", volume)


def upload(release: str, server: S3Server) -> None:
    with zipfile.ZipFile(RELEASED / release / "backup.zip") as archive:
        for name in archive.namelist():
            server.client.put_object(Bucket=BUCKET, Key=name, Body=archive.read(name))


def record(release: str, home: Path) -> None:
    (home / "tmp").mkdir()
    (home / "s3").mkdir()
    user = User(home)
    with (
        contextlib.closing(docker.from_env()) as engine,
        open_gateway(engine) as gateway,
        s3_server(home / "s3", gateway) as server,
        start_cluster(user, engine, server, users="{alice: 2001, bob: 2002}", guest="student"),
    ):
        user.ssh(FILES)
        user.ok("backup", "slurm")
        with zipfile.ZipFile(RELEASED / release / "backup.zip", "w") as archive:
            for name in server.list_keys(BUCKET):
                archive.writestr(name, server.read(BUCKET, name))


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as directory:
        record(sys.argv[1], Path(directory))
