"""A changing roster in a random sequence, across replaced frontends, new clusters and restores.

A sequence creates `Classroom`, and adds `TURNS` to its own. The roster is parsed and assigned by the
product's code. The judge knows only who wrote each file, and which account the handout gives each student.
"""

import contextlib
import itertools
import json
import shutil
from dataclasses import dataclass

from tests.support.playbooks.accounts import Node

from elasticluster._node.backup.accounts import Owners, describe_accounts
from elasticluster.playbooks.roles.common.files import guests, owners
from elasticluster.setup.guests import convert_guests, format_people
from elasticluster.setup.roster import parse_roster

TURNS = ["teach_class"]
STATUSES = ["Dropped", "Withdrawn", "Waitlisted"]
STEPS = 12
LAYOUTS = [("Email",), ("Username", "Email"), ("Email", "ID"), ("Username", "Email", "ID")]
MAILBOXES = ["ada", "kim", "wei"]  # few, so that students and colleagues want the same account names


@dataclass(eq=False)
class Person:
    """A student or colleague. `details` are the cells of a student's row. A colleague has only a `name`."""

    details: dict
    name: str = ""


class Classroom:
    def __init__(self, sequence):
        self._sequence, self._random, self._numbers = sequence, sequence.random, itertools.count(10_000)
        self._node = None

    def teach_class(self):
        if not self._node:
            self._begin()
        edits = [self._join, self._leave, self._return, self._change_detail, self._replace_student]
        others = [self._add_colleague, self._replace_frontend, self._start_new_cluster]
        edits += [self._drop_course]
        others += [self._begin_workshop, self._add_seat]
        for _ in range(STEPS):
            # Some events share a setup, but a student changes at most one detail between two.
            for event in self._random.sample(edits + others, self._random.randint(1, 3)):
                self._sequence.note(f"# class: {event.__name__.strip('_')}")
                event()
            self._set_up()
            if self._sequence.chance(0.3):
                self._random.choice([self._back_up, self._restore])()
            if self._sequence.chance(0.2):
                self._random.choice([self._add_volume, self._mistake_student])()

    def _begin(self):
        world = self._sequence.world
        self._node = Node(world.directory / "class", world._patch)
        self._identifiers = self._random.choice(LAYOUTS)
        self._keeps_home = self._sequence.chance(0.7)
        self._cluster, self._is_set_up = "first", False
        self._students, self._former = [], []
        self._people = {}  # by the name of their account on this frontend
        self._authors = {}  # of each surviving file
        self._statuses = {}  # of the former students who are still in the roster
        self._class = self._random.choice(["", "spring"])
        self._seats = [Person({})]  # the numbered guests, who share the cluster with the students
        self._backup = None
        self._latest, self._classmates = set(), set()  # at the last setup, and since the class began
        self._sequence.note(f"# class: /home is on a volume: {self._keeps_home}")
        for _ in range(3):
            self._join()
        self._set_up()

    # Events

    def _invent(self, column):
        number = next(self._numbers)
        if column == "Name":  # no two names have a similar word
            letters = [chr(0x4E00 + number % 4000 * 2 + offset) for offset in range(2)]
            return " ".join(letter * 4 for letter in letters)
        address = f"{self._random.choice(MAILBOXES)}@{number}.example"
        return {"Username": f"s{number}x", "Email": address, "ID": str(number)}[column]

    def _join(self, **details):
        invented = {column: self._invent(column) for column in ("Name", *self._identifiers)}
        self._students.append(Person(invented | details))

    def _leave(self):
        if self._students[1:]:
            self._former.append(self._students.pop(self._random.randrange(len(self._students))))

    def _drop_course(self):
        if self._students[1:]:
            self._leave()
            self._statuses[self._former[-1]] = self._random.choice(STATUSES)

    def _add_seat(self):
        self._seats.append(Person({}))

    def _begin_workshop(self):
        """Other people take the numbered accounts on a new cluster."""
        self._start_new_cluster()
        self._class = self._random.choice(["", f"workshop-{next(self._numbers)}"])
        self._latest, self._classmates = set(), set()
        self._seats = [Person({}) for _ in self._seats]

    def _return(self):
        taken = {student.details[column] for student in self._students for column in self._identifiers}
        if candidates := [person for person in self._former if taken.isdisjoint(person.details.values())]:
            self._students.append(self._random.choice(candidates))
            self._former.remove(self._students[-1])
            self._statuses.pop(self._students[-1], None)

    def _change_detail(self):
        """Correct a student's name, or replace an identifier that is not their only one."""
        student = self._random.choice(self._students)
        column = self._random.choice(["Name", *(self._identifiers if self._identifiers[1:] else ())])
        if column == "Name":
            name = student.details["Name"]
            student.details["Name"] = name[:-1] if name.endswith("e") else f"{name}e"
        elif column == "ID":  # with another ID, someone who enters a class cannot be told from a namesake
            self._set_up()
            student.details[column] = self._invent(column)
            self._set_up()
        else:
            student.details[column] = self._invent(column)

    def _replace_student(self):
        """A student's place goes to a namesake, or to a stranger who gets one of their identifiers."""
        old = self._students.pop(self._random.randrange(len(self._students)))
        self._former.append(old)
        choices = [["Name"], *([column] for column in self._identifiers)]
        if {"Username", "ID"} <= {*self._identifiers}:
            choices.append(["Name", "Username"])
        self._join(**{column: old.details[column] for column in self._random.choice(choices)})

    def _add_colleague(self):
        name = f"{self._random.choice(MAILBOXES)}{self._random.choice(['', '2', '3'])}"
        if self._is_set_up and name not in self._node.users:
            self._node.add_user(name, self._node.choose_uid(self._random.choice(["adduser", "useradd"])))
            self._log_in(name, Person({}, name))

    def _replace_frontend(self):
        node = self._node
        node.reinstall()
        self._people, self._is_set_up = {}, False
        if not self._keeps_home:
            shutil.rmtree(node.home)
            node.home.mkdir()
            self._authors = {path: person for path, person in self._authors.items() if path.exists()}

    def _start_new_cluster(self):
        self._replace_frontend()
        self._cluster = f"{next(self._numbers)}-cluster"
        if not self._class:
            self._seats = [Person({}) for _ in self._seats]
            self._latest, self._classmates = set(), set()

    # Events that must give nobody another's files, and their judges

    def _add_volume(self):
        """The volume is from a class of strangers with the same UIDs. It may not say who they were."""
        self._sequence.note("# class: add a volume")
        node, volume = self._node, self._node.data.resolve().with_name(f"volume-{next(self._numbers)}")
        current = guests.list_accounts(self._cluster)["current"]
        files = [node.create(volume / name, uid) for name, uid in current.items()]
        if self._sequence.chance(0.7):
            stranger = {"active": True, "cluster": "strangers"}
            stored = {
                name: {**stranger, "uid": uid, "name": self._invent("Name")} for name, uid in current.items()
            }
            guests.copy_entries(stored, [volume])
        conflicts = guests.find_conflicts(self._cluster, {"login": "debian", "users": {}}, volume)
        assert len(conflicts) == len(files), "a volume's files change hands"

    def _mistake_student(self):
        """A row keeps only its user name and family name, and the teacher then withdraws the edit."""
        if "Username" not in self._identifiers:
            return
        self._sequence.note("# class: mistake a student")
        student, before = self._random.choice(self._students), guests.load(guests.PEOPLE)
        name = f"{self._invent('Name').split()[0]} {student.details['Name'].split()[1]}"
        row = dict.fromkeys(student.details, "") | {"Name": name, "Username": student.details["Username"]}
        request = self._build_request({student: row})
        with contextlib.suppress(SystemExit):
            guests.assign(self._cluster, request)
        assert guests.load(guests.PEOPLE) == before, "a doubtful row changes the assignments"

    # Backups, and their judge

    def _back_up(self):
        self._sequence.note("# class: back up")
        authors = {self._node.file_owners[path][0]: person for path, person in self._authors.items()}
        self._backup = json.loads(json.dumps(describe_accounts("debian"))), authors

    def _restore(self):
        """Check whom the files in the backup would belong to. Colleagues are known only by name."""
        if not self._backup:
            return
        self._sequence.note("# class: restore")
        manifest, authors = self._backup
        users = Owners(manifest, describe_accounts("debian")).users
        people = {self._node.users[name].pw_uid: person for name, person in self._people.items()}
        for uid, author in authors.items():
            owner = people.get(users.translate(uid))
            is_colleague = author.name and owner and owner.name == author.name
            assert owner in (author, None) or is_colleague, f"a restore gives files to another person: {uid}"
            if author in (*self._students, *self._seats):
                assert owner is author, f"a restore withholds someone's files: {uid}"

    # Setup, and its judge

    def _build_request(self, edits):
        node = self._node
        statuses = dict.fromkeys(self._students, "Enrolled") | self._statuses
        rows = [",".join([*edits.get(one, one.details).values(), status]) for one, status in statuses.items()]
        self._random.shuffle(rows)
        roster = "\n".join([",".join(["Name", *self._identifiers, "Status"]), *rows])
        self._sequence.note(roster)
        request = {"login": "root", "users": {}, "former_users": {}, "groups": {}, "class": self._class}
        request["guests"] = json.loads(format_people(parse_roster(roster).people))
        request["guests"] += convert_guests(len(self._seats))
        request["volumes"] = [str(node.data), *[str(node.home)] * self._keeps_home]
        return request

    def _set_up(self):
        """Do what the role does. Only the creation of the assigned accounts is simulated."""
        node = self._node
        self._notice_new_class()
        request = self._build_request({})
        (node.home / guests.DIRECTORY).mkdir(exist_ok=True)
        homes = {home.stat().st_ino: home for home in node.home.iterdir()}
        try:
            self._sequence.note(str(guests.assign(self._cluster, request)))
        except SystemExit as error:
            raise AssertionError(f"a valid roster is rejected: {error}") from None
        self._follow_moved_homes(homes)
        accounts = guests.list_accounts(self._cluster)
        for name, uid in (accounts["former"] | accounts["current"]).items():
            self._create_account(name, uid)
        owners.reserve(node.survey(), {"reserve": None, "has_custom_setup": False})
        self._is_set_up = True
        entries = guests.load(guests.PEOPLE)
        handout = {entries[name].get("email") or entries[name]["login"]: name for name in accounts["current"]}
        for number, seat in enumerate(self._seats, 1):
            self._log_in(handout.pop(f"guest{number:02}"), seat)
        assert handout.keys() == {one.details["Email"] for one in self._students}, "the handout is wrong"
        for student in self._students:
            self._log_in(handout[student.details["Email"]], student)

    def _notice_new_class(self):
        """If most people leave an unnamed class and most are new, other people take the numbered accounts."""
        people = {*self._students, *self._seats}
        changes = ((self._latest - people, self._latest), (people - self._classmates, people))
        if not self._class and all(len(part) > max(1, len(whole) / 2) for part, whole in changes):
            self._seats, self._classmates = [Person({}) for _ in self._seats], set()
        self._latest = {*self._students, *self._seats}
        self._classmates |= self._latest

    def _follow_moved_homes(self, paths):
        """The node and the judge know files by their paths. `paths` has the homes' earlier ones, by inode."""
        node = self._node
        moved = {paths.get(home.stat().st_ino): home for home in node.home.iterdir()}
        assert {*paths.values()} <= moved.keys(), "a home directory is gone"
        self._authors = {moved.get(path, path): person for path, person in self._authors.items()}
        node.file_owners = {
            moved.get(path, path): ids
            for path, ids in node.file_owners.items()
            if path in moved or node.home not in path.parents
        }

    def _create_account(self, name, uid):
        for user in [*self._node.users.values()]:
            if user.pw_gecos == owners.PLACEHOLDER and (user.pw_name == name or user.pw_uid == uid):
                self._node.delete_user(user.pw_name)
        if name not in self._node.users:
            self._node.add_user(name, uid)
        assert self._node.users[name].pw_uid == uid, f"a guest's name is taken: {name}"

    def _log_in(self, name, person):
        """Check that a person owns exactly the files that they wrote, and let them write more."""
        node, uid = self._node, self._node.users[name].pw_uid
        assert self._people.setdefault(name, person) is person, f"an account changes hands: {name}"
        home = node.home / name
        assert self._authors.get(home, person) is person, f"someone gets another's home directory: {name}"
        for path, author in self._authors.items():
            is_owner = node.file_owners[path][0] == uid
            assert is_owner or author is not person, f"someone loses their files: {name}, {path}"
            assert author is person or not is_owner, f"someone owns another's files: {name}, {path}"
        for path in (home, node.data / f"results/{uid}"):
            self._authors[node.create(path, uid)] = person
