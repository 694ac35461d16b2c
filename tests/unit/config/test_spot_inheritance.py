"""Kinds that hold data or the queue use Spot instances only if their own section says so."""

from dataclasses import replace

import pytest

from elasticluster.config.differences import Disposition, differences, merge_template
from elasticluster.providers.common.keys import merge_settings
from elasticluster.providers.common.markets import select_markets

EC2 = "provider=ec2_boto\nec2_region=us-east-1"
GOOGLE = "provider=google\ngce_project_id=project"
GROUPS = "frontend_groups=slurm_master\ncompute_groups=slurm_worker"


def read(files, cloud=EC2, cluster="", groups=GROUPS):
    text = files.good.replace("provider=toy\nregion=north", cloud).replace(GROUPS, groups)
    return files.read(f"{text}{cluster}\n").template("slurm")


def list_spot_kinds(template):
    settings = {
        kind: merge_settings(nodes.spec, template.cloud.args) for kind, nodes in template.kinds.items()
    }
    return [
        kind
        for kind, keys in settings.items()
        if "spot" in select_markets(keys, implies_spot=bool(keys.get("price") or keys.get("scheduling")))
    ]


@pytest.mark.parametrize(
    ("cloud", "cluster"),
    [
        (EC2, "spot=yes"),
        (EC2, "spot=prefer"),
        (EC2, "price=0.1"),
        (f"{EC2}\nspot=yes", ""),
        (f"{EC2}\nprice=0.1", ""),
        (f"{EC2}\nprice=0.1", "spot=yes"),
        (f"{EC2}\nspot=no", "spot=yes"),
        (EC2, "spot=yes\n[cluster/slurm/frontend]\nprice=0"),
        (EC2, "spot=yes\n[cluster/slurm/frontend]\nreservation=cr-01"),
        (GOOGLE, "spot=yes"),
        (GOOGLE, "scheduling=preemptible"),
    ],
)
def test_only_the_workers_inherit_spot(files, cloud, cluster):
    template = read(files, cloud, cluster)
    assert list_spot_kinds(template) == ["compute"]
    assert not template.warnings


@pytest.mark.parametrize("key", ["spot=yes", "price=0.2"])
def test_frontend_uses_spot_if_its_own_section_says_so(files, key):
    template = read(files, cluster=f"price=0.1\n[cluster/slurm/frontend]\n{key}")
    assert list_spot_kinds(template) == ["frontend", "compute"]
    assert template.kinds["frontend"].spec.extra["price"]


@pytest.mark.parametrize(
    ("groups", "spot"),
    [
        ("other_groups=slurm_submit", ["compute", "other"]),
        ("other_groups=nfs_server", ["compute"]),
        ("other_groups=glusterfs_server", ["compute"]),
        ("other_groups=slurm_submit\nglobal_var_common_home_server=other001", ["compute"]),
    ],
)
def test_any_kind_that_stores_files_is_exempt(files, groups, spot):
    template = read(files, cluster="spot=yes\nother_nodes=1", groups=f"{GROUPS}\n{groups}")
    assert list_spot_kinds(template) == spot


def test_login_node_is_exempt_without_a_scheduler(files):
    template = read(files, cluster="spot=yes", groups="frontend_groups=r\ncompute_groups=r")
    assert list_spot_kinds(template) == ["compute"]


def test_setting_that_no_kind_inherits_is_reported(files):
    template = read(files, cluster="spot=yes", groups=f"{GROUPS},glusterfs_server")
    assert not list_spot_kinds(template)
    (warning,) = template.warnings
    assert "KIND.spot=yes" in warning.message


def test_frontend_that_already_opts_out_keeps_its_settings(files):
    template = read(files, f"{EC2}\nprice=0.1", "[cluster/slurm/frontend]\nprice=0")
    assert template.kinds["frontend"].spec.extra == {"price": 0}


def test_running_spot_frontend_is_reported_and_keeps_its_settings(files):
    running = read(files, cluster="spot=yes\n[cluster/slurm/frontend]\nspot=yes").to_record()
    running = replace(running, nodes=tuple(replace(node, instance_id=node.name) for node in running.nodes))
    template = read(files, cluster="spot=yes")
    (edit,) = differences(running, template)
    assert (edit.subject, edit.fate) == ("spot of frontend nodes", Disposition.KEPT)
    assert merge_template(running, template).nodes == running.nodes
