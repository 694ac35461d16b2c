"""Two independent users run clusters with the same name on one engine."""

import pytest
from tests.support.e2e.custom_playbook import write

pytestmark = [pytest.mark.e2e, pytest.mark.full]


@pytest.fixture(scope="module")
def two_users(new_user):
    users = [new_user("alice"), new_user("bob")]
    for user in users:
        write(user)
    yield users
    for user in users:
        user.run("stop", "--yes", "--force", "slurm")


def test_concurrent_clusters_with_same_name_are_independent(two_users, residue):
    alice, bob = two_users
    starting = [user.begin("start", "slurm") for user in two_users]
    assert [process.wait(500) for process in starting] == [0, 0]
    (hers,), (his,) = alice.uuids(), bob.uuids()
    assert len(residue(hers)) == len(residue(his)) == 4
    alice.ok("stop", "--yes", "slurm")
    assert residue(hers) == []
    assert len(residue(his)) == 4
    assert (
        bob.ok("ssh", "slurm", "-n", "compute001", "--", "getent hosts frontend001; hostname").split()[-1]
        == "compute001"
    )
    bob.ok("stop", "--yes", "slurm")
    assert residue(his) == []
