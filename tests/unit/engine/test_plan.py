"""Start and stop plans."""

from dataclasses import replace

from elasticluster.engine.plan import plan_start, plan_stop
from elasticluster.model import (
    ClusterRecord,
    ComponentRef,
    Instance,
    InstanceState,
    NodeRecord,
    NodeSpec,
    NodeState,
    Tags,
)

COMPUTE = NodeSpec(kind="compute", image_id="debian-13", image_user="debian", flavor="1cpu-1ram")
FRONTEND = replace(COMPUTE, kind="frontend")
TAGS = Tags(uuid="u", name="slurm", template="slurm", owner="me", created="now")


def cluster(*nodes):
    ref = ComponentRef(type="docker")
    return ClusterRecord(uuid="u", name="slurm", template="slurm", cloud=ref, setup=ref, nodes=nodes)


def planned(name, spec=COMPUTE, **fields):
    return NodeRecord(name=name, spec=spec, **fields)


def make_instance(number, state=InstanceState.RUNNING, node="", batch="", index=0):
    tags = replace(TAGS, node=node, batch=batch)
    return Instance(id=f"i-{number}", state=state, tags=tags, launch_index=index)


def names(plan):
    return [batch.names for batch in plan.create]


def test_plan_creates_one_batch_per_node_kind_for_a_new_cluster():
    plan = plan_start(cluster(planned("f1", FRONTEND), planned("c1"), planned("c2")), [])
    assert names(plan) == [("f1",), ("c1", "c2")]


def test_plan_keeps_running_instances_and_recreates_missing_ones():
    nodes = planned("c1", instance_id="i-1"), planned("c2", instance_id="i-2")
    plan = plan_start(cluster(*nodes), [make_instance(1)])
    assert list(plan.present) == ["c1"]
    assert names(plan) == [("c2",)]


def test_plan_matches_an_instance_by_node_name_if_its_id_was_never_recorded():
    node = planned("c2", state=NodeState.CREATING, batch="b")
    plan = plan_start(cluster(planned("c1"), node), [make_instance(7, node="c2", batch="b")])
    assert plan.present["c2"].id == "i-7"
    assert names(plan) == [("c1",)]


def test_plan_does_not_adopt_instances_from_another_batch():
    node = planned("c1", state=NodeState.CREATING, batch="b")
    stranger = make_instance(7, node="c1", batch="forged")
    plan = plan_start(cluster(node), [stranger])
    assert plan.unmatched == (stranger,)
    assert names(plan) == [("c1",)]


def test_plan_assigns_unnamed_instances_in_launch_order():
    nodes = [planned(f"c{n}", state=NodeState.CREATING, batch="b") for n in (1, 2)]
    plan = plan_start(
        cluster(*nodes), [make_instance(8, batch="b", index=1), make_instance(9, batch="b", index=0)]
    )
    assert {name: found.id for name, found in plan.present.items()} == {"c1": "i-9", "c2": "i-8"}
    assert plan.create == ()


def test_plan_replaces_instances_in_error_state():
    plan = plan_start(cluster(planned("c1", instance_id="i-1")), [make_instance(1, InstanceState.ERROR)])
    assert plan.discard == ("i-1",)
    assert names(plan) == [("c1",)]


def test_plan_resumes_stopped_instances():
    plan = plan_start(cluster(planned("c1", instance_id="i-1")), [make_instance(1, InstanceState.STOPPED)])
    assert plan.resume == ("c1",)
    assert plan.create == ()


def test_plan_ignores_terminated_instances():
    plan = plan_start(
        cluster(planned("c1", instance_id="i-1")),
        [make_instance(1, InstanceState.TERMINATED), make_instance(2, node="c1")],
    )
    assert plan.present["c1"].id == "i-2"
    assert plan.discard == ()
    assert plan.unmatched == ()


def test_plan_uses_the_new_flavor_for_a_node_kind_without_instances():
    wanted = {"compute": replace(COMPUTE, flavor="2cpu-2ram")}
    nodes = planned("f1", FRONTEND, instance_id="i-1"), planned("c1"), planned("c2", batch="b")
    plan = plan_start(cluster(*nodes), [make_instance(1)], wanted)
    assert [(batch.names, batch.spec.flavor) for batch in plan.create] == [(("c1", "c2"), "2cpu-2ram")]


def test_plan_keeps_the_old_flavor_for_a_node_kind_that_has_instances():
    wanted = {"compute": replace(COMPUTE, flavor="2cpu-2ram")}
    found = planned("c1", batch="b")  # known by its tags only
    plan = plan_start(cluster(found, planned("c2")), [make_instance(1, node="c1", batch="b")], wanted)
    assert [batch.spec for batch in plan.create] == [COMPUTE]


def test_plan_lists_but_does_not_destroy_instances_that_match_no_node():
    plan = plan_start(
        cluster(planned("c1", instance_id="i-1")), [make_instance(1), make_instance(5, node="c9")]
    )
    assert [stray.id for stray in plan.unmatched] == ["i-5"]
    assert plan.discard == ()


def test_stop_plan_lists_recorded_and_discovered_instances_once():
    nodes = planned("c1", instance_id="i-1"), planned("c2", instance_id="i-2"), planned("c3")
    found = [make_instance(1), make_instance(5), make_instance(6, InstanceState.TERMINATED)]
    assert plan_stop(cluster(*nodes), found).instances == ("i-1", "i-2", "i-5")
