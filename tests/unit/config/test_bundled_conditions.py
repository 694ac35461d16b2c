"""The conditions that the bundled roles and providers declare for their variables and keys."""

import re
from fnmatch import filter as match_names
from pathlib import Path

import pytest
from tests.support.paths import ROOT

from elasticluster.setup.effects import VariableEffects
from elasticluster.setup.settings import Settings
from elasticluster.setup.systems import catalog, load_yaml
from elasticluster.setup.variables import known_variables, read_argument_specs

PLAYBOOKS = ROOT / "src/elasticluster/playbooks"
KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4f"
ALICE = "global_var_common_users={alice: 2001}\n"
HUB = "[setup/slurm]\nfrontend_groups=slurm_master,jupyterhub\n"
HTTPS = f"{HUB}frontend_var_jupyterhub_https=yes\n"


def use(frontend, compute):
    return f"[setup/slurm]\nfrontend_groups={frontend}\ncompute_groups={compute}\n"


def list_warnings(files, text):
    """Return the warnings about `text`, which continues the cluster's section."""
    return files.read(files.good, more=f"[cluster/slurm]\n{text}").template("slurm").warnings


@pytest.mark.parametrize(
    ("text", "named"),
    [
        (f"{ALICE}global_var_common_user_keys={{alcie: {KEY}}}", "did you mean 'alice'"),
        (f"global_var_common_user_keys={{zoe: {KEY}}}", "common_users"),
        ("global_var_common_guests=[ada, alan]\nglobal_var_common_admins=aida", "did you mean 'ada'"),
        ("global_var_common_guests=2\nglobal_var_common_groups={a: {gid: 9, members: [zoe]}}", "'zoe'"),
        (f"{ALICE}global_var_slurm_users=alcie", "did you mean 'alice'"),
        ("global_var_common_home_clients=compute", "'compute'"),
        ("global_var_slurm_workers=compute1", "'compute1'"),
        ("global_var_slurm_partitions={a: {Nodes: compte}}", "did you mean 'compute'"),
        ("global_var_slurm_partitions={a: {Nodes: 'compute[1-2]'}}", "'compute[1-2]'"),
        ("global_var_slurm_partitions={a: {Nodes: frontend001}}", "'frontend001'"),
        ("global_var_common_firewall=no\nglobal_var_common_trusted_networks=10.8.0.0/16", "common_firewall"),
        ("global_var_common_shared_home=none\nglobal_var_common_home_clients=compute001", "shared_home"),
        ("global_var_common_roles=slurm", "no effect"),
        ("frontend_var_slurm_features=fast", "'slurm_worker'"),
        ("compute_var_slurm_partition=jobs", "'slurm_submit'"),
        ("compute_var_slurm_conf={KillWait: 1}", "global_var_slurm_conf"),
        ("global_var_slurm_accounting=no\nglobal_var_slurm_account=lab", "slurm_accounting"),
        ("compute_var_slurm_conf={TaskProlog: /a}", "global_var_slurm_conf"),
        ("global_var_slurm_conf={Epilog: mine.sh}", "absolute path"),
        ("global_var_slurm_gpus=0\nglobal_var_slurm_gpu_type=a100", "slurm_gpus=0"),
        ("global_var_slurm_maxjobcount=5\nglobal_var_slurm_conf={MaxJobCount: 6}", "MaxJobCount"),
        ("global_var_slurm_conf={KillWait: 1, killwait: 2}", "'killwait'"),
        ("global_var_slurm_drivers=yes", "'slurm_worker'"),
        (
            f"{use('glusterfs_client', 'glusterfs_server')}frontend_var_glusterfs_replicas=2",
            "compute_var_glusterfs_replicas",
        ),
        (
            f"{use('ipython_controller', 'ipython_engine')}compute_var_ipython_packages=numpy",
            "frontend_var_ipython_packages",
        ),
        (f"{use('condor_master', 'condor_worker')}compute_var_htcondor_check_timeout=9", "'condor_master'"),
        (f"{use('mdce_master', 'mdce_worker')}compute_var_matlab_job_manager=a", "'mdce_master'"),
        (
            (
                f"{use('spark_master', 'spark_worker')}global_var_spark_conf={{spark.driver.memory: 1g}}\n"
                "global_var_spark_driver_memory_mb=600"
            ),
            "spark.driver.memory",
        ),
        (
            (
                f"{use('hadoop_master', 'hadoop_worker')}global_var_hadoop_conf={{dfs.replication: 1}}\n"
                "global_var_hadoop_replication=2"
            ),
            "dfs.replication",
        ),
        (f"{HUB}frontend_var_jupyterhub_https_port=8443", "jupyterhub_https"),
        (f"{HTTPS}frontend_var_jupyterhub_acme_email=a@example.org", "jupyterhub_domain"),
        (f"{HUB}frontend_var_jupyterhub_teachers=debian", "'debian' may use sudo"),
        (
            f"{ALICE}global_var_common_admins=alice\n{HUB}frontend_var_jupyterhub_teachers=alice",
            "'alice' may use sudo",
        ),
    ],
)
def test_variable_without_effect_gets_one_warning(files, text, named):
    [warning] = list_warnings(files, text)
    assert named in warning.message
    assert warning.at.line == text.count("\n") + 2 or "maxjobcount" in warning.key


@pytest.mark.parametrize(
    "text",
    [
        f"{ALICE}global_var_common_user_keys={{alice: {KEY}, debian: {KEY}}}",
        f"global_var_common_guests=[ada]\nglobal_var_common_user_keys={{ada: {KEY}, ada2: {KEY}}}",
        "global_var_common_guests=2\nglobal_var_common_admins=guest01,guest02-2,debian",
        f"{ALICE}global_var_slurm_users=alice,from-ldap",
        "global_var_common_home_clients=compute001,compute099",
        (
            "compute_var_slurm_features=fast\nglobal_var_slurm_partitions="
            "{a: {Nodes: 'fast,compute,compute[001-004,7]'}, b: {Nodes: [ALL]}, main: null}"
        ),
        "global_var_slurm_accounting=yes\nglobal_var_slurm_account=lab",
        "global_var_slurm_conf={KillWait: 1}",
        "compute_var_slurm_conf={TmpFS: /scratch}",
        f"{HUB}global_var_conda_mirror=https://mirror",
    ],
)
def test_variable_with_an_effect_gets_no_warning(files, text):
    assert list_warnings(files, text) == ()


def test_conditions_name_only_variables_and_groups_that_exist():
    for path in PLAYBOOKS.rglob("meta/variables.yml"):
        for pattern, rule in load_yaml(path).items():
            assert match_names(known_variables(), pattern), path
            assert {*rule.get("groups", ())} <= catalog().groups.keys(), path
            names = {text.partition("=")[0] for text in (*rule.get("requires", ()), *rule.get("unless", ()))}
            assert names <= read_argument_specs(path.parents[1]).keys(), path


def test_every_variable_that_a_role_installs_with_counts_as_used_on_its_nodes():
    for system in catalog().systems:
        effects = VariableEffects(Settings(groups={"node": (*system.groups,)}))
        words = re.findall(r"\w+", Path(system.folder, "meta/image.yml").read_text())
        names = {*read_argument_specs(system.folder), *known_variables().keys() & words}
        assert [name for name in names if not effects.select_kinds(name, ["node"])] == []


def list_cloud_warnings(files, provider, cloud, cluster):
    text = files.good.replace("provider=toy\nregion=north", f"provider={provider}\n{cloud}")
    if provider == "ssh":
        text = text.replace("image_id=debian-13\nflavor=small", "hosts=node[1-3]")
    return files.read(text.replace("small", "1cpu-2ram") + cluster).template("slurm").warnings


@pytest.mark.parametrize(
    ("provider", "cloud", "cluster", "key"),
    [
        ("ec2_boto", "price=0.1", "spot=no", "price"),
        ("ec2_boto", "price=0.1", "[cluster/slurm/frontend]\nspot=no", None),
        ("ec2_boto", "ssh_from=10.0.0.0/8", "security_group=mine", "ssh_from"),
        ("ec2_boto", "ssh_from=10.0.0.0/8", "[cluster/slurm/frontend]\nsecurity_group=mine", None),
        ("ec2_boto", "", "close_together=yes\nplacement_group=mine", "close_together"),
        ("ec2_boto", "tags=team=a,team=b", "", "tags"),
        ("google", "", "accelerator_type=nvidia-l4", "accelerator_type"),
        ("google", "", "accelerator_type=nvidia-l4\n[cluster/slurm/compute]\naccelerator_count=1", None),
        ("google", "", "local_ssd_interface=NVME", "local_ssd_interface"),
        ("google", "spot=no", "scheduling=preemptible", "scheduling"),
        ("google", "gce_client_secret=a", "", "gce_client_secret"),
        ("google", "", "security_group=mine", "security_group"),
        ("openstack", "build_timeout=1", "", "build_timeout"),
        ("openstack", "compute_api_version=2", "", "compute_api_version"),
        ("openstack", "autoscaler_access_rules=no", "", "autoscaler_access_rules"),
        ("openstack", "use_anti_affinity_groups=yes", "close_together=yes", "use_anti_affinity_groups"),
        ("openstack", "", "floating_network_id=public", "floating_network_id"),
        ("openstack", "request_floating_ip=yes", "floating_network_id=public", None),
        ("docker", "", "security_group=mine", "security_group"),
        ("ssh", "", "flavor=large", "flavor"),
        ("ssh", "", "", None),
    ],
)
def test_provider_key_is_named_only_if_no_kind_uses_it(files, provider, cloud, cluster, key):
    warnings = list_cloud_warnings(files, provider, cloud, cluster)
    assert [warning.key for warning in warnings] == ([key] if key else [])
