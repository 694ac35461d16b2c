"""The nodes' programs that send notifications."""

import base64
import fcntl
import json
import subprocess
import sys

import pytest
from tests.support.webhook import HANG, TOKEN, webhook

from elasticluster._node import NODE_PROGRAMS
from elasticluster._node.notify import sender
from elasticluster._node.notify.limits import LimitWatcher
from elasticluster._node.run import ending
from elasticluster._util.remote import build_script_argv

PAYLOAD = sender.build_payload("a", "test", "Hello")
BOOT, HOUR = 1_000_000, 3600


@pytest.fixture
def receiver():
    with webhook() as receiver:
        yield receiver


def test_chat_text_has_no_mentions_links_or_line_breaks():
    message = "<!channel> <@U1> @here &lt; [x](http://y)\n\x1b[0m"
    payload = sender.build_payload("a", "test", message)
    assert not any(markup in payload["text"] for markup in ("<", ">", "@h", "@U", "](", "\n", "\x1b"))
    assert "&amp;lt;" in payload["text"]
    assert payload["message"] == "<!channel> <@U1> @here &lt; [x](http://y) [0m"
    assert len(sender.build_payload("a", "test", "😀" * 5000)["message"].encode()) <= 4096


@pytest.mark.parametrize(
    ("statuses", "count", "error"),
    [([503, 429], 3, ""), ([500] * 3, 3, "500"), ([404], 1, "404"), ([504], 1, "504"), ([307], 1, "307")],
)
def test_delivery_is_repeated_only_if_the_receiver_asks_for_it(receiver, statuses, count, error):
    receiver.statuses += statuses
    assert sender.deliver(receiver.url, PAYLOAD, (0, 0)).removeprefix("HTTP status ") == error
    assert receiver.requests.qsize() == count


def test_delivery_to_a_hanging_receiver_is_not_repeated(receiver, monkeypatch):
    monkeypatch.setattr(sender, "TIMEOUT", 0.2)
    receiver.statuses.append(HANG)
    assert "no valid response" in sender.deliver(receiver.url, PAYLOAD, (0, 0))
    assert receiver.receive() == PAYLOAD
    assert receiver.requests.empty()


def test_unreachable_receiver_is_retried_and_the_error_omits_the_url():
    with webhook() as closed:
        pass
    error, may_retry = sender.post(closed.url, PAYLOAD)
    assert may_retry
    assert "refused" in error
    assert TOKEN not in error


def test_credentials_in_the_url_become_basic_authentication(receiver):
    assert not sender.deliver(receiver.url.replace("://", "://me:p%40ss@") + "?x=1", PAYLOAD, ())
    path, headers, _ = receiver.requests.get()
    assert (path, headers["Content-Type"]) == (f"/hooks/{TOKEN}?x=1", "application/json")
    assert base64.b64decode(headers["Authorization"].split()[1]) == b"me:p@ss"


def test_test_message_reports_a_rejection(receiver):
    receiver.statuses.append(403)
    argv = [sys.executable, *build_script_argv(NODE_PROGRAMS / "notify/sender.py", isolated=False)[1:]]
    settings = json.dumps({"url": receiver.url, "cluster": "a", "sender": "frontend001"})
    done = subprocess.run(argv, input=settings, capture_output=True, text=True, check=False)
    assert (done.returncode, done.stderr) == (1, "HTTP status 403\n")
    assert receiver.receive()["event"] == "test"


def test_end_of_a_run_is_announced_once_and_a_hanging_receiver_holds_no_lock(receiver, tmp_path):
    receiver.statuses.append(HANG)
    program = f"""
import fcntl, pathlib
from elasticluster._node.run.ending import announce_end
lock = open("lock", "w")
fcntl.flock(lock, fcntl.LOCK_EX)
for code in (3, 4):
    outcome = dict(codes=dict(a=code), total=1, error="")
    announce_end(pathlib.Path(), outcome, 0, url={receiver.url!r}, cluster="a", script="job.sh")
"""
    subprocess.run([sys.executable, "-c", program], cwd=tmp_path, check=True)
    assert receiver.receive()["message"] == "The run of job.sh on cluster a has failed: exit code 3."
    with (tmp_path / "lock").open() as lock:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    assert receiver.requests.empty()


@pytest.mark.parametrize(
    ("codes", "total", "error", "failed_jobs", "expected"),
    [
        ([0, 0], 2, "", 0, "has succeeded"),
        ([0, 1], 3, "", 0, "2 of 3 tasks"),
        ([None], 1, "Slurm reports TIMEOUT", 0, "failed: Slurm reports TIMEOUT"),
        ([], 1, "", 0, "no exit code"),
        ([0], 1, "", 2, "failed: 2 of the jobs"),
    ],
)
def test_outcome_of_a_run_is_described(codes, total, error, failed_jobs, expected):
    outcome = {"codes": dict(enumerate(codes)), "total": total, "error": error}
    assert expected in ending.describe_outcome(outcome, failed_jobs)


class Coordinator:
    def __init__(self, path):
        self.path, self.settings = path, {"cluster": "a", "budget": 50}
        (path / "delays").write_text("135 900\n")
        self.boot(BOOT)

    def boot(self, now):
        (self.path / "booted").write_text(f"{now}\n")
        (self.path / "current").unlink(missing_ok=True)
        self.watcher = LimitWatcher(self.path, self.path, self.path)

    def set_deadline(self, due, limit, budget=""):
        (self.path / "deadlines").write_text(f"serial 1 {budget}\n{due} {limit}\n")
        (self.path / "current").touch()

    def poll(self, *times):
        payloads = (self.watcher.find_event(self.settings, now) for now in times)
        return [payload and payload["event"] for payload in payloads]


@pytest.fixture
def node(tmp_path):
    return Coordinator(tmp_path)


@pytest.mark.parametrize(("length", "warning"), [(HOUR, 600), (10 * HOUR, HOUR), (2400 * HOUR, 24 * HOUR)])
def test_lifetime_is_reported_once_when_near_and_once_when_reached(node, length, warning):
    node.set_deadline(due := BOOT + length, "lifetime")
    times = (due - warning - 1, due - warning, due - 1, due, due + 5)
    assert node.poll(*times) == [None, "limit_near", None, "limit_reached", None]
    node.boot(due + HOUR)
    assert node.poll(due + HOUR, due + 2 * HOUR) == [None, None]


def test_postponed_idle_pause_is_reported_once_a_day(node):
    (node.path / "postponed").touch()
    assert node.poll(BOOT + HOUR, BOOT + HOUR, BOOT + 25 * HOUR) == [
        "limit_postponed",
        None,
        "limit_postponed",
    ]


def test_extended_lifetime_is_reported_again(node):
    for due in (BOOT + HOUR, BOOT + 2 * HOUR):
        node.set_deadline(due, "lifetime")
        assert node.poll(due - 60) == ["limit_near"]


def test_budget_is_reported_again_only_after_it_was_changed(node):
    events = []
    for due, budget in ((BOOT + 500, 50), (BOOT + 400, 50), (BOOT + 450, 80)):
        node.settings["budget"] = budget
        node.set_deadline(due, "budget")
        events += node.poll(BOOT)
    assert events == ["limit_near", None, "limit_near"]


def test_changed_budget_is_reported_once_although_the_settings_arrive_after_the_deadline(node):
    node.set_deadline(BOOT + 120, "budget", 8.8)
    assert node.poll(BOOT) == ["limit_near"]
    node.settings["budget"] = 8.8
    assert node.poll(BOOT + 2) == [None]
    node.set_deadline(BOOT + 110, "budget")  # from an older autoscaler, which omits the amount
    assert node.poll(BOOT + 4) == [None]


def test_deadline_that_passed_during_a_pause_is_not_reported_before_resume_replaces_it(node):
    node.set_deadline(BOOT + HOUR, "budget")
    node.boot(now := BOOT + 2 * HOUR)
    assert node.poll(now + 10, now + 900) == [None, "limit_reached"]


def test_idle_limit_is_reported_only_when_the_timer_begins_the_shutdown(node):
    node.set_deadline(BOOT + 100 * HOUR, "lifetime")
    (node.path / "idle").write_text(f"{BOOT + 100} idle\n")
    assert node.poll(BOOT + 99, BOOT + 2 * HOUR) == [None, None]  # the clock has jumped
    (node.path / f"announced-{BOOT + 100}-now").touch()
    assert node.poll(BOOT + 2 * HOUR, BOOT + 2 * HOUR + 1) == ["limit_reached", None]
