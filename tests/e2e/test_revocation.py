"""Existing nodes revoke access although the same edit fails before setup reaches the accounts."""

import pytest
from tests.support.e2e.images import slurm_image

pytestmark = [pytest.mark.e2e, pytest.mark.full]

CONFIGURATION = """
[cloud/test]
provider=docker

[login/test]
image_user=debian

[setup/test]
frontend_groups=slurm_master
compute_groups=slurm_worker
global_var_slurm_accounting=no
global_var_slurm_mpi=no
global_var_common_login_tools=no
{settings}

[cluster/test]
cloud=test
login=test
setup=test
image_id={image}
flavor=1cpu-1ram
frontend_nodes=1
compute_nodes=1
"""
NODES = ("frontend001", "compute001")
SSH_SETTINGS = "/etc/ssh/ssh_config.d/mistake.conf"
ADMINS = "/etc/sudoers.d/elasticluster-admins"
BEFORE = """global_var_common_users={alice: 2001, bob: 2002, carol: 2003}
global_var_common_admins=alice
global_var_common_guests=3"""
WITHOUT_CAROL = """global_var_common_users={alice: 2001, bob: 2002}
global_var_common_admins=alice
global_var_common_guests=2"""
AFTER = """global_var_common_users={alice: 2001}
global_var_common_guests=1
global_var_common_packages=no-such-package"""
LIST_ACCESS = (
    "sudo awk -F: '$8 == 1 && !/^systemd/ {print $1}' /etc/shadow; sudo find /etc/sudoers.d -name '*admins'"
)


@pytest.fixture
def user(new_user):
    user = new_user("revocation")
    yield user
    user.run("stop", "--yes", "--force", "test")


def test_removed_users_are_locked_although_ssh_trust_fails_or_a_package_is_mistyped(user, engine):
    image = slurm_image(engine.api)
    user.configure(CONFIGURATION.format(settings=BEFORE, image=image))
    user.ok("start", "test")

    def run_on_each_node(command):
        return [sorted(user.ok("ssh", "test", "-n", node, "--", command).split()) for node in NODES]

    def check_failure(cause, *options):
        failure = user.run("setup", "test", *options)
        assert failure.returncode
        assert cause in failure.stdout + failure.stderr

    run_on_each_node(f"echo NoSuchOption yes | sudo tee {SSH_SETTINGS}")
    user.configure(CONFIGURATION.format(settings=WITHOUT_CAROL, image=image))
    check_failure("nosuchoption")
    assert run_on_each_node(LIST_ACCESS) == [[ADMINS, "carol", "guest03"]] * 2
    check_failure("nosuchoption", "--", "--tags=slurm")

    run_on_each_node(f"sudo rm {SSH_SETTINGS}")
    user.configure(CONFIGURATION.format(settings=AFTER, image=image))
    check_failure("no-such-package")
    assert run_on_each_node(LIST_ACCESS) == [["bob", "carol", "guest02", "guest03"]] * 2
