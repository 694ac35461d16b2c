"""Commands killed at any point on Google can be resumed or cleaned up.

Only the cloud API matters here, so one machine answers for all instances and setup is skipped.
"""

import threading
from dataclasses import replace

import pytest
from tests.clouds.google.programs import Account, google_with_stand_in, section
from tests.clouds.template import NO_SETUP
from tests.support.e2e.kill_commands import COMMANDS, USERS
from tests.support.e2e.killing import CHANGES, Keyboard, try_all
from tests.support.e2e.warm import ROOT, several

pytestmark = [pytest.mark.e2e, pytest.mark.full]

TEMPLATE = f"""
[login/mine]
image_user=admin

[setup/mine]
{NO_SETUP}
frontend_groups=front
compute_groups=work

[cluster/slurm]
cloud=google
login=mine
setup=mine
image_id=debian-13
flavor=e2-small
frontend_nodes=1
compute_nodes=1
"""


@pytest.fixture(scope="module")
def server():
    with google_with_stand_in("ec-test-kill") as made:
        yield made


@pytest.fixture
def keyboards(new_user, server, monkeypatch):
    """Yield a thread-safe factory for users with a two-node Google template."""
    guard = threading.Lock()
    monkeypatch.setenv("PYTHONPATH", str(ROOT))  # where the setup provider is found
    with several("google", USERS) as launch:

        def make():
            with guard:
                user = new_user("killed-on-google")
            user.configure(section(server) + TEMPLATE)
            return Keyboard(user, launch)

        yield make


@pytest.mark.parametrize("command", COMMANDS, ids=str)
def test_command_killed_after_any_mutating_api_call_leaks_no_google_cloud_resources(
    server, keyboards, command, capsys
):
    """What comes then is `stop` and `start` in turn."""
    chosen = replace(command, in_turn=True, always=CHANGES, least=12)
    try_all(Account(server), keyboards, chosen, 1, at_a_time=USERS, capsys=capsys)
    assert server.things() == {}
