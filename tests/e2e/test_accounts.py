"""The accounts module with Debian's real tools, each time in a new container without an init system."""

import json
import shlex
import subprocess

import pytest
from tests.support.playbooks.modules import JSONARGS

from elasticluster._node import NODE_PROGRAMS
from elasticluster._util.remote import build_script_argv
from elasticluster.providers.docker.client import Engine
from elasticluster.providers.docker.images import ensure
from elasticluster.setup.settings import PLAYBOOKS

pytestmark = [pytest.mark.e2e, pytest.mark.full]

DEFAULTS = {
    "_ansible_check_mode": False,
    "cluster": "first",
    "login": "debian",
    "users": {},
    "former_users": {},
    "groups": {},
    "admins": [],
    "create_homes": True,
    "absent_nodes": [],
}
REGISTRY = "/var/lib/elasticluster-accounts.json"
FILES = "cat /etc/passwd /etc/shadow /etc/group; ls /home /etc/sudoers.d"
LAB = {"lab": {"gid": 3000, "members": ["alice", "bob"]}}
USERS = {"alice": 2001, "bob": "2002"}


class Node:
    def __init__(self, container):
        self.container = container
        self.python = "python3"

    def run(self, script, stdin="", *, check=True):
        command = ["docker", "exec", "--interactive", self.container.id, "sh", "-ec", script]
        result = subprocess.run(command, input=stdin, capture_output=True, text=True, check=False)
        assert not (check and result.returncode), result.stderr
        return result.stdout.strip()

    def call(self, **options):
        source = (PLAYBOOKS / "library/elasticluster_accounts.py").read_text()
        return json.loads(self.run(self.python, source.replace(JSONARGS, json.dumps(DEFAULTS | options))))

    def apply(self, **options):
        """Apply options twice, which must change nothing more, and return the first run's messages."""
        result = self.call(**options)
        assert "failed" not in result, result
        assert not self.call(**options)["changed"]
        return " ".join(text for texts in result["elasticluster_summary"].values() for text in texts)

    def run_owners(self, verb, **request):
        argv = build_script_argv(PLAYBOOKS / "roles/common/files/owners.py", [verb])
        defaults = {"volumes": ["/data"], "mounts": [], "reserve": None, "has_custom_setup": False}
        return json.loads(self.run(shlex.join(argv), json.dumps(defaults | request)))

    def is_locked(self, name):
        """Return whether PAM's account check, which sshd and cron share, rejects the user."""
        return not self.run(f"su {name} -c 'echo in'", check=False)


@pytest.fixture
def node(engine):
    options = {"entrypoint": ["sleep", "3600"], "network_mode": "none", "detach": True}
    container = engine.containers.run(ensure(Engine(), "debian-13"), **options)
    try:
        node = Node(container)
        node.run("useradd -m debian")
        yield node
    finally:
        container.remove(force=True, v=True)


def test_unlocking_restores_the_password_and_expiry_date(node):
    node.apply(users=USERS)
    node.run("echo bob:secret | chpasswd; chage -E 2100-01-01 bob")
    before = node.run(FILES)
    report = node.apply(absent_nodes=["compute007"])
    assert "Locked user alice" in report
    assert "bob is not locked yet on compute007" in report
    assert node.is_locked("bob")
    assert node.run("passwd -S bob").split()[1] == "L"
    assert node.run("su - bob -c 'id -un'") == "bob"  # as a scheduler does for a queued job
    assert "Unlocked user bob" in node.apply(users=USERS)
    assert node.run(FILES) == before


def test_revoking_takes_access_away_despite_a_conflict_and_grants_none(node):
    node.apply(users=USERS, groups=LAB, admins=["bob"], guests={"current": {"eve": 20001}, "former": {}})
    groups, guests = {"lab": {"gid": 3000, "members": ["carol"]}}, {"current": {}, "former": {"eve": 20001}}
    edit = {"users": {"alice": 2001, "carol": 1000}, "groups": groups, "admins": ["alice"], "guests": guests}
    node.apply(revoke_only=True, former_users={"bob": 2002}, **edit)
    assert [name for name in ("alice", "bob", "eve") if node.is_locked(name)] == ["bob", "eve"]
    assert node.run("getent group lab; ls /etc/sudoers.d | grep admins || :") == "lab:x:3000:"


def test_only_accounts_created_by_elasticluster_are_locked_when_users_are_removed(node):
    node.run("useradd -u 1500 -s /bin/sh carol")
    node.apply(users={"carol": 1500, "debian": 1000, **USERS})
    node.run("userdel bob; useradd -u 1600 bob")
    report = node.apply(former_users={"carol": 1500, "debian": 1000, "bob": 2002})
    assert [name for name in ("alice", "bob", "carol", "debian") if node.is_locked(name)] == ["alice"]
    assert "carol was not locked" in report
    assert node.run("getent passwd carol").endswith(":/bin/sh")


@pytest.mark.parametrize(("existing_host", "locked"), [(False, ["alice", "bob"]), (True, [])])
def test_upgrade_does_not_lock_users_removed_by_earlier_release(node, existing_host, locked):
    node.run(f"for name in alice bob gone; do useradd $name; done; : >{REGISTRY}")
    if existing_host:
        node.run("mkdir /var/lib/elasticluster-host")
    report = node.apply(users={"alice": 1001}, former_users={"bob": 1002})
    assert ("bob was not locked" if existing_host else "Locked user bob") in report
    node.apply()
    assert [name for name in ("alice", "bob", "gone") if node.is_locked(name)] == locked


def test_uid_changes_on_an_nfs_client_although_root_cannot_enter_the_home_directory(node):
    node.apply(users=USERS)
    node.python = "setpriv --bounding-set=-dac_override,-dac_read_search python3"
    node.apply(users={**USERS, "bob": 2012}, create_homes=False)
    assert node.run("id -u bob; stat -c %u /home/bob").split() == ["2012", "2002"]
    assert "usermod" in node.call(users={"alice": 2011, "bob": 2012})["msg"]  # on the server, it is a fault


def test_new_node_reserves_the_uids_of_removed_users(node):
    node.run("install -d -o 1001 /home/unnumbered")
    assert not node.apply(users={"carol": None}, former_users={"bob": 1002, "unnumbered": None})
    assert node.run("id -u unnumbered bob carol").split() == ["1001", "1002", "1003"]
    assert node.is_locked("bob")
    node.apply(users={"bob": 1002})
    assert node.run("su - bob -c pwd") == "/home/bob"


def test_placeholders_reserve_ids_until_their_owners_return(node):
    node.run("install -d -o 1001 -g 1001 /home/c.arol; install -d -o 1002 -g 1002 /home/Dave /home/slurm")
    node.run("install -d -g 1003 /home/lab; install -d -o 1004 -g 100 /data/a/b")
    node.run("install -d -o 20001 -g 20001 /home/ada")
    assert node.run_owners("reserve")["changed"]
    assert node.run_owners("reserve") == {"changed": False, "elasticluster_summary": {"warnings": []}}
    assert node.run("id -un 1001 1002 1004").split() == ["c.arol", "former-1002", "former-1004"]
    assert node.is_locked("c.arol")
    node.run("adduser --disabled-password --comment '' erin; useradd fred; addgroup new; groupadd newer")
    owned = "-user erin -o -group erin -o -user fred -o -group fred -o -group new -o -group newer"
    assert node.run(f"find /home /data -path /home/erin -prune -o \\( {owned} \\) -print") == ""

    guests = {"current": {"ada": 20001}, "former": {}}
    node.apply(users={"c.arol": 1001, "Dave": None}, groups={"lab": {"gid": 1003}}, guests=guests)
    owners = node.run("cd /home; stat -c %U:%G c.arol Dave lab ada")
    assert owners.split() == ["c.arol:c.arol", "Dave:Dave", "root:lab", "ada:ada"]
    assert [node.run(f"su - {name} -c pwd") for name in ("c.arol", "ada")] == ["/home/c.arol", "/home/ada"]


def test_user_without_a_uid_does_not_get_that_of_existing_files(node):
    node.run("install -d -o 1001 -g 1002 /data/a")
    node.apply(users={"erin": None}, first_id=node.run_owners("check", users={}, groups={})["first_id"])
    assert node.run("id -u erin; id -g erin").split() == ["1003", "1003"]
    node.run("chown 1004 /home/erin")  # as a new /home server does
    node.apply(users={"erin": None}, create_homes=False)
    assert node.run("id -u erin") == "1004"


def test_placeholder_can_be_replaced_by_hand_as_documented(node):
    node.run("install -d -o 1001 -g 1001 /home/carol")
    node.run_owners("reserve")
    node.run("userdel carol && adduser --uid 1001 --disabled-password --comment '' carol")
    assert node.run("stat -c %U:%G /home/carol; su - carol -c pwd").split() == ["carol:carol", "/home/carol"]


def test_guests_are_created_in_bulk_and_locked_like_other_users(node):
    node.apply(
        users={"carol": None}, guests={"current": {"ada": 20001, "alan": 20002}, "former": {"old": 20003}}
    )
    assert node.run("id -u carol ada alan old; stat -c '%U %a' /home/ada").split() == [
        *("1001", "20001", "20002", "20003", "ada", "700")
    ]
    assert [name for name in ("ada", "alan", "old") if node.is_locked(name)] == ["old"]
    assert "Locked user alan" in node.apply(
        guests={"current": {"ada": 20001, "old": 20003}, "former": {"alan": 20002}}
    )
    assert [name for name in ("ada", "alan", "old") if node.is_locked(name)] == ["alan"]
    assert "has the account carol" in node.call(guests={"current": {"carol": 20004}, "former": {}})["msg"]


def test_team_of_a_new_class_gets_an_empty_directory_and_the_advice_opens_the_previous_one(node):
    def set_up(name, groups):
        request = DEFAULTS | {"groups": groups, "class": name, "is_setup": True, "is_enabled": True}
        request["guests"] = [{"user": "guest01", "login": "guest01"}]
        argv = build_script_argv(PLAYBOOKS / "roles/common/files/guests.py", ["assign", "first"])
        output = node.run(shlex.join(argv), json.dumps(request))
        guests = json.loads(node.run("cat /home/.elasticluster/accounts.json"))["guests"]
        node.apply(guests=guests, groups=groups)
        node.run_owners("reserve")
        return output

    set_up("spring", {"team1": {"gid": 3000, "members": ["guest01"]}})
    node.run("su guest01 -c 'echo plan >/home/team1/plan'")
    groups = {"team1": {"gid": 3000, "members": ["guest01-2"]}}
    assert "former-team1: {gid: 55000" in set_up("fall", groups)
    script = "su guest01-2 -c 'touch /home/team1/new; ls /home/team1; cat /home/former-team1/plan'"
    assert node.run(script, check=False) == "new"
    set_up("fall", groups | {"former-team1": {"gid": 55000, "members": ["guest01-2"]}})
    assert node.run(script) == "new\nplan"


def test_only_managed_memberships_and_sudo_rights_are_revoked(node):
    node.run("groupadd -g 4000 site; useradd -u 1500 -G site carol")
    users = {**USERS, "carol": 1500, "J.DOE": 2003}
    groups = {**LAB, "site": {"gid": 4000, "members": ["alice", "carol"]}}
    node.apply(users=users, groups=groups, admins=["J.DOE"])
    node.run("su alice -c 'umask 022; mkdir /home/lab/a'; su bob -c 'touch /home/lab/a/b'")
    assert node.run("su J.DOE -c 'sudo -n id -u'") == "0"
    assert node.run("ls /home").split() == ["J.DOE", "alice", "bob", "carol", "debian", "lab"]
    node.apply(users=users)
    assert node.run("id -Gn alice; id -Gn carol; stat -c %G /home/lab/a/b") == "alice\ncarol site\nlab"
    assert not node.run("su J.DOE -c 'sudo -n id -u'", check=False)


def test_releasing_a_host_keeps_user_accounts_but_removes_their_group_memberships(node):
    node.apply(users=USERS, groups=LAB)
    node.apply(users={"alice": 2001}, groups={"lab": {"gid": 3000, "members": ["alice"]}})
    source = (NODE_PROGRAMS / "hosts/claim.py").read_text()
    node.run("cat >claim.py; python3 -c 'import claim; claim.remove_group_members()'", source)
    assert node.run("id -Gn alice") == "alice"
    node.apply(cluster="second", users={"bob": 2002})
    assert not node.is_locked("alice")
    assert not node.is_locked("bob")


def test_processes_of_locked_users_end_although_they_ignore_signals(node):
    node.apply(users=USERS)
    for name in USERS:
        node.container.exec_run(["sh", "-c", "trap '' TERM; sleep 600; :"], user=name, detach=True)
    node.run("until pgrep -u bob sleep && pgrep -u alice sleep; do sleep 0.1; done")
    locked = node.call(users={"alice": 2001})["locked"]
    argv = build_script_argv(PLAYBOOKS / "roles/common/files/end_processes.py", locked)
    assert "Ended the processes of bob" in node.run(shlex.join(argv))
    assert node.run("ps -u alice,bob -o user=,stat= | awk '$2 !~ /Z/ {print $1}'").split() == [
        "alice",
        "alice",
    ]


def test_uid_or_gid_conflict_is_reported_and_no_account_is_changed(node):
    before = node.run(FILES)
    for options, problem in (
        ({"users": {"carol": 1000}}, "UID 1000 of carol belongs to debian"),
        ({"users": {"backup": 2005}}, "backup already exists with UID 34"),
        ({"groups": {"staff": {"gid": 3000}}}, "staff already exists with GID 50"),
        ({"groups": {"lab": {"gid": 1000}}}, "GID 1000 of lab belongs to debian"),
        ({"admins": ["nosuchuser"]}, "nosuchuser does not exist"),
    ):
        assert problem in node.call(**{**options, "users": USERS | options.get("users", {})})["msg"]
    assert node.run(FILES) == before
