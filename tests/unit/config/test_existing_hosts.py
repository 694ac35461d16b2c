"""Templates for existing hosts are validated, and compared with clusters, without contacting any host."""

import subprocess
from dataclasses import replace

import pytest

from elasticluster import images
from elasticluster.cluster import Autoscaler, Cluster
from elasticluster.conf import make_creator
from elasticluster.exceptions import ConfigurationError, UnsupportedError, UsageError
from elasticluster.providers.ssh import SshProvider
from elasticluster.state.keys import check_login

CONFIG = """\
[cloud/lab]
provider=ssh
[login/lab]
image_user=me
user_key_private=key
[setup/lab]
frontend_groups=slurm_master
compute_groups=slurm_worker
[cluster/lab/frontend]
hosts=head
[cluster/lab/compute]
hosts=node[1-3]
[cluster/lab]
cloud=lab
login=lab
setup=lab
frontend_nodes=1
compute_nodes=2
"""


@pytest.fixture
def load(tmp_path):
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", tmp_path / "key"], check=True)

    def load(text=CONFIG):
        (tmp_path / "config").write_text(text)
        return make_creator(tmp_path / "config", str(tmp_path / "storage"))

    return load


def test_template_for_existing_hosts_needs_no_image_or_flavor(load):
    assert load().problems() == []


def test_node_kinds_can_share_one_host_list(load):
    text = CONFIG.replace("hosts=head\n", "").replace("hosts=node[1-3]\n", "")
    assert load(f"{text}hosts=a,b,c").problems() == []
    assert [problem.key for problem in load(f"{text}hosts=a,b").problems()] == ["hosts"]


@pytest.mark.parametrize(
    ("old", "new", "location", "named"),
    [
        ("node[1-3]", "node1, node1", "config:12: [cluster/lab/compute] hosts", "node1"),
        ("node[1-3]", "node1, head", "config:12: [cluster/lab/compute] hosts", "head"),
        ("node[1-3]", "node1", "config:12: [cluster/lab/compute] hosts", "1 of the compute nodes"),
        ("hosts=head", "", "config:13: [cluster/lab] hosts", "frontend"),
        ("user_key_private=key", "", "config:15: [cluster/lab] login", "user_key_private"),
        ("=ssh", "=ssh\ncluster_network=lan", "config:3: [cloud/lab] cluster_network", "IPv4"),
        ("nodes=2", "nodes=2\nlifetime=1h", "config:19: [cluster/lab] lifetime", "power"),
        ("nodes=2", "nodes=2\nbudget=5", "config:19: [cluster/lab] budget", "power"),
        ("nodes=2", "nodes=2\nvolumes=a:1:/a", "config:19: [cluster/lab] volumes", "common_mounts"),
        ("nodes=2", "nodes=2\ncompute_nodes_max=3", "config:19: [cluster/lab] compute_nodes_max", "resize"),
    ],
)
def test_invalid_setting_produces_one_error_with_a_location(load, old, new, location, named):
    (problem,) = map(str, load(CONFIG.replace(old, new)).problems())
    assert location in problem
    assert named in problem


def test_ipython_rejects_a_root_login(load):
    text = CONFIG.replace("slurm_master", "ipython_controller").replace("slurm_worker", "ipython_engine")
    assert load(text).problems() == []
    (problem,) = load(text.replace("image_user=me", "image_user=root")).problems()
    assert "image_user" in problem.message


@pytest.mark.usefixtures("load")
def test_public_key_is_found_if_the_python_api_is_given_only_the_private_key(tmp_path):
    cluster = Cluster("lab", cloud_provider=SshProvider(), user_key_private=str(tmp_path / "key"))
    public, _ = check_login(cluster.record.login)
    assert public.path == tmp_path / "key.pub"


def test_baking_an_image_is_rejected_for_existing_hosts(load):
    with pytest.raises(UnsupportedError, match="existing hosts"):
        images.bake(load(), "lab")


def test_editing_the_host_list_is_reported_only_if_a_host_in_use_is_removed(load):
    cluster = load().create_cluster("lab")
    for node, host in zip(cluster.get_all_nodes(), ("head", "node1", "node2"), strict=True):
        spec = replace(node.record.spec, host=host)
        node.record = replace(node.record, spec=spec, instance_id=host, batch="token")
    assert load(CONFIG.replace("[1-3]", "[1-9]")).update(cluster) == ()
    assert cluster.record.nodes[-1].spec.extra["hosts"] == "node[1-9]"
    (edit,) = load(CONFIG.replace("[1-3]", "[2-3]")).update(cluster)
    assert (edit.unlisted, edit.stored) == (("compute001",), "node1")
    with pytest.raises(UnsupportedError, match="power"):
        cluster.pause()
    with pytest.raises(UsageError, match="power"):
        cluster.extend("1h")
    with pytest.raises(ConfigurationError, match="confirmation"):
        Autoscaler(cluster)
