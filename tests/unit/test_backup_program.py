"""Retention, the translation of owners, and moving restored files into place."""

import os

import pytest

from elasticluster._node.backup import accounts, merge
from elasticluster._node.backup.accounts import Owners
from elasticluster._node.backup.merge import Merge, open_directory
from elasticluster._node.backup.repository import Snapshot
from elasticluster._node.backup.schedule import DAY, HOUR, History, is_due, list_expired

START = 1_800_000_000


def make_snapshots(days, series="ours", complete_until=10**6):
    return [
        Snapshot(f"{series}{day}", START + day * DAY, "lab", series, [], day <= complete_until)
        for day in days
    ]


def test_history_is_bounded_and_reaches_back_months():
    snapshots = make_snapshots(range(400))
    kept = {snapshot.id for snapshot in snapshots} - {*list_expired(snapshots, "ours", "")}
    days = sorted(int(key.removeprefix("ours")) for key in kept)
    assert days[-14:] == [*range(386, 400)]
    assert len(days) <= 28
    assert days[0] < 400 - 120


def test_neither_another_series_nor_the_last_complete_backup_expires():
    snapshots = [*make_snapshots(range(50), "old"), *make_snapshots(range(50, 400), complete_until=60)]
    expired = list_expired(snapshots, "ours", "")
    assert "ours60" not in expired
    assert "ours59" in expired
    assert all(key.startswith("ours") for key in expired)


@pytest.mark.parametrize(
    ("history", "seconds"),
    [
        (History(installed=START), HOUR),
        (History(success=START, attempt=START), DAY),
        (History(success=START - DAY, attempt=START, error="no bucket"), HOUR),
    ],
)
def test_backup_is_due_by_the_wall_clock_so_a_pause_does_not_postpone_it(history, seconds):
    assert [is_due(history, START + delay) for delay in (seconds - 1, seconds, 30 * DAY)] == [
        False,
        True,
        True,
    ]
    assert is_due(history._replace(unfinished=1), START)


def describe(login, **users):
    """Each user is a UID, or a guest's UID and address."""
    pairs = {name: value if isinstance(value, tuple) else (value, "") for name, value in users.items()}
    return {
        "login": login,
        "groups": {name: uid for name, (uid, _) in pairs.items()},
        "users": {
            name: {
                "uid": uid,
                "gid": uid,
                "home": f"/home/{name}",
                "person": {"email": email} if email else {},
            }
            for name, (uid, email) in pairs.items()
        },
    }


def test_files_follow_the_person_and_never_pass_to_a_stranger(monkeypatch):
    old = describe("debian", debian=1000, bob=2001, cy=2002, ada=(20001, "a@x"), kim=(20002, "k@x"), eve=2009)
    new = describe(
        "ubuntu", ubuntu=1001, bob=2002, ada=(20001, "b@x"), ada2=(20003, "a@x"), kim=(20002, "k@y")
    )
    taken = {user["uid"]: (name,) for name, user in new["users"].items()}
    monkeypatch.setattr(accounts, "find", lambda _lookup, number: taken.get(number))
    owners = Owners(old, new)
    expected = {0: 0, 1000: 1001, 2001: 2002, 2002: 55000, 20001: 20003, 20002: 55001, 2009: 2009}
    for numbers in (owners.users, owners.groups):
        assert {number: numbers.translate(number) for number in expected} == expected
    assert owners.homes == {
        "/home/debian": "/home/ubuntu",
        "/home/ada": "/home/ada2",
        "/home/kim": "/home/former-kim",
    }
    assert owners.list_unclaimed() == ["cy (UID 55000)", "eve (UID 2009)", "kim (UID 55001)"]


def write(top, files):
    for name, text in files.items():
        (top / name).parent.mkdir(parents=True, exist_ok=True)
        (top / name).write_text(text)


@pytest.mark.parametrize("overwrite", [False, True])
def test_restore_replaces_only_what_it_may(tmp_path, monkeypatch, overwrite):
    home, source, outside = tmp_path / "home", tmp_path / "source", tmp_path / "outside"
    monkeypatch.setattr(merge, "SKELETON", tmp_path / "skel")
    write(tmp_path, {"skel/.bashrc": "default", "outside/file": "new"})
    names = ["lost/file", "edited", "same", ".bashrc", ".ssh/authorized_keys", "link/file", "directory"]
    write(source / "me", dict.fromkeys(names, "old"))
    present = {"edited": "new", "same": "old", ".bashrc": "default", ".ssh/authorized_keys": "new"}
    write(home / "me", {**present, "directory/file": "new"})
    (home / "me/link").symlink_to(outside)
    job = Merge(wanted=[home], protected=[home / "me/.ssh"], skipped=[], overwrite=overwrite)
    with open_directory(str(home)) as directory:
        job.move_contents(source, directory, home)
    replaced = [name for name in names[:-1] if (home / "me" / name).read_text() == "old"]
    assert replaced == ["lost/file", *["edited"] * overwrite, "same", ".bashrc"]
    kept = [os.path.relpath(path, home / "me") for path in job.kept]
    assert kept == ["directory", *["edited"] * (not overwrite), "link"]
    assert (job.restored, job.unchanged) == (2 + overwrite, 1)
