"""A real GlusterFS server is removed only with ``--discard-data``, and the suggested command replaces it."""

import pytest
from tests.e2e.images import glusterfs_image

pytestmark = [pytest.mark.e2e, pytest.mark.full]

CONFIG = """
[cloud/local]
provider=docker
[login/local]
image_user=debian
[setup/files]
provider=ansible
storage_groups=glusterfs_server,glusterfs_client
global_var_glusterfs_replicas=3
[cluster/files]
cloud=local
login=local
setup=files
image_id={image}
flavor=1cpu-1ram
storage_nodes=3
"""


def test_replica_is_discarded_only_on_request_and_can_be_replaced(new_user, engine):
    user = new_user("discard-data")
    user.configure(CONFIG.format(image=glusterfs_image(engine.api)))
    remove = ("remove-node", "--yes", "files", "storage003")
    try:
        user.ok("start", "files")
        user.ssh("echo kept >/glusterfs/file", cluster="files")
        for option in ("--no-setup", "--force", "--dry-run"):
            rejected = user.run(*remove, option)
            assert (rejected.returncode, "--discard-data" in rejected.stderr) == (1, True)
        assert "storage002" in user.ok(*remove, "--discard-data", "--dry-run")  # named by GlusterFS as a peer
        user.ok(*remove, "--discard-data")
        user.ok("resize", "--add", "1:storage", "files")
        assert user.ok("ssh", "files", "-n", "storage003", "--", "cat /glusterfs/file") == "kept\n"
    finally:
        user.run("stop", "--yes", "--force", "files")
