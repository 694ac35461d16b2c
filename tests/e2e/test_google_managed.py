"""A running cluster on Google opts in to a managed autoscaler and out again, by following the hints."""

import pytest
from tests.clouds.google.iam import Iam
from tests.support.e2e.managed import NAME, managed_cluster

pytestmark = [pytest.mark.e2e, pytest.mark.full]


def list_accounts(cluster):
    instance = cluster.cloud.server.instances[cluster.record.nodes[0].instance_id]
    return [account["email"] for account in instance.get("serviceAccounts", ())]


def test_enabling_or_disabling_the_autoscaler_completes_after_pause_and_resume(tmp_path):
    with managed_cluster("google", tmp_path) as cluster:
        iam = cluster.cloud.server.iam = Iam()
        cluster.configure(autoscaler=None, autoscaler_identity=None)
        cluster.ok("start", NAME)

        cluster.configure(autoscaler_identity=None)
        commands = cluster.run("setup", NAME).stderr
        account = commands.rpartition("autoscaler_identity=")[2].split()[0]
        iam.run(commands)
        cluster.configure(autoscaler_identity=account)
        assert f"elasticluster pause {NAME}" in cluster.run("setup", NAME).stderr

        # The administrator has missed a command.
        iam.bindings.pop()
        cluster.ok("pause", "--yes", NAME)
        denied = cluster.run("resume", NAME)
        assert denied.returncode
        assert "compute.instances.create" in denied.stderr
        iam.run(denied.stderr)
        assert "can use this identity" in cluster.ok("setup", NAME)
        assert list_accounts(cluster) == [account]
        assert cluster.read_pid()

        cluster.configure(autoscaler=None, autoscaler_identity=None)
        assert f"keeps the service account {account}" in cluster.ok("setup", NAME)
        assert "elasticluster-metadata" in cluster.root("nft list tables")
        cluster.ok("pause", "--yes", NAME)
        cluster.ok("resume", NAME)
        assert (list_accounts(cluster), cluster.record.autoscaler) == ([], None)
        assert "elasticluster-metadata" not in cluster.root("nft list tables")
        cluster.ok("stop", "--yes", NAME)
        assert not cluster.cloud.leftovers()
