"""Real Ansible reports which node exports /home."""

import pytest
from tests.simulation.hosts import GROUPS, start_simulated

from elasticluster.engine.events import ignore

pytestmark = pytest.mark.integration


@pytest.mark.parametrize("mode", ["push", "pull"])
def test_first_setup_stores_the_result_of_an_expression_that_needs_ansible(tmp_path, mode):
    expression = "{{ groups.all | select('match', 'comp') | last }}"
    variables = {kind: {"common_home_server": expression} for kind in GROUPS}
    cluster = start_simulated(
        tmp_path, 2, ignore, containers=False, environment_vars=variables, setup_mode=mode
    )
    assert (cluster.ready, cluster.home_server) == (True, "compute002")
