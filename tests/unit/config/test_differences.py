"""Differences between a stored cluster and its template."""

from dataclasses import replace

import pytest

from elasticluster._keys.masking import MASK
from elasticluster.config.differences import (
    Difference,
    Disposition,
    cap_min_nodes,
    differences,
    refine_differences,
)
from elasticluster.config.template import KindTemplate, Template
from elasticluster.model import ClusterRecord, ComponentRef, Login, NodeRecord, NodeSpec, NodeState

COMPUTE = NodeSpec(kind="compute", image_id="debian-13", image_user="debian", flavor="1cpu-2ram")
FRONTEND = replace(COMPUTE, kind="frontend")
CLOUD = ComponentRef(type="docker", section="local", args={"flavors": "small=1cpu-1ram"})
SETUP = ComponentRef(
    type="ansible",
    section="slurm",
    args={
        "groups": {"frontend": ["slurm_master"], "compute": ["slurm_worker"]},
        "environment_vars": {"frontend": {"size": "1"}, "compute": {}},
        "sudo": True,
        "sudo_user": "root",
    },
)
TEMPLATE = Template(
    name="slurm",
    cloud=CLOUD,
    cloud_available=True,
    setup=SETUP,
    login=Login(),
    kinds={"frontend": KindTemplate(count=1, spec=FRONTEND), "compute": KindTemplate(count=2, spec=COMPUTE)},
)


def cluster(*, instances=True, **fields):
    nodes = [
        NodeRecord(name=name, spec=spec, instance_id=f"i-{name}" if instances else None)
        for name, spec in [("frontend001", FRONTEND), ("compute001", COMPUTE), ("compute002", COMPUTE)]
    ]
    given = {"cloud": CLOUD, "setup": SETUP, "kinds": ("frontend", "compute"), "nodes": tuple(nodes)}
    return ClusterRecord(uuid="u", name="slurm", template="slurm", **{**given, **fields})


def with_kind(kind="compute", **fields):
    return replace(TEMPLATE, kinds={**TEMPLATE.kinds, kind: KindTemplate(**fields)})


def with_spec(**fields):
    return with_kind(count=2, spec=replace(COMPUTE, **fields))


def with_setup(**args):
    return replace(TEMPLATE, setup=replace(SETUP, args={**SETUP.args, **args}))


def applied(subject, stored, wanted):
    return Difference(subject=subject, stored=stored, wanted=wanted, fate=Disposition.APPLIED)


def kept(subject, stored, wanted, *remedy):
    return Difference(subject=subject, stored=stored, wanted=wanted, fate=Disposition.KEPT, remedy=remedy)


def spec_change(subject, stored, wanted, fate=Disposition.KEPT):
    return Difference(subject=subject, stored=stored, wanted=wanted, fate=fate, made_of="compute")


def setup_change(subject, stored, wanted):
    return Difference(subject=subject, stored=stored, wanted=wanted, fate=Disposition.SET_UP)


def test_cluster_matching_its_template_has_no_differences():
    assert differences(cluster(), TEMPLATE) == ()
    assert differences(cluster(instances=False), TEMPLATE) == ()


def test_equal_values_of_different_python_types_produce_no_differences():
    setup = replace(
        SETUP, args={**SETUP.args, "groups": {"frontend": ("slurm_master",), "compute": ["slurm_worker"]}}
    )
    assert differences(cluster(start_timeout=600, setup=setup), replace(TEMPLATE, start_timeout=600.0)) == ()


@pytest.mark.parametrize(
    ("template", "difference"),
    [
        (replace(TEMPLATE, ssh_to="compute"), applied("ssh_to", "nothing", "compute")),
        (replace(TEMPLATE, start_timeout=900.0), applied("start_timeout", "600", "900")),
        (replace(TEMPLATE, start_failure="stop"), applied("start_failure", "keep", "stop")),
        (
            replace(TEMPLATE, login=Login(proxy_command="ssh -W %h:%p gate")),
            applied("ssh_proxy_command", "nothing", "ssh -W %h:%p gate"),
        ),
        (replace(TEMPLATE, login=Login(probe_timeout=9)), applied("ssh_probe_timeout", "5", "9")),
        (
            replace(TEMPLATE, cloud=replace(CLOUD, args={"flavors": "small=2cpu-1ram"})),
            applied("flavors", "small=1cpu-1ram", "small=2cpu-1ram"),
        ),
    ],
    ids=lambda value: getattr(value, "subject", ""),
)
def test_edits_to_settings_such_as_ssh_to_and_timeouts_are_marked_as_applied(template, difference):
    assert differences(cluster(), template) == (difference,)


def test_min_nodes_change_is_capped_at_the_node_count():
    wanted = with_kind(count=2, min_count=1, spec=COMPUTE)
    assert differences(cluster(), wanted) == (applied("compute_nodes_min", "nothing", "1"),)
    assert cap_min_nodes(cluster(), with_kind(count=9, min_count=5, spec=COMPUTE)) == {"compute": 2}
    assert differences(cluster(min_nodes={"compute": 1}), wanted) == ()


@pytest.mark.parametrize(
    ("args", "difference"),
    [
        (
            {"groups": {"frontend": ["slurm_master"], "compute": ["slurm_worker", "mine"]}},
            setup_change("compute_groups", "slurm_worker", "slurm_worker, mine"),
        ),
        (
            {"environment_vars": {"frontend": {"size": "2"}, "compute": {}}},
            setup_change("frontend_var_size", "1", "2"),
        ),
        (
            {"environment_vars": {"frontend": {"size": "1", "db_password": "hunter2"}, "compute": {}}},
            setup_change("frontend_var_db_password", "nothing", MASK),
        ),
        ({"sudo": False}, setup_change("image_sudo", "yes", "no")),
        ({"after": "/home/me/after.yml"}, setup_change("after", "nothing", "/home/me/after.yml")),
    ],
    ids=lambda value: getattr(value, "subject", ""),
)
def test_edits_to_the_setup_section_are_marked_as_pending_until_the_next_setup(args, difference):
    assert differences(cluster(), with_setup(**args)) == (difference,)


def test_changed_ssh_key_paths_are_not_applied_to_an_existing_cluster():
    wanted = replace(TEMPLATE, login=Login(user_key_public="/k.pub", user_key_private="/k"))
    assert differences(cluster(), wanted) == (
        kept("user_key_public", "nothing", "/k.pub"),
        kept("user_key_private", "nothing", "/k"),
    )


@pytest.mark.parametrize(("count", "option", "number"), [(4, "--add", 2), (0, "--remove", 2)])
def test_node_count_change_suggests_a_resize(count, option, number):
    wanted = with_kind(count=count, spec=COMPUTE)
    expected = kept("compute nodes", "2", str(count), "resize", option, f"{number}:compute")
    assert differences(cluster(), wanted) == (expected,)


def test_nodes_being_removed_are_excluded_from_the_node_count():
    nodes = cluster().nodes
    leaving = cluster(nodes=(*nodes[:2], replace(nodes[2], state=NodeState.LEAVING)))
    assert differences(leaving, with_kind(count=1, spec=COMPUTE)) == ()


def test_adding_a_node_kind_to_the_template_suggests_the_resize_command():
    wanted = with_kind("login", count=1, spec=replace(COMPUTE, kind="login"))
    assert differences(cluster(), wanted) == (kept("login nodes", "0", "1", "resize", "--add", "1:login"),)


def test_removing_a_node_kind_from_the_template_suggests_the_resize_command():
    wanted = replace(TEMPLATE, kinds={"frontend": TEMPLATE.kinds["frontend"]})
    assert differences(cluster(), wanted) == (
        kept("compute nodes", "2", "0", "resize", "--remove", "2:compute"),
    )


@pytest.mark.parametrize(
    ("spec", "texts"),
    [
        ({"flavor": "2cpu-4ram"}, ("flavor of compute nodes", "1cpu-2ram", "2cpu-4ram")),
        ({"image_id": "debian-12"}, ("image_id of compute nodes", "debian-13", "debian-12")),
        ({"security_group": "mine"}, ("security_group of compute nodes", "nothing", "mine")),
        ({"image_user": "me"}, ("image_user of compute nodes", "debian", "me")),
        ({"extra": {"boot_disk_size": 20}}, ("boot_disk_size of compute nodes", "nothing", "20")),
        (
            {"image_userdata": "#!/bin/sh\necho topsecret"},
            ("image_userdata of compute nodes", "nothing", "(script of 2 lines)"),
        ),
    ],
    ids=lambda value: next(iter(value)) if isinstance(value, dict) else "",
)
def test_node_spec_changes_are_applied_only_if_no_instances_exist(spec, texts):
    assert differences(cluster(), with_spec(**spec)) == (spec_change(*texts),)
    assert differences(cluster(instances=False), with_spec(**spec)) == (
        spec_change(*texts, Disposition.APPLIED),
    )


def test_existing_instances_block_node_spec_changes_but_not_other_changes():
    wanted = replace(with_spec(flavor="2cpu-4ram"), ssh_to="compute")
    found = differences(cluster(), wanted)
    assert [change.fate for change in refine_differences(found, {"compute"})] == [
        Disposition.APPLIED,
        Disposition.KEPT,
    ]
    assert [change.fate for change in refine_differences(found, {"frontend"})] == [
        Disposition.APPLIED,
        Disposition.APPLIED,
    ]
    lost = differences(cluster(instances=False), with_spec(flavor="2cpu-4ram"))
    assert [change.fate for change in refine_differences(lost, {"compute"})] == [Disposition.KEPT]


def test_nodes_of_one_kind_with_different_flavors_are_each_compared_with_the_template():
    nodes = cluster().nodes
    big = replace(nodes[2], spec=replace(COMPUTE, flavor="4cpu-8ram"))
    mixed = cluster(nodes=(*nodes[:2], big))
    assert differences(mixed, TEMPLATE) == (spec_change("flavor of compute002", "4cpu-8ram", "1cpu-2ram"),)
    both = spec_change("flavor of compute nodes", "1cpu-2ram or 4cpu-8ram", "2cpu-2ram")
    assert differences(mixed, with_spec(flavor="2cpu-2ram")) == (both,)


def test_zone_chosen_for_volumes_is_not_reported_as_a_template_change():
    nodes = tuple(
        replace(node, spec=replace(node.spec, volume_zone="us-east-1a")) for node in cluster().nodes
    )
    assert differences(cluster(nodes=nodes), TEMPLATE) == ()


def test_nodes_without_a_recorded_image_or_flavor_produce_no_differences():
    nodes = tuple(replace(node, spec=replace(node.spec, image_id="", flavor="")) for node in cluster().nodes)
    assert differences(cluster(nodes=nodes), TEMPLATE) == ()


def test_old_and_new_values_of_a_changed_secret_are_masked():
    def with_secrets(text):
        return replace(CLOUD, args={"password": text, "ticket": text})

    record = cluster(cloud=with_secrets("old"))
    wanted = replace(TEMPLATE, cloud=with_secrets("new"))
    expected = (applied("password", MASK, MASK), applied("ticket", MASK, MASK))
    assert differences(record, wanted, secrets={"ticket"}) == expected


@pytest.mark.parametrize("side", ["stored", "wanted"])
def test_secret_embedded_in_another_value_is_masked(side):
    variables = {"frontend": {"db_password": "hunter22", "greeting": "welcome hunter22"}, "compute": {}}
    with_secret = replace(SETUP, args={**SETUP.args, "environment_vars": variables})
    setups = {"stored": SETUP, "wanted": SETUP, side: with_secret}
    found = differences(cluster(setup=setups["stored"]), replace(TEMPLATE, setup=setups["wanted"]))
    greeting = next(change for change in found if change.subject == "frontend_var_greeting")
    assert getattr(greeting, side) == f"welcome {MASK}"
    assert "hunter22" not in str(found)


def compare_variables(stored, wanted):
    record = cluster(setup=with_setup(environment_vars=stored).setup)
    found = differences(record, with_setup(environment_vars=wanted))
    return [(change.subject, change.stored, change.wanted) for change in found]


PACKAGES = "python,numpy,scipy,pandas,matplotlib,dask,distributed,snakemake,pip"


@pytest.mark.parametrize(
    ("wanted", "before", "after"),
    [
        (f"{PACKAGES},tabulate", "…,snakemake,pip", "…,snakemake,pip,tabulate"),
        (PACKAGES.replace(",pip", ""), "…,distributed,snakemake,pip", "…,distributed,snakemake"),
        (
            PACKAGES.replace("python", "r").replace("pip", "uv"),
            "python,numpy,scipy…,distributed,snakemake,pip",
            "r,numpy,scipy…,distributed,snakemake,uv",
        ),
    ],
)
def test_long_values_are_shortened_to_the_part_that_changed(wanted, before, after):
    found = compare_variables({"compute": {"names": PACKAGES}}, {"compute": {"names": wanted}})
    assert found == [("compute_var_names", before, after)]


@pytest.mark.parametrize(
    ("frontend", "subjects"), [("2", ["global_var_size"]), ("3", ["frontend_var_size", "compute_var_size"])]
)
def test_variable_change_shared_by_all_node_kinds_is_listed_once(frontend, subjects):
    stored = {"frontend": {"size": "1"}, "compute": {"size": "1"}}
    found = compare_variables(stored, {"frontend": {"size": frontend}, "compute": {"size": "2"}})
    assert [subject for subject, *_ in found] == subjects
