"""Copies as guests and as root, through a real OpenSSH server.

The node's end runs in a mount namespace, in which ``/home`` and ``/etc/passwd`` are the test's own.
"""

import json
import os
import shlex
import signal
import threading
from pathlib import Path
from types import SimpleNamespace

import pytest
from tests.support.copying import connect, create, list_files

from elasticluster._util.remote import build_script_argv
from elasticluster.cluster._access import guest_copy, guest_files
from elasticluster.cluster._access.copy import copy_files
from elasticluster.cluster._access.guest_copy import download_from_guests, upload_to_guests
from elasticluster.engine.events import Notice, Warned
from elasticluster.exceptions import ClusterError, UsageError
from elasticluster.model import ClusterRecord, ComponentRef
from elasticluster.ssh import copy_connection
from elasticluster.ssh.runner import Runner

pytestmark = [pytest.mark.integration, pytest.mark.requires("linux", "root")]

UIDS = {"ada": 20001, "alan": 20002, "emmy": 20003, "gone": 20004}


class Course:
    """A node with guests, whose homes are in the directory ``home``."""

    def __init__(self, server, runner):
        self.events, self.host = [], server.pinned()
        record = ClusterRecord(
            name="lab", uuid="ours", template="a", cloud=ComponentRef(type=""), setup=ComponentRef(type="")
        )
        self.handle = SimpleNamespace(runner=runner, listener=self.events.append, record=record, name="lab")
        vars(self.handle).update(creator=None, known_hosts_file="week1/state/lab.known_hosts")

    def enroll(self, *names, cluster="ours"):
        guests = {"current": {name: UIDS[name] for name in names}, "former": {"gone": UIDS["gone"]}}
        Path("accounts.json").write_text(json.dumps({"cluster": cluster, "guests": guests}))

    def hand_out(self, source, destination="", exclude=()):
        self.events.clear()
        return upload_to_guests(self.handle, source, destination, host=self.host, exclude=exclude)

    def collect(self, source):
        self.events.clear()
        return download_from_guests(self.handle, source, "work", host=self.host)

    def read(self, kind):
        return [event.text for event in self.events if isinstance(event, kind)]


@pytest.fixture
def course(server, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    lines = ["root:x:0:0::/home/teacher:/bin/sh\n"]
    Path("home/teacher").mkdir(parents=True)
    for name, uid in UIDS.items():
        Path("home", name).mkdir(0o700)
        os.chown(f"home/{name}", uid, uid)
        lines.append(f"{name}:x:{uid}:{uid}::/home/{name}:/bin/sh\n")
    Path("passwd").write_text("".join(lines))
    mounts = f"cd {shlex.quote(str(tmp_path))} && mount --bind passwd /etc/passwd && mount --bind home /home"
    mounts += " && if [ -e limits ]; then . ./limits; fi"
    prefix = ["unshare", "--mount", "sh", "-c", f'{mounts} && exec "$@"', "sh"]
    monkeypatch.setattr(
        copy_connection, "build_script_argv", lambda path: [*prefix, *build_script_argv(path)]
    )
    monkeypatch.setattr(guest_copy, "_ACCOUNTS", str(tmp_path / "accounts.json"))
    create("week1/task", "week1/data.csv")
    with Runner() as runner:
        course = Course(server, runner)
        course.enroll("ada", "alan")
        yield course


def test_week_with_a_correction_a_late_student_and_a_missing_submission(course):
    assert course.hand_out("week1").copied == ("ada", "alan")
    assert {(path.stat().st_uid, path.stat().st_gid) for path in Path("home/ada").rglob("*")} == {
        (20001, 20001)
    }
    assert not list_files("home/gone")

    Path("home/alan/week1/task").write_text("answer")
    Path("week1/task").write_text("corrected")
    course.enroll("ada", "alan", "emmy")
    result = course.hand_out("week1")
    assert (result.copied, result.skipped, result.kept) == (
        ("ada", "emmy"),
        ("alan",),
        {"alan": ("week1/task",)},
    )
    assert "Got nothing new (1 of 3): alan" in course.read(Notice)
    assert course.read(Warned) == ["Kept their own week1/task, and did not get yours (1 of 3): alan"]
    assert Path("home/ada/week1/task").read_text() == "corrected"

    Path("home/ada/week1").rename("home/ada/Week 1")
    result = course.collect("week1")
    assert (result.copied, result.skipped, result.untouched) == (("alan", "emmy"), ("ada",), ("emmy",))
    assert "Had nothing to collect (1 of 3): ada" in course.read(Warned)
    assert sorted(path.name for path in Path("work").glob("[!.]*")) == ["alan", "emmy"]
    assert Path("work/alan/week1/task").read_text() == "answer"

    result = course.collect(["[Ww]eek*1/task", "week1/data.csv"])
    assert (result.skipped, result.missing) == ((), {"ada": ("week1/data.csv",)})


def test_collecting_again_keeps_the_marks_and_the_version_that_was_on_time(course):
    course.hand_out("week1")
    Path("home/alan/week1/task").write_text("on time")
    course.collect("week1")
    Path("work/ada/week1/task").write_text("marked")
    Path("home/alan/week1/task").write_text("delayed")
    course.enroll("ada", "alan", "emmy")
    course.hand_out("week1")
    result = course.collect("week1")
    assert Path("work/ada/week1/task").read_text() == "marked"
    assert result.numbered == {"alan": ("week1/task.1",)}
    assert "Saved as week1/task.1, because your copy differs (1 of 3): alan" in course.read(Warned)
    files = {name: Path("work", name).read_text() for name in list_files("work") if "task" in name}
    assert files == {
        "ada/week1/task": "marked",
        "alan/week1/task": "on time",
        "alan/week1/task.1": "delayed",
        "emmy/week1/task": "week1/task",
    }

    Path("work/alan/week1/task.1").write_text("delayed, and marked")
    before = list_files("work")
    assert not course.collect("week1").numbered
    assert list_files("work") == before

    Path("home/ada/week1/task").write_text("revised")
    Path("work/alan/week1/task.1").unlink()
    assert course.collect("week1").numbered == {"ada": ("week1/task.1",), "alan": ("week1/task.1",)}
    assert Path("work/ada/week1/task").read_text() == "marked"


def test_secrets_are_copied_only_if_a_source_names_them(course):
    create("week1/task", "week1/state/lab.key")
    course.hand_out("week1")
    assert "state (secret)" in "".join(course.read(Notice))
    assert not [*Path("home").rglob("state/lab.key")]
    copy_files(course.handle, "week1", "/home/teacher/a", host=course.host, upload=True, sudo=True)
    copy_files(course.handle, "week1/state", "/home/teacher/b", host=course.host, upload=True, sudo=True)
    assert [*Path("home").rglob("lab.key")] == [Path("home/teacher/b/state/lab.key")]


def test_no_link_directory_or_numbered_file_of_a_guest_replaces_a_collected_file(course):
    course.enroll("ada")
    create("week1/notes", "week1/part/a")
    course.hand_out("week1")
    course.collect("week1")
    before = {name: Path("work", name).read_text() for name in list_files("work") if name.startswith("ada")}
    week = Path("home/ada/week1")
    (week / "task").unlink()
    (week / "task").symlink_to("data.csv")
    (week / "notes").unlink()
    (week / "part").rename(week / "notes")
    create(f"{week}/part", f"{week}/data.csv", f"{week}/data.1.csv")
    numbered = course.collect("week1").numbered["ada"]
    assert sorted(numbered) == ["week1/data.2.csv", "week1/notes.1", "week1/part.1", "week1/task.1"]
    assert {name: Path("work", name).read_text() for name in before} == before
    assert Path("work/ada/week1/notes.1/a").is_file()
    assert Path("work/ada/week1/data.1.csv").read_text() == f"{week}/data.1.csv"
    assert not course.collect("week1").numbered


def test_single_file_goes_into_a_directory_that_a_guest_lacks(course):
    course.hand_out("week1/task", "week2")
    course.hand_out("week1/data.csv", "week2/new.csv")
    assert list_files("home/ada/week2") == {"task", "new.csv"}


def test_earlier_versions_of_an_assignment_are_handed_out_only_on_request(course):
    create("week1/.git/HEAD", "week1/part2/.ipynb_checkpoints/task-checkpoint.ipynb", "week1/solution")
    course.hand_out("week1", exclude="solution")
    assert list_files("home/ada/week1") == {"task", "data.csv"}
    assert course.read(Notice).count("Excluded: .git, part2/.ipynb_checkpoints, solution") == 1
    assert not course.read(Warned)

    course.hand_out("week1", exclude=["solution", "!.git"])
    assert list_files("home/ada/week1") == {"task", "data.csv", ".git/HEAD"}


def test_collected_work_is_not_handed_out_with_an_assignment(course):
    course.hand_out("week1")
    download_from_guests(course.handle, "week1", "week1", host=course.host)
    course.hand_out("week1")
    assert list_files("home/alan/week1") == {"task", "data.csv"}
    with pytest.raises(UsageError, match="week1/ada"):
        course.hand_out(["week1/task", "week1/ada/"], "week1")
    assert list_files("home/alan/week1") == {"task", "data.csv"}


@pytest.mark.parametrize("home", ["", "~/", ".", "$HOME"])
def test_trailing_slash_scatters_no_files_in_the_homes(course, home):
    with pytest.raises(UsageError, match="ends with a slash") as caught:
        course.hand_out("week1/", home)
    assert caught.value.hint.endswith("write week1/.")
    assert not list_files("home")
    course.hand_out("week1/.", home)
    assert Path("home/ada/task").exists()


def test_links_give_no_access_to_anything_outside_the_home(course):
    course.hand_out("week1")
    create("home/teacher/public", "home/ada/notes")
    links = {"copied": "../../alan/week1/task", "public": "/home/teacher/public", "absent": "/absent"}
    for name, target in {**links, "notes": "../notes", "same": "task", "up": ".."}.items():
        Path("home/ada/week1", name).symlink_to(target)
    assert course.collect("week1").copied == ("ada", "alan")
    assert {path.name for path in Path("work/ada/week1").iterdir()} == {"task", "data.csv", "notes", "same"}
    assert any(text.startswith("ada: ") and "copied, public" in text for text in course.read(Warned))

    Path("home/ada/week2").symlink_to("/home/teacher")
    with pytest.raises(ClusterError, match=r"1 of 2 guests.\nada: .*Permission denied"):
        course.hand_out("week1/", "week2")
    assert list_files("home/teacher") == {"public"}
    assert list_files("home/alan/week2") == {"task", "data.csv"}


def test_path_that_no_guest_has_and_a_cluster_without_guests_are_errors(course):
    with pytest.raises(ClusterError, match="No guest has any files in typo"):
        course.collect("typo")
    assert not Path("work").exists()
    course.enroll("ada", cluster="an earlier one")
    with pytest.raises(UsageError, match="no guests"):
        course.hand_out("week1")
    Path("accounts.json").unlink()
    with pytest.raises(UsageError, match="no guests"):
        course.hand_out("week1")


def test_private_file_is_readable_in_the_directory_for_the_class(course):
    Path("week1").chmod(0o700)
    Path("week1/task").chmod(0o600)
    copy_files(course.handle, "week1", "/home/class-files/", host=course.host, upload=True)
    assert Path("home/class-files/week1").stat().st_mode & 0o777 == 0o755
    assert Path("home/class-files/week1/task").stat().st_mode & 0o777 == 0o644


def test_root_follows_no_link_out_of_the_source_and_keeps_the_owner_of_a_replaced_file(course):
    course.hand_out("week1")
    Path("home/ada/accounts").symlink_to("/etc/passwd")
    copy_files(course.handle, "/home", "backup", host=course.host, upload=False, sudo=True)
    assert Path("backup/home/ada/week1/task").read_text() == "week1/task"
    assert Path("backup/home/ada/accounts").is_symlink()

    Path("week1/task").write_text("restored")
    copy_files(course.handle, "week1", "/home/ada", host=course.host, upload=True, sudo=True)
    assert Path("home/ada/week1/task").read_text() == "restored"
    assert Path("home/ada/week1/task").stat().st_uid == UIDS["ada"]


def test_restoring_a_backup_gives_nobody_the_local_target_of_their_link(course):
    create("private", "backup/ada/notes")
    Path("backup/ada/link").symlink_to(Path("private").absolute())
    copy_files(course.handle, "backup/ada", "/home/", host=course.host, upload=True, sudo=True)
    assert Path("home/ada/link").is_symlink()


def test_cluster_serves_the_others_despite_a_closed_home_and_awkward_files(course, server, tmp_path):
    cluster = connect(server, tmp_path)
    course.enroll("ada", "alan", "emmy", cluster=cluster.record.uuid)
    Path("home/ada").chmod(0)
    state = Path("home/alan/.local/state/elasticluster")
    state.mkdir(parents=True)
    os.chown(state, UIDS["alan"], UIDS["alan"])
    os.mkfifo(state / "received.new")
    with pytest.raises(ClusterError, match=r"1 of 3 guests.\nada: .*Permission denied"):
        cluster.upload_to_guests("week1")
    assert list_files("home/alan/week1") == list_files("home/emmy/week1") == {"task", "data.csv"}

    create("home/alan/Week 1/task")  # the pattern now has two matches with one name
    with pytest.raises(ClusterError, match=r"2 of 3 guests.\nada: .*\nalan: "):
        cluster.download_from_guests("[Ww]eek*1/task", "work")
    assert list_files("work") == {"emmy/task", ".elasticluster-collected/emmy.json"}


def test_guest_without_space_keeps_the_old_version_and_no_partial_file(course):
    course.enroll("ada")
    course.hand_out("week1")
    Path("week1/task").write_bytes(bytes(2**21))
    Path("limits").write_text("ulimit -f 1024")  # writing fails midway, as it does at a quota
    with pytest.raises(ClusterError, match=r"ada: .*week1/task: File too large"):
        course.hand_out("week1")
    assert list_files("home/ada/week1") == {"task", "data.csv"}
    assert Path("home/ada/week1/task").read_text() == "week1/task"


def test_collecting_fails_after_the_other_files_if_one_keeps_changing(course, monkeypatch):
    def append_and_list(copier, **options):
        with Path("home/ada/week1/task").open("a") as file:
            file.write("+")
        return list_files_of_guest(copier, **options)

    course.hand_out("week1")
    list_files_of_guest = guest_files.GuestDownload._list
    monkeypatch.setattr(guest_files.GuestDownload, "_list", append_and_list)
    with pytest.raises(ClusterError, match="kept changing"):
        course.collect("week1")
    assert Path("work/alan/week1/task").exists()


def test_ctrl_c_starts_no_more_copies_and_repeating_serves_everyone(course, monkeypatch):
    hash_source, is_interrupted, workers = guest_files.hash_source, threading.Event(), []

    def interrupt(base, entry):
        if not workers:
            workers.append(threading.current_thread())
            signal.pthread_kill(threading.main_thread().ident, signal.SIGINT)
            is_interrupted.wait(60)
        return hash_source(base, entry)

    monkeypatch.setattr(guest_copy, "_PARALLEL_COPIES", 1)
    monkeypatch.setattr(guest_files, "hash_source", interrupt)
    previous = signal.signal(signal.SIGINT, signal.default_int_handler)  # a background job ignores it
    try:
        with pytest.raises(KeyboardInterrupt):
            course.hand_out("week1")
    finally:
        signal.signal(signal.SIGINT, previous)
        is_interrupted.set()
    workers[0].join()
    assert not list_files("home")
    assert course.hand_out("week1").copied == ("ada", "alan")


def test_one_process_serves_guest_after_guest_and_progress_is_reported(course, monkeypatch):
    monkeypatch.setattr(guest_copy, "_PARALLEL_COPIES", 1)
    monkeypatch.setattr(guest_copy, "_PROGRESS_INTERVAL", 0.01)
    Path("limits").write_text("echo >>started")
    course.enroll("ada", "alan", "emmy")
    course.hand_out("week1")
    assert "Finished 0 of 3 guests …" in course.read(Notice)
    assert course.collect("week1").copied == ("ada", "alan", "emmy")
    assert Path("started").read_text() == "\n\n"
    assert [Path("home", name, "week1/task").stat().st_uid for name in ("ada", "emmy")] == [20001, 20003]


def test_data_that_a_failed_guest_left_unread_does_not_disturb_the_next_guest(course, monkeypatch):
    monkeypatch.setattr(guest_copy, "_PARALLEL_COPIES", 1)
    Path("week1/data.csv").write_bytes(b"a line\n" * 2**19)
    Path("limits").write_text("[ -e started ] || ulimit -f 1024; touch started")
    with pytest.raises(ClusterError, match=r"1 of 2 guests.\nada: .*File too large"):
        course.hand_out("week1")
    assert Path("home/alan/week1/data.csv").read_bytes() == Path("week1/data.csv").read_bytes()
