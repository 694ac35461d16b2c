"""A Slurm cluster on Docker gets larger nodes, then loses its frontend."""

import pytest
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.images import slurm_image
from tests.support.e2e.nodes import container

pytestmark = [pytest.mark.e2e, pytest.mark.full]

CONFIGURATION = """
[cloud/test]
provider=docker

[login/test]
image_user=debian

[setup/test]
provider=ansible
frontend_groups=slurm_master
compute_groups=slurm_worker
global_var_slurm_mpi=no
global_var_slurm_accounting=no
global_var_common_login_tools=no

[cluster/slurm]
cloud=test
login=test
setup=test
image_id={image}
flavor={flavor}
frontend_nodes=1
compute_nodes=1
"""


def test_nodes_change_their_flavor_and_the_worker_outlives_the_frontend(engine, user):
    image = slurm_image(engine.api)
    user.configure(CONFIGURATION.format(image=image, flavor="1cpu-1ram"))
    user.ok("start", "slurm")
    worker = container(engine, user, "compute001")
    user.ssh("echo kept >file; echo disk >/var/tmp/file")

    user.configure(CONFIGURATION.format(image=image, flavor="2cpu-1.5ram"))
    user.ok("pause", "--yes", "slurm")
    user.ok("resume", "--yes", "slurm")
    assert user.ssh("sinfo -ho %c; cat /var/tmp/file").split() == ["2", "disk"]
    worker.reload()
    assert worker.attrs["HostConfig"]["NanoCpus"] == 2 * 10**9

    user.ssh("sbatch --exclusive --wrap 'touch began; exec sleep 3600'")
    wait_for(lambda: "began" in user.ssh("ls"), 60)
    container(engine, user, "frontend001").remove(force=True)
    result = user.run("start", "slurm")
    assert result.returncode == 0, result.stdout + result.stderr
    losses = next(line for line in result.stderr.splitlines() if "This loses" in line)
    assert "job queue" in losses
    assert "/home" not in losses  # the cluster's Docker volume has it
    assert container(engine, user, "compute001").id == worker.id
    assert user.ssh("srun sh -c 'hostname; cat file'").split() == ["compute001", "kept"]
    assert worker.exec_run(["sh", "-c", "grep -lx sleep /proc/[0-9]*/comm"]).output == b""
    user.ok("stop", "--yes", "slurm")
