"""Checks of what `status`, `usage`, `logs` and other commands report, against the cloud and its bill."""

import json
import re

_TOTAL_RE = re.compile(r"(?:Cost so far:|has spent) +(about|at least|at most) (\d+\.\d+)")
_EXHAUSTED_RE = re.compile(r"is exhausted\. It has spent .*? of (\d+\.\d+)")
_PAST_ERROR_RE = re.compile(r"(adding them failed: |waiting to retry adding \S+ nodes: ).*")
_GAP_RE = re.compile(r"cost|scaling|power-offs|spending", re.IGNORECASE)


def parse_json(output):
    found = re.search(r"(?m)^[{[]$", output)
    return found and json.JSONDecoder().raw_decode(output, found.start())[0]


def check_messages(site, uuid, output):
    """Check the totals in any command's output, except in the autoscaler's quotations of its last error."""
    output = _PAST_ERROR_RE.sub("", output)
    for label, amount in _TOTAL_RE.findall(output):
        site.bill.check_total(uuid, float(amount), label, states_gap=_warns_of_gap(output))
    for budget in _EXHAUSTED_RE.findall(output):
        site.bill.check_exhausted(uuid, float(budget))


def _warns_of_gap(output):
    return bool(re.search(r"(?im)^(warning|missing|note).*(cost|spen|using a copy)", output))


def check_usage(site, output):
    for usage in (item for item in parse_json(output) or () if item["cost"] is not None):
        states_gap = any(map(_GAP_RE.search, usage["missing"]))
        site.bill.check_total(usage["uuid"], usage["cost"], usage["cost_accuracy"], states_gap=states_gap)


def check_status(site, output):
    if not (status := parse_json(output)) or status["cloud_error"]:
        return
    uuid, cost = status["uuid"], status["cost"]
    running = {key for key in site.list_running(status["name"]) if site.cloud.machines[key].tags.uuid == uuid}
    hidden = {key for key in running if f'"{key}"' not in output}
    assert not hidden, f"status hides billed instances: {sorted(hidden)}"
    if cost and cost["hourly"] is not None:
        billed = site.bill.hourly(uuid)
        assert cost["hourly"] == billed, (
            f"status shows a wrong hourly cost: {cost['hourly']}, billed {billed}"
        )
    if cost and cost["spent"] is not None:
        site.bill.check_total(uuid, cost["spent"], cost["accuracy"], states_gap=_warns_of_gap(output))


def check_limits_shown(output, budget):
    """Check that `status` shows the budget that is in force, or says that it does not."""
    if (status := parse_json(output)) and status["limits"]["budget"] != budget:
        assert "another computer" in output or "using a copy" in output, (
            "status shows a budget that is not in force"
        )


def check_logs(output):
    times = [event["time"] for event in (parse_json(output) or {"events": ()})["events"]]
    assert times == sorted(times), "the log is out of order"
