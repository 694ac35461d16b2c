"""The changes that people commonly make after `init`."""

import contextlib
import io

from elasticluster.cli.app import main
from elasticluster.conf import make_creator


def list_additions(flavor):
    """Return the arguments of one `config set` each."""
    return [
        ["budget=50", "hourly_cost=0.1"],  # the test clouds have no prices
        ["global_var_common_packages+=tree"],
        ["frontend_groups+=conda", "compute_groups+=conda", "global_var_conda_packages+=toolz"],
        ["global_var_common_guests+=ada"],
        ["big_nodes=1", "big_groups=slurm_worker,conda", f"big.flavor={flavor}"],
    ]


def check_additions(template, flavor):
    """Make the changes, and check that a new cluster on the template's cloud would have them."""
    for settings in list_additions(flavor):
        assert main(["config", "set", template, *settings]) == 0
    with contextlib.redirect_stdout(io.StringIO()) as plan:
        assert main(["start", template, "--dry-run"]) == 0
    assert flavor in plan.getvalue()
    creator = make_creator()
    record = creator.create_cluster(template).record
    # A cloud's template pauses when idle, which does not suit the guests that it now has.
    expected = ["pause_when_idle"] if record.limits.idle_mode == "auto" else []
    assert [warning.key for warning in creator.configuration.warnings(template)] == expected
    assert record.limits.budget == 50
    assert [node.name for node in record.nodes if node.spec.flavor == flavor] == ["big001"]
    for kind in ("frontend", "compute", "big"):
        variables = record.setup.args["environment_vars"][kind]
        values = [variables[name] for name in ("common_packages", "conda_packages", "common_guests")]
        assert (values, record.setup.args["groups"][kind][-1]) == (["tree", "toolz", "[ada]"], "conda")
