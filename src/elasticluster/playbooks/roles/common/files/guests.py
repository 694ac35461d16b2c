# ruff: noqa: INP001 - runs on nodes
"""Give each guest an account name and a UID that never change, and report them.

The assignments are kept in ``/home``, so that they last as long as the files that they own, whichever
computer or cluster uses the volume next. Each data volume has a copy.
Only the node that serves ``/home`` writes them. If they are lost with that node, its replacement recovers
the names and UIDs from the accounts that ``recall`` finds on the surviving nodes.

usage: guests.py assign CLUSTER <REQUEST
       guests.py admit CLUSTER <REQUEST
       guests.py revoke CLUSTER <REQUEST
       guests.py recall CLUSTER USER...
       guests.py list CLUSTER
"""

from __future__ import annotations

import fcntl
import itertools
import json
import os
import pwd
import secrets
import shlex
import socket
import sys
import tempfile
from collections.abc import Callable, Container, Iterable, Iterator
from pathlib import Path
from typing import Any
from urllib.parse import unquote

from elasticluster.playbooks.nodelib import output, report, update_file
from elasticluster.playbooks.roles.common.files.added_volumes import AddedVolume, Conflict
from elasticluster.playbooks.roles.common.files.classes import (
    Handover,
    add_number,
    choose_class,
    continue_class,
    list_class_warnings,
)
from elasticluster.playbooks.roles.common.files.matching import (
    Entry,
    Matcher,
    describe,
    guess_owners,
    has_details,
    is_numbered,
)
from elasticluster.playbooks.roles.common.files.owners import (
    FIRST_GUEST_UID,
    SYSTEM_NAMES,
    Survey,
    is_home,
    is_regular,
    join,
    list_groups,
    list_users,
)
from elasticluster.playbooks.roles.common.files.teams import Teams, assume_memberships

HOME = Path("/home")
DIRECTORY = ".elasticluster"
PEOPLE = "guests.json"  # private: it has names and e-mail addresses
ACCOUNTS = "accounts.json"  # public, because NFS denies root's privileges to the other nodes
REGISTRY = Path("/var/lib/elasticluster-accounts.json")  # written by the elasticluster_accounts module
FSTAB = Path("/etc/fstab")
STAGING = Path("/run")


def load(name: str, volume: Path | None = None) -> Any:
    """Return the contents of one of the two files, or None if this node cannot see it."""
    path = (volume or HOME) / DIRECTORY / name
    try:
        for directory in (volume or HOME, path.parent):
            os.scandir(directory).close()  # makes an NFS client revalidate its cache
        return json.loads(path.read_text())
    except (FileNotFoundError, PermissionError):
        return None
    except ValueError:
        sys.exit(f"{path} is damaged: restore it, or delete it to match guests to home directories by name")


def save(name: str, value: Any, mode: int, volume: Path | None = None) -> bool:
    """Replace a file atomically, and return whether it changed."""
    path, text = (volume or HOME) / DIRECTORY / name, json.dumps(value, indent=1, sort_keys=True)
    return update_file(path, text, mode)


def is_ours(directory: Path) -> bool:
    """Any user can create files at the top of a data volume."""
    return directory.is_dir() and not directory.is_symlink() and directory.stat().st_uid == os.geteuid()


def load_copy(volume: Path) -> dict[str, Entry]:
    return (load(PEOPLE, volume) or {}) if is_ours(volume / DIRECTORY) else {}


def load_entries(cluster: str, volumes: list[Path], survey: Survey) -> dict[str, Entry]:
    """Return the assignments in ``/home``, plus those on the volumes that do not conflict with it."""
    entries: dict[str, Entry] = load(PEOPLE) or {}
    is_first_setup = all(entry["cluster"] != cluster for entry in entries.values())
    for volume in volumes:
        stored = load_copy(volume)
        if is_first_setup and all(entry["cluster"] != cluster for entry in stored.values()):
            # `admit` never sees a volume that the provider has mounted itself.
            conflicts = AddedVolume(stored, entries, list_users()).list_conflicts(volume.resolve())
            reject_conflicts(conflicts, volume, volume)
        merge(entries, stored, survey)
    return entries


def reject_conflicts(conflicts: list[Conflict], mount_point: Path, place: Path, device: str = "") -> None:
    """Exit with the steps that make a volume usable. With a `device`, it has to be mounted at `place`."""
    if not conflicts:
        return
    top, target = shlex.quote(str(place)), shlex.quote(str(mount_point))
    ids = " ".join(conflict.ids for conflict in conflicts)
    described = "; ".join(conflict.description for conflict in conflicts)
    steps = [  # in one pass, an owner's new UID could be the next one's old UID
        f"for id in {ids}; do sudo chown -hR --from=$id ${{id}}000 {top}; done (unused IDs)",
        f"sudo chown -hR --from=UID000 ACCOUNT {top} (for each owner; a group is --from=:GID000 :GROUP)",
        f"sudo rm -rf {top}/{DIRECTORY} (the volume's list of its earlier guests)",
    ]
    if device:
        steps.insert(0, f"sudo mkdir -p {top} {target} && sudo mount {device} {top}")
        steps.append(f"sudo umount {top} && sudo mount {device} {target}")
    sys.exit(
        f"volumes: the files in {mount_point} would go to other people: {described}. "
        "The volume stays attached until `stop`, which deletes all data that is not on a volume. "
        "On a new cluster with an empty /home, its owners keep their IDs. "
        f"To use it here, run these commands on {socket.gethostname()}, and then `setup`: "
        + "; then ".join(steps)
    )


def find_conflicts(cluster: str, request: dict[str, Any], top: Path) -> list[Conflict]:
    """Return the IDs on a volume, which is mounted at `top` for now, that are now other people's."""
    entries, stored = load(PEOPLE) or {}, load_copy(top)
    if any(entry["cluster"] == cluster for entry in stored.values()):
        return []
    automatic = {*entries, *(name for name, uid in request["users"].items() if uid is None)}
    return AddedVolume(stored, entries, list_users(), automatic - {request["login"]}).list_conflicts(top)


def admit(cluster: str, request: dict[str, Any]) -> dict[str, Any]:
    """Examine each data volume that this node has never mounted, in a directory that only root can enter."""
    known = FSTAB.read_text().split() if FSTAB.exists() else []
    for mount_point, uuid in request["volumes"].items():
        if mount_point == "/home" or f"UUID={uuid}" in known or os.path.ismount(mount_point):
            continue
        top = Path(tempfile.mkdtemp(prefix="elasticluster-", dir=STAGING), "volume")
        top.mkdir()
        output("mount", f"UUID={uuid}", str(top), timeout=600)
        try:
            conflicts = find_conflicts(cluster, request, top)
        finally:
            output("umount", str(top), timeout=600)
            top.rmdir()
            top.parent.rmdir()
        reject_conflicts(conflicts, Path(mount_point), Path("/root/volume"), f"UUID={uuid}")
    return {"changed": False}


def merge(entries: dict[str, Entry], others: dict[str, Entry], survey: Survey) -> None:
    """Add the assignments whose name and UID belong to no other entry or home directory."""
    taken = {*entries, *(entry["uid"] for entry in entries.values())}
    taken.update(key for name, file in survey.homes.items() for key in (name, file.uid))
    for name, entry in others.items():
        has_home = name in survey.homes and survey.homes[name].uid == entry["uid"]
        if has_home or taken.isdisjoint((name, entry["uid"])):
            entries.setdefault(name, entry)


def recall(cluster: str, users: Container[str]) -> dict[str, dict[str, int]]:
    """Return the UIDs of the current and former accounts that a cluster has created on this node.

    The node's `users` are omitted, because the node that assigns the guests may have different ones.
    """
    text = REGISTRY.read_text() if REGISTRY.exists() else ""
    accounts: dict[str, dict[str, int]] = {"current": {}, "former": {}}
    for name, user in (json.loads(text)["users"] if text else {}).items():
        if user["cluster"] == cluster and user["created"] and user["uid"] and name not in users:
            accounts["former" if "unlock" in user else "current"][name] = user["uid"]
    return accounts


def recover_entries(
    cluster: str, people: list[Entry], request: dict[str, Any], survey: Survey
) -> tuple[dict[str, Entry], list[str]]:
    """Rebuild the assignments from the other nodes' accounts, and return them with warnings.

    Those nodes have no details of the owners, so an account stays locked unless its name shows whose it is.
    """
    entries: dict[str, Entry] = {}
    for survivor in request.get("survivors", ()):
        accounts = {
            name: {"uid": uid, "active": label == "current", "cluster": cluster}
            for label, uids in survivor.items()
            for name, uid in uids.items()
            if name not in request["users"] and name not in request["former_users"]
        }
        merge(entries, accounts, survey)
    current = sorted(name for name in entries if entries[name]["active"])
    owners = guess_owners([person for person in people if "user" in person], current)
    for name in current:
        entries[name].update(select_details(owners.get(name, {})), active=name in owners)
    warnings = []
    if owners:
        warnings.append(
            "The guests' assignments were lost, so these accounts on the other nodes went to the guests "
            f"whose names they have: {join(sorted(owners))}. If one was someone else's, give its files to "
            "root with `sudo chown -R --from=ACCOUNT root: DIRECTORY`."
        )
    if locked := ", ".join(name for name in current if name not in owners):
        warnings.append(
            f"The roster does not show whose accounts these were, so they are locked: {locked}. If an owner "
            "has a new account, run `sudo chown -R --from=OLD NEW: DIRECTORY` on their files."
        )
    return entries, warnings


def select_details(person: Entry) -> Entry:
    return {key: value for key, value in person.items() if key not in ("user", "words", "spare")}


def copy_entries(entries: dict[str, Entry], volumes: list[Path]) -> list[str]:
    """Copy the assignments to volumes, which may outlive ``/home``. Return a warning for each failure."""
    warnings = []
    for volume in (volume for volume in volumes if entries and volume != HOME):
        try:
            (volume / DIRECTORY).mkdir(mode=0o700, exist_ok=True)
            problem = "" if is_ours(volume / DIRECTORY) else "it is not root's directory"
            if not problem:
                save(PEOPLE, entries, 0o600, volume)
        except OSError as error:
            problem = str(error.strerror)
        if problem:
            warnings.append(
                f"Cannot record the guests' UIDs in {volume / DIRECTORY}: {problem}. "
                "On a later cluster, they may not own their files on that volume."
            )
    return warnings


def list_accounts(cluster: str) -> dict[str, dict[str, int]] | None:
    """Return the UIDs of a cluster's current and former guests, or None if it has assigned none."""
    accounts = load(ACCOUNTS)
    return accounts["guests"] if accounts and accounts["cluster"] == cluster else None


class Allocator:
    """Chooses names and UIDs that belong to nobody else.

    Attributes:
        adopted: the existing home directories that were given to guests.
        withheld: those that had no account either, but were not given to the guest who wanted that name.
    """

    def __init__(
        self, entries: dict[str, Entry], people: list[Entry], request: dict[str, Any], survey: Survey
    ) -> None:
        others = {**request["former_users"], **request["users"], request["login"]: None}
        groups = list_groups()
        self._local, self._homes = list_users(), survey.homes
        # If the assignments are lost, only their names connect the guests' home directories to people.
        lost = [name for name, home in survey.homes.items() if home.uid >= FIRST_GUEST_UID and not entries]
        self._owners = guess_owners(people, lost)
        self._reserved = {*SYSTEM_NAMES.split(), *entries, *others, *request["groups"]}
        self._taken = {*self._local, *groups, *self._homes}
        self._uids = {entry["uid"] for entry in entries.values()}
        self._uids.update(int(uid) for uid in others.values() if uid is not None)
        used = {*self._uids, *self._local.values(), *groups.values(), *survey.uids, *survey.gids}
        used.update(int(group["gid"]) for group in request["groups"].values())
        self._free = (uid for uid in itertools.count(FIRST_GUEST_UID) if uid not in used)
        self.adopted: list[str] = []
        self.withheld: list[str] = []

    def allocate(self, name: str, person: Entry) -> int | None:
        """Reserve a name and return its UID, or return None if the name is taken."""
        uid = self._find_unclaimed_uid(name)
        if name in self._reserved or (name in self._taken and not uid):
            return None
        # A name that is only derived from an address or a full name matches a directory by chance.
        has_only_name = not ("email" in person or "id" in person)
        is_named = name == person.get("login") or (has_only_name and name == person.get("name", "").lower())
        is_theirs = is_named or self._owners.get(name) == person
        if is_numbered(person):  # it may be an earlier class's, unless its account is in use here
            is_theirs = name in self._local
        if uid and (self._owns_other_home(uid, name) or not is_theirs):
            self.withheld.append(name)
            return None
        if uid:
            self.adopted.append(name)
        uid = uid or next(self._free)
        self._reserved.add(name)
        self._uids.add(uid)
        return uid

    def _owns_other_home(self, uid: int, name: str) -> bool:
        return any(home.uid == uid and other != name and is_home(home) for other, home in self._homes.items())

    def _find_unclaimed_uid(self, name: str) -> int | None:
        """Return the UID of the home directory with this name, unless it has another account."""
        home = self._homes.get(name)
        if not (home and home.is_directory and is_regular(home.uid)) or home.uid in self._uids:
            return None
        holder = next((user for user, number in self._local.items() if number == home.uid), None)
        is_guest = holder == name and home.uid >= FIRST_GUEST_UID
        return home.uid if is_guest or not (holder or name in self._local) else None


def add(people: list[Entry], allocate: Callable[[str, Entry], int | None]) -> Iterator[tuple[str, Entry]]:
    """Yield an account for each person. The result does not depend on the roster's order."""
    people = sorted(people, key=lambda person: ("login" not in person, json.dumps(person, sort_keys=True)))
    for number in itertools.count(1):
        waiting = []
        for person in people:
            name = add_number(person["user"], number) if number > 1 else person["user"]
            if uid := allocate(name, person):
                yield name, {**person, "uid": uid}
            else:
                waiting.append(person)
        if not (people := waiting):
            return


def name_accounts(people: list[Entry], taken: Iterable[str] = ()) -> Iterator[tuple[str, Entry]]:
    """Yield each person with the name of the account that they would get on a new cluster."""
    used = {*SYSTEM_NAMES.split(), *taken}

    def allocate(name: str, _person: Entry) -> int | None:
        if name in used:
            return None
        used.add(name)
        return len(used)

    return add(people, allocate)


def rename_displaced(entries: dict[str, Entry], cluster: str, taken: Container[str]) -> dict[str, str]:
    """Rename the guests of earlier clusters whose names other accounts have taken. They keep their UIDs.

    Return their old names by their new ones.
    """
    local, renamed = list_users(), {}
    for name, entry in [*entries.items()]:
        if entry["cluster"] != cluster and local.get(name, entry["uid"]) != entry["uid"]:
            names = (add_number(name, number) for number in itertools.count(2))
            free = (new for new in names if new not in entries and new not in local and new not in taken)
            new_name = next(free)
            entries[new_name], renamed[new_name] = entries.pop(name), name
    return renamed


def list_return_warnings(
    returning: dict[str, Entry], renamed: dict[str, str], users: dict[str, Any]
) -> Iterator[str]:
    """Yield a warning for each guest of an earlier cluster whose name means someone else in this one."""
    for name, person in returning.items():
        if name in renamed:
            yield (
                f"Another account has the name {renamed[name]}, so {describe(person)} now has the account "
                f"{name}. It owns their earlier files, which have not been moved."
            )
        elif name in users and users[name] is None:
            yield (
                f"common_users lists {name}, which is the account of {describe(person)} from an earlier "
                "cluster. If they are two people, use another name in common_users."
            )


def check_others(entries: dict[str, Entry], others: dict[str, Any]) -> None:
    owners = {entry["uid"]: name for name, entry in entries.items()}
    for name, uid in others.items():
        if uid is not None and owners.get(int(uid), name) != name:
            sys.exit(f"common_users: UID {uid} of {name} belongs to the guest {owners[int(uid)]}; change it")
        if uid is not None and name in entries and entries[name]["uid"] != int(uid):
            sys.exit(
                f"common_users: {name} is a guest with UID {entries[name]['uid']}; use that UID or rename"
            )


def make_private(login: str) -> bool:
    """Hide the login user's files, such as solutions and collected work. Debian 12 shows them to everyone."""
    home = Path(pwd.getpwnam(login).pw_dir)
    mode = home.stat().st_mode if home.parent == HOME else 0
    if mode & 0o007:
        home.chmod(mode & 0o7770)
    return bool(mode & 0o007)


def list_advice(matcher: Matcher, unmatched: list[str], added: dict[str, Entry]) -> Iterator[str]:
    """Yield a warning for each person with a new account who may own one of the `unmatched` ones."""
    for name, person in added.items():
        if advice := matcher.advise(person, unmatched):
            yield (
                f"{person.get('name') or person.get('email', 'A guest')} has the new account {name}, because "
                f"{advice[0]}. If this is the same person, {advice[1]}."
            )


def list_doubts(matcher: Matcher, entries: dict[str, Entry], known: dict[str, Entry]) -> Iterator[str]:
    """Yield a warning for each person who may have got someone else's account."""
    for name, person in known.items():
        if matcher.is_doubtful(person, name):
            yield (
                f"The account {name} and its files have passed from {describe(entries[name])} to "
                f"{describe(person)}. If this is another person, restore the old row and run `setup`. Then "
                "add the new person with a user name, address and ID that the old row does not have."
            )


def list_home_warnings(allocator: Allocator, added: dict[str, Entry]) -> Iterator[str]:
    if homes := ", ".join(f"{HOME / name} (UID {added[name]['uid']})" for name in allocator.adopted):
        yield (
            f"New guests now own the existing home directories of their names: {homes}. If one is someone "
            "else's, move it, give it to root with `sudo chown -R root: DIRECTORY`, and run `setup`."
        )
    for name in sorted({*allocator.withheld} - {*allocator.adopted}):
        yield (
            f"{HOME / name} has no account, and may be someone else's, so no guest gets it. If it is a "
            "guest's, move it into their home directory, and run `sudo chown -R ACCOUNT: DIRECTORY`."
        )


def read_people(request: dict[str, Any]) -> list[Entry]:
    return [{key: unquote(text) for key, text in person.items()} for person in request["guests"]]


def revoke(cluster: str, request: dict[str, Any]) -> dict[str, Any]:
    """List those who have left the roster as former guests. Unlike `assign`, this needs no data volume."""
    entries, guests = load(PEOPLE), list_accounts(cluster)
    if not (entries and guests):
        return {"changed": False}
    people = read_people(request)
    label = choose_class(entries, cluster, request.get("class", ""), people)
    matcher = Matcher(entries, cluster)
    known, _ = matcher.match([{**person, "class": label} for person in people])
    removed = guests["current"].keys() - known.keys() - matcher.held.keys()
    guests["former"].update({name: guests["current"].pop(name) for name in removed})
    return {"changed": save(ACCOUNTS, {"cluster": cluster, "guests": guests}, 0o644), "guests": guests}


def assign(cluster: str, request: dict[str, Any]) -> dict[str, Any]:
    people = read_people(request)
    volumes = [*map(Path, request.get("volumes", ()))]
    mount_points = [*map(str, volumes), *request.get("mounts", ())]
    survey = Survey(HOME, mount_points)
    entries = load_entries(cluster, [volume for volume in volumes if volume != HOME], survey)
    warnings: list[str] = []
    if not entries:
        entries, warnings = recover_entries(cluster, people, request, survey)
    check_others(entries, request["users"])
    taken = {*request["users"], *request["groups"], *list_groups()}
    renamed = rename_displaced(entries, cluster, {*taken, *survey.homes})
    assume_memberships(entries.values(), survey)
    class_name = choose_class(entries, cluster, request.get("class", ""), people)
    matcher = Matcher({**entries}, cluster)
    known, new = matcher.match([{**person, "class": class_name} for person in people])
    if matcher.ambiguous:
        sys.exit(f"common_guests: {matcher.held[matcher.ambiguous[0]]}")
    continue_class(entries, known, class_name, people)
    doubts = [*list_doubts(matcher, entries, known)]
    unmatched = [name for name in entries if name not in known and has_details(entries[name])]
    handover = Handover(entries, HOME, survey.homes, {*taken, *list_users()})
    known = handover.apply(cluster, known, new)
    survey.homes = handover.homes
    allocator = Allocator(entries, new, request, survey)
    added = dict(add(new, allocator.allocate))
    notices = [
        f"The name {person['user']} is taken, so {describe(person)} has the account {name}."
        for name, person in added.items()
        if name != person["user"] and not is_numbered(entries.get(person["user"], {}))
    ]
    returning = {name: known[name] for name in sorted(known) if entries[name]["cluster"] != cluster}
    if names := join([*returning]):
        notices.append(f"These guests keep their accounts and files from an earlier cluster: {names}.")
    warnings += list_return_warnings(returning, renamed, request["users"])
    warnings += [*matcher.held.values(), *list_advice(matcher, unmatched, added), *doubts]
    warnings += [*list_home_warnings(allocator, added), *list_class_warnings(entries, added)]
    for name, entry in entries.items():
        entry["active"] = name in matcher.held
    joined = 1 + max((entry.get("joined", 0) for entry in entries.values()), default=0)
    entries.update({name: {"joined": joined} for name in added})
    for name, person in {**known, **added}.items():
        entries[name] = {
            "key": secrets.token_hex(8),
            "groups": {},
            **entries[name],
            **select_details(person),
            "active": True,
            "cluster": cluster,
        }
    teams = Teams(entries, request["groups"], HOME, volumes, mount_points)
    teams.check(survey)
    warnings += teams.apply()
    handover.move_homes()
    ours = [(name, entry) for name, entry in entries.items() if entry["cluster"] == cluster]
    guests = {
        label: {name: entry["uid"] for name, entry in ours if entry["active"] == is_active}
        for label, is_active in (("current", True), ("former", False))
    }
    changed = save(PEOPLE, entries, 0o600) | save(ACCOUNTS, {"cluster": cluster, "guests": guests}, 0o644)
    warnings += copy_entries(entries, volumes)
    changed |= make_private(request["login"])
    return {"changed": changed, "elasticluster_summary": {"notices": notices, "warnings": warnings}}


def main(verb: str, cluster: str, *users: str) -> None:
    if verb == "recall":
        return report(changed=False, accounts=recall(cluster, users))
    accounts = list_accounts(cluster)
    if verb == "list":
        if accounts is None:
            sys.exit(
                f"common_guests: {HOME / DIRECTORY / ACCOUNTS} lists no guests of this cluster; "
                "every node must share /home"
            )
        return report(changed=False, guests=accounts)
    request = json.load(sys.stdin)
    if verb in ("admit", "revoke"):
        return report(**{"admit": admit, "revoke": revoke}[verb](cluster, request))
    # A resize leaves the guests as they are, because it may come from a computer with an older roster.
    if not (request["is_setup"] if accounts else request["is_enabled"]):
        return report(changed=False)
    (HOME / DIRECTORY).mkdir(mode=0o755, exist_ok=True)
    with os.fdopen(os.open(HOME / DIRECTORY / "lock", os.O_WRONLY | os.O_CREAT, 0o600), "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        return report(**assign(cluster, request))


if __name__ == "__main__":
    main(*sys.argv[1:])
