"""A task that a running script may wait for in vain is reported once."""

from types import SimpleNamespace

import pytest

from elasticluster.cluster._run.tasks import WaitingTasks
from elasticluster.exceptions import ReadinessError


def watch(listings, *, elastic=False, state="blocked", explain=lambda: ""):
    """Return the messages for listings that are 100 seconds apart."""
    events, times = [], iter(range(0, 10_000, 100))
    remote = SimpleNamespace(
        cluster=SimpleNamespace(record=SimpleNamespace(elastic=elastic), listener=events.append),
        clock=SimpleNamespace(now=lambda: next(times)),
        call=lambda _verb, **_args: {"state": state, "reason": "JobHeldUser"},
    )
    tasks = WaitingTasks(remote, explain)
    for listing in listings:
        tasks.check({"blocked": [], "stalled": [], **listing})
    return [event.text for event in events]


def fail():
    raise ReadinessError("The autoscaler has stopped.")


def test_blocked_task_is_reported_once_unless_it_has_just_been_released():
    (message,) = watch([{"blocked": ["2", "3"]}] * 5)
    assert ("jobs 2, 3 cannot start" in message, "Job 2: JobHeldUser" in message) == (True, True)
    assert watch([{"blocked": ["2"]}] * 5, state="running") == []


def test_script_that_occupies_the_only_cpu_learns_of_the_workflow_template():
    (message,) = watch([{"stalled": ["2"]}] * 9)
    assert "`workflow` template" in message
    assert watch([{"stalled": ["2"]}, {"stalled": ["2"]}, {}] * 3) == []


@pytest.mark.parametrize(
    ("explain", "expected"), [(lambda: "", []), (lambda: "no quota", ["no quota"]), (fail, ["has stopped."])]
)
def test_queued_task_on_an_elastic_cluster_is_reported_only_if_no_worker_is_coming(explain, expected):
    messages = watch([{"stalled": ["2"]}] * 9, elastic=True, explain=explain)
    assert [text[-len(end) :] for text, end in zip(messages, expected, strict=True)] == expected
