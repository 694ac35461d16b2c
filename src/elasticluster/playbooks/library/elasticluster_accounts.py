#!/usr/bin/python
# ruff: noqa: E402, EXE001, T201 - JSONARGS module; see docs/architecture.md
"""Ansible module that manages a node's users, groups and administrators, and locks removed users.

Nothing is changed if a name or ID conflicts with an existing account. No account or file is ever deleted,
except the placeholder that reserved a user's or group's ID; see ``roles/common/files/owners.py``.

Options:
    cluster: the cluster's UUID. Users that another cluster left on an existing host are not locked.
    login: the login user, who is never locked.
    users: UIDs by user name. None takes the owner of the user's home directory, or any free UID.
    former_users: likewise, for removed users. A new node gets locked accounts for them, which reserve their
        UIDs and let their queued jobs run.
    guests: more users and former users, as ``{current: UIDS, former: UIDS}``. They are created in bulk.
    groups: ``{gid, members}`` by group name.
    admins: users who may run any command with sudo.
    create_homes: whether this node creates the users' and groups' directories in ``/home``.
    first_id: the lowest UID and GID for a new user without a UID, or 0 for the node's default.
    absent_nodes: nodes that this setup does not reach, to warn about.
    revoke_only: only lock the former users, and end the memberships and sudo rights that are not listed.

Returns:
    locked: the users whose accounts are locked. ``roles/common/tasks/end-work.yml`` ends what they run.
"""

from __future__ import annotations

import sys

sys.path = [*filter(None, sys.path)]  # do not import from the login user's directory

import contextlib
import grp
import json
import os
import pwd
import shutil
import struct
import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

_PARAMS = r"""<<INCLUDE_ANSIBLE_MODULE_JSON_ARGS>>"""
REGISTRY = Path("/var/lib/elasticluster-accounts.json")  # read by bootstrap.sh, claim.py and guests.py
HOST_CLAIM = Path("/var/lib/elasticluster-host")
SUDOERS = Path("/etc/sudoers.d/elasticluster-admins")
SU_RULES = Path("/etc/pam.d/su-l")
HOME = Path("/home")
HEADER = "# Written by ElastiCluster: do not edit here.\n"
EXPIRED = "1"  # days since 1970; PAM then denies SSH, cron, at, su and sudo, whatever the credentials
FIRST_REGULAR_UID = 1000
FIRST_GUEST_UID = 20001
PLACEHOLDER, PREFIX = "Reserved by ElastiCluster", "former-"  # also in owners.py
HOME_NOT_UPDATED = 12  # exit status of usermod


def run(*command: str, stdin: str = "") -> str:
    return subprocess.run(command, input=stdin, capture_output=True, errors="replace", check=True).stdout


def find(lookup: Callable[[Any], Any], key: str | int | None) -> Any:
    """Return a passwd or group entry, or None if there is none."""
    try:
        return None if key is None else lookup(key)
    except KeyError:
        return None


def read_text(path: Path) -> str:
    return path.read_text(errors="surrogateescape") if path.exists() else ""


def update_file(path: Path, text: str, mode: int = 0o644, validate: tuple[str, ...] = ()) -> bool:
    """Replace a file atomically, or delete it if `text` is empty. Return whether its contents changed."""
    changed = read_text(path) != text
    if not text:
        path.unlink(missing_ok=True)
    elif changed:
        new = path.with_name(f".{path.name}.new")
        try:
            with new.open("w", errors="surrogateescape") as stream:
                stream.write(text)
                stream.flush()
                os.fchmod(stream.fileno(), mode)
                os.fsync(stream.fileno())
            if validate:
                run(*validate, str(new))
            new.replace(path)
        finally:
            new.unlink(missing_ok=True)
    return changed


def read_table(path: str) -> dict[str, list[str]]:
    """Return the rows of a local account file, in order and by name."""
    return {line.partition(":")[0]: line.split(":") for line in read_text(Path(path)).splitlines()}


def list_inherited_users(login: str) -> list[str]:
    """Return the accounts that a release without a registry may have created.

    They follow the login user in ``/etc/passwd``. On an existing host, its owner's accounts do too.
    """
    names = [*read_table("/etc/passwd")]
    return [] if HOST_CLAIM.exists() or login not in names else names[names.index(login) + 1 :]


def resolve_uid(name: str, uid: str | int | None, *, follows_home: bool = False) -> int | None:
    """Return a user's UID, or None to leave it as it is. `follows_home` renumbers an existing account."""
    if uid is not None:
        return int(uid)
    user = find(pwd.getpwnam, name)
    if (user and user.pw_gecos != PLACEHOLDER and not follows_home) or not (HOME / name).is_dir():
        return None
    return (HOME / name).stat().st_uid or None


def create_group_directory(path: Path, gid: int) -> None:
    """Create a directory in which new files belong to the group, and are writable by it despite the umask."""
    new = path.with_name(f".{path.name}.new")
    new.mkdir(mode=0o700, exist_ok=True)
    os.chown(new, 0, gid)
    new.chmod(0o2770)
    entries = ((0x01, 0o7), (0x04, 0o7), (0x20, 0))  # owner, group and others, as in <linux/posix_acl.h>
    acl = struct.pack("<I", 2) + b"".join(struct.pack("<HHi", tag, mode, -1) for tag, mode in entries)
    with contextlib.suppress(OSError):  # the file system has no ACLs
        os.setxattr(new, "system.posix_acl_default", acl)
    new.rename(path)


def let_root_switch_to_locked_users() -> None:
    """Adopt Enterprise Linux's rule on Debian: schedulers use ``su -`` to get a queued job's environment."""
    rule, text = "account sufficient pam_rootok.so\n", read_text(SU_RULES)
    if text and rule not in text and Path("/etc/debian_version").exists():
        update_file(SU_RULES, f"#%PAM-1.0\n# ElastiCluster has added the next line.\n{rule}{text}")


class Accounts:
    """Applies the module's options to this node.

    The registry records what is ours to change later:

    - ``users``: by name, the ``cluster`` that last listed the user, whether we ``created`` the account, its
      ``uid`` and, while it is locked, the ``usermod`` options that ``unlock`` it.
    - ``groups``: the groups that we created.
    - ``memberships``: the ``[group, user]`` pairs to undo once they are no longer listed.

    An empty file means that an earlier release set up the node.
    """

    def __init__(self, params: dict[str, Any]) -> None:
        self.params = params
        guests = params.get("guests") or {"current": {}, "former": {}}
        self.guests = {**guests["former"], **guests["current"]}
        self.gids = {name: int(group["gid"]) for name, group in params["groups"].items()}
        text = read_text(REGISTRY)
        self.is_upgrade = REGISTRY.exists() and not text
        self.registry = json.loads(text) if text else {"users": {}, "groups": [], "memberships": []}
        # A new /home server may have chosen another UID for a user whom we created here earlier.
        ours = {name for name, entry in self.registry["users"].items() if entry["created"]}
        self.users = {
            name: None  # /home may still be mounted from a lost server
            if params.get("revoke_only")
            else resolve_uid(name, uid, follows_home=name in ours and not params["create_homes"])
            for name, uid in params["users"].items()
        }
        self.users.update(guests["current"])
        self.changed = False
        self.notices: list[str] = []
        self.warnings: list[str] = []

    def apply(self) -> None:
        self.delete_placeholders()
        if conflict := next(self.find_guest_conflicts(), "") or next(self.find_conflicts(), ""):
            raise ValueError(conflict)
        self.register_existing_users()
        self.create_groups()  # before useradd picks GIDs for the users' own groups
        self.create_guests()
        self.reserve_former_users()
        for name in sorted(self.users, key=lambda name: self.users[name] is None):
            self.enable_user(name, self.users[name])
        for name, entry in [*self.registry["users"].items()]:
            if name not in self.users and entry["cluster"] == self.params["cluster"]:
                self.remove_user(name)
        self.update_memberships()
        self.update_admins(self.params["admins"])
        self.save()

    def revoke(self) -> None:
        """Take access away. This grants none, so a conflict among the new names and IDs cannot prevent it."""
        if self.is_upgrade:
            self.register_existing_users()
        for name in sorted({*self.params["former_users"], *self.guests} - self.users.keys()):
            user, entry = find(pwd.getpwnam, name), self.registry["users"].get(name)
            if user and entry and (entry["cluster"], entry["uid"]) == (self.params["cluster"], user.pw_uid):
                self.remove_user(name)
        self.update_memberships(adds=False)
        self.update_admins([name for name in self.params["admins"] if f'"{name}" ' in read_text(SUDOERS)])
        self.save()

    def update_admins(self, names: list[str]) -> None:
        rules = "".join(f'"{name}" ALL=(ALL:ALL) NOPASSWD: ALL\n' for name in names)
        self.changed |= update_file(SUDOERS, rules and HEADER + rules, 0o440, ("visudo", "-cf"))

    def change(self, *command: str, stdin: str = "") -> None:
        """Run a command, saving the registry first so that an interruption leaves no unrecorded change."""
        self.save()
        run(*command, stdin=stdin)
        self.changed = True

    def save(self) -> None:
        update_file(REGISTRY, json.dumps(self.registry) if any(self.registry.values()) else "", 0o600)

    def delete_placeholders(self) -> None:
        """Free the names and IDs that we need. owners.py has checked that their files are ours."""
        names, numbers = {*self.users, *self.gids}, {*self.users.values(), *self.gids.values()}
        for user in pwd.getpwall():
            if user.pw_gecos == PLACEHOLDER and (user.pw_name in names or user.pw_uid in numbers):
                self.change("userdel", "--", user.pw_name)  # and its own group
        for group in grp.getgrall():
            if group.gr_name == f"{PREFIX}{group.gr_gid}" and group.gr_gid in numbers:
                self.change("groupdel", "--", group.gr_name)

    def find_conflicts(self) -> Iterator[str]:
        for name, uid in self.users.items():
            user, owner = find(pwd.getpwnam, name), find(pwd.getpwuid, uid)
            if uid is None or (user and user.pw_uid == uid):
                continue
            if owner:
                yield f"common_users: UID {uid} of {name} belongs to {owner.pw_name}; choose another UID"
            elif user and (user.pw_uid < FIRST_REGULAR_UID or name == self.params["login"]):
                yield f"common_users: {name} already exists with UID {user.pw_uid}; choose another name"
        for name, gid in self.gids.items():
            group, owner = find(grp.getgrnam, name), find(grp.getgrgid, gid)
            if group and group.gr_gid != gid:
                yield (
                    f"common_groups: {name} already exists with GID {group.gr_gid}, not {gid}; "
                    "use that GID or choose another name"
                )
            elif owner and not group:
                yield f"common_groups: GID {gid} of {name} belongs to {owner.gr_name}; choose another GID"
        for name in (*self.params["admins"], *(user for _, user in self.list_memberships())):
            if name not in self.users and not find(pwd.getpwnam, name):
                yield f"user {name} does not exist; add it to common_users"

    def find_guest_conflicts(self) -> Iterator[str]:
        """A guest never takes over or renumbers an account that only this node has."""
        for name in self.guests.keys() & self.users.keys():
            uid = self.guests[name]
            other = find(pwd.getpwnam, name) or find(pwd.getpwuid, uid)
            if other and (other.pw_name, other.pw_uid) != (name, uid):
                yield (
                    f"common_guests: {name} needs UID {uid}, but this node has the account {other.pw_name} "
                    f"with UID {other.pw_uid}; delete or change that account"
                )

    def register(self, name: str, uid: int | None, *, created: bool) -> None:
        self.registry["users"][name] = {"cluster": self.params["cluster"], "created": created, "uid": uid}

    def register_existing_users(self) -> None:
        entries = self.registry["users"]
        for name, entry in [*entries.items()]:
            user = find(pwd.getpwnam, name)
            if not user or user.pw_uid not in (entry["uid"] or user.pw_uid, self.users.get(name)):
                del entries[name]  # someone has deleted or replaced the account
        inherited = list_inherited_users(self.params["login"]) if self.is_upgrade else []
        for name in (*self.users, *(self.params["former_users"] if self.is_upgrade else ())):
            if name in entries:
                entries[name]["cluster"] = self.params["cluster"]
            elif user := find(pwd.getpwnam, name):
                self.register(name, user.pw_uid, created=name in inherited)

    def create_groups(self) -> None:
        for name, gid in self.gids.items():
            if not find(grp.getgrnam, name):
                self.registry["groups"] = sorted({*self.registry["groups"], name})
                self.change("groupadd", f"--gid={gid}", "--", name)
            if self.params["create_homes"] and name in self.registry["groups"] and not (HOME / name).exists():
                create_group_directory(HOME / name, gid)
                self.changed = True

    def create_guests(self) -> None:
        """Create all missing guests with one command. useradd would rewrite the account files for each."""
        users = pwd.getpwall()
        taken = {*(user.pw_name for user in users), *(user.pw_uid for user in users)}
        new = {name: uid for name, uid in self.guests.items() if taken.isdisjoint((name, uid))}
        for name, uid in new.items():
            self.register(name, uid, created=True)
        if new:
            lines = (f"u {name} {uid} - {HOME / name} /bin/bash\n" for name, uid in new.items())
            self.change("systemd-sysusers", "-", stdin="".join(lines))
        for name, uid in new.items():
            if pwd.getpwnam(name).pw_uid != uid:  # it chooses another if a group has that number
                self.change_uid(name, uid)
            if name not in self.users:
                self.lock(name)

    def create_user(self, name: str, uid: int | None, *, create_home: bool) -> None:
        self.register(name, uid, created=True)
        first = self.params.get("first_id") if uid is None else 0
        options = [
            "--create-home" if create_home else "--no-create-home",
            "--key=HOME_MODE=0700",  # Debian 12 would let everyone read it
            *([] if uid is None else [f"--uid={uid}"]),
            *([f"--key=UID_MAX={FIRST_GUEST_UID - 1}"] if self.guests and uid is None else []),
            *([f"--key=UID_MIN={first}", f"--key=GID_MIN={first}"] if first else []),
            *(["--no-user-group"] if find(grp.getgrnam, name) else []),
        ]
        self.change("useradd", "--shell=/bin/bash", *options, "--", name)

    def reserve_former_users(self) -> None:
        for name, listed_uid in self.params["former_users"].items():
            uid = resolve_uid(name, listed_uid)
            is_taken = uid in self.users.values() or find(pwd.getpwuid, uid) or find(pwd.getpwnam, name)
            if uid is not None and name not in self.users and not is_taken:
                self.create_user(name, uid, create_home=False)
                self.lock(name)

    def enable_user(self, name: str, uid: int | None) -> None:
        if not find(pwd.getpwnam, name):
            self.create_user(name, uid, create_home=self.params["create_homes"])
        elif uid not in (None, pwd.getpwnam(name).pw_uid):
            self.change_uid(name, uid)
        user, entry = pwd.getpwnam(name), self.registry["users"][name]
        entry["uid"] = user.pw_uid
        if self.params["create_homes"] and not Path(user.pw_dir).exists():
            self.change("mkhomedir_helper", name, "0077")
        if "unlock" in entry:
            self.change("usermod", *entry["unlock"], "--", name)
            del entry["unlock"]
            self.notices.append(f"Unlocked user {name} on {{nodes}}.")

    def change_uid(self, name: str, uid: int | None) -> None:
        """Change a UID. usermod then tries to pass on the user's files, which NFS leaves to their server."""
        try:
            self.change("usermod", f"--uid={uid}", "--", name)
        except subprocess.CalledProcessError as error:
            is_changed = error.returncode == HOME_NOT_UPDATED and pwd.getpwnam(name).pw_uid == uid
            if self.params["create_homes"] or not is_changed:
                raise
            self.changed = True

    def remove_user(self, name: str) -> None:
        entry = self.registry["users"][name]
        if name == self.params["login"] or not entry["created"]:
            del self.registry["users"][name]
            if name != self.params["login"]:
                self.warnings.append(
                    f"User {name} was not locked on {{nodes}}, because ElastiCluster has no record of "
                    f"creating the account. To lock it, run there: sudo usermod --expiredate 1 {name}"
                )
            return
        if self.lock(name):
            self.notices.append(
                f"Locked user {name} on {{nodes}}. Logins, cron, at and user services are disabled, "
                "and files are kept."
            )
            if absent := self.params["absent_nodes"]:
                self.warnings.append(
                    f"User {name} is not locked yet on {', '.join(absent)}. "
                    "Run `setup` once all nodes are reachable."
                )
        if Path("/var/lib/systemd/linger", name).exists():  # the user's timers would keep running
            self.change("loginctl", "disable-linger", name)

    def list_locked(self) -> list[str]:
        entries = self.registry["users"].items()
        ours = (name for name, entry in entries if entry["cluster"] == self.params["cluster"])
        return sorted(name for name in ours if self.is_locked(name))

    def is_locked(self, name: str) -> bool:
        """Return whether we have locked an account, and nobody has replaced it since."""
        user, entry = find(pwd.getpwnam, name), self.registry["users"][name]
        return bool(user) and "unlock" in entry and entry["uid"] == user.pw_uid

    def lock(self, name: str) -> bool:
        """Lock an account, and return whether it was usable until now."""
        _, password, *_, expiry, _ = read_table("/etc/shadow")[name]
        entry, has_password = self.registry["users"][name], not password.startswith(("!", "*"))
        if "unlock" in entry and expiry == EXPIRED:
            return False
        let_root_switch_to_locked_users()
        previous = "" if expiry == EXPIRED else expiry
        entry.setdefault(
            "unlock", [f"--expiredate={previous or -1}", *(["--unlock"] if has_password else [])]
        )
        self.change("usermod", f"--expiredate={EXPIRED}", *(["--lock"] if has_password else []), "--", name)
        return True

    def list_memberships(self) -> list[list[str]]:
        groups = self.params["groups"]
        return [[name, user] for name in groups for user in groups[name].get("members") or ()]

    def update_memberships(self, *, adds: bool = True) -> None:
        wanted, ours, changed = self.list_memberships(), self.registry["memberships"], False
        for group, user in [pair for pair in ours if pair not in wanted]:
            if (entry := find(grp.getgrnam, group)) and user in entry.gr_mem:
                self.change("gpasswd", f"--delete={user}", "--", group)
                changed = True
            ours.remove([group, user])
        for group, user in wanted if adds else ():
            is_member = user in grp.getgrnam(group).gr_mem
            if [group, user] not in ours and (not is_member or group in self.registry["groups"]):
                ours.append([group, user])
            if not is_member:
                self.change("gpasswd", f"--add={user}", "--", group)
                changed = True
        if changed and shutil.which("exportfs"):  # an NFS server caches group lists for 30 minutes
            subprocess.run(["exportfs", "-f"], capture_output=True, check=False)


def run_module(params: dict[str, Any]) -> dict[str, Any]:
    os.umask(0o022)  # sudo keeps a stricter umask of the login user
    os.environ["PATH"] += ":/usr/sbin:/sbin"
    if params["_ansible_check_mode"]:
        return {"skipped": True, "msg": "check mode is not supported"}
    try:
        accounts = Accounts(params)
        (accounts.revoke if params.get("revoke_only") else accounts.apply)()
    except subprocess.CalledProcessError as exc:
        return {
            "failed": True,
            "msg": f"`{' '.join(exc.cmd)}` failed: {exc.stderr.strip() or exc.returncode}",
        }
    except (OSError, ValueError) as exc:
        return {"failed": True, "msg": str(exc)}
    summary = {"notices": accounts.notices, "warnings": accounts.warnings}
    return {"changed": accounts.changed, "locked": accounts.list_locked(), "elasticluster_summary": summary}


if __name__ == "__main__":
    print(json.dumps(run_module(json.loads(_PARAMS))))
