"""A node's accounts and the owners of its files, simulated so that tests need no root."""

import grp
import itertools
import pwd
from types import SimpleNamespace

from elasticluster._node.backup import accounts
from elasticluster.playbooks.roles.common.files import added_volumes, guests, owners
from elasticluster.playbooks.software.roles.jupyterhub.files import passwords


class Node:
    """The files are real, but `file_owners` has their UIDs and GIDs. All others belong to root."""

    def __init__(self, directory, patch):
        self.home, self.data, self.shadow = directory / "home", directory / "data", directory / "shadow"
        self.file_owners = {}
        self.home.mkdir(parents=True)
        self.data.mkdir()
        self.reinstall()
        users = SimpleNamespace(
            getpwall=lambda: [*self.users.values()],
            getpwnam=lambda name: self.users[name],
            getpwuid=lambda uid: {user.pw_uid: user for user in self.users.values()}[uid],
        )
        groups = SimpleNamespace(
            getgrall=lambda: [*self.groups.values()],
            getgrnam=lambda name: self.groups[name],
            getgrgid=lambda gid: {group.gr_gid: group for group in self.groups.values()}[gid],
        )
        files = {"HOME": self.home, "SHADOW": self.shadow, "HOST_CLAIM": directory / "claim"}
        system = {"pwd": users, "grp": groups, "examine": self._examine, "output": self._run}
        for name, value in (files | system).items():
            patch.setattr(owners, name, value)
        patch.setattr(guests, "HOME", self.home)
        patch.setattr(added_volumes, "list_ids", self._list_ids)
        patch.setattr(passwords, "pwd", users)
        for name, value in {"HOME": self.home, "pwd": users, "grp": groups}.items():
            patch.setattr(accounts, name, value)

    def reinstall(self):
        self.users, self.groups = {}, {}
        self.shadow.write_text("")
        self.add_user("debian", 1000)

    def add_user(self, name, uid, comment="", *, has_group=True):
        assert name not in self.users, f"the user {name} exists"
        assert uid not in (user.pw_uid for user in self.users.values()), f"UID {uid} is taken"
        self.users[name] = pwd.struct_passwd((name, "x", uid, uid, comment, str(self.home / name), ""))
        if has_group:
            self.add_group(name, uid)

    def add_group(self, name, gid, members=()):
        self.groups[name] = grp.struct_group((name, "x", gid, [*members]))

    def delete_user(self, name):
        del self.users[name]
        self.groups.pop(name, None)

    def choose_uid(self, program):
        """``adduser`` takes the lowest free ID, and ``useradd`` the one after the highest."""
        used = {user.pw_uid for user in self.users.values()}
        if program == "useradd":
            return max(used) + 1
        used.update(group.gr_gid for group in self.groups.values())
        return next(uid for uid in itertools.count(1000) if uid not in used)

    def create(self, path, uid, gid=None):
        """Create a directory with an owner."""
        path.mkdir(parents=True, exist_ok=True)
        self.file_owners[path] = (uid, uid if gid is None else gid)
        return path

    def survey(self):
        return owners.Survey(self.home, [str(self.data)])

    def _examine(self, path):
        return owners.File(path, *self.file_owners.get(path, (0, 0)), path.is_dir() and not path.is_symlink())

    def _list_ids(self, top):
        found = [ids for path, ids in self.file_owners.items() if top in path.resolve().parents]
        return {uid for uid, _ in found}, {gid for _, gid in found}

    def _run(self, program, *arguments, **_options):
        options = dict(argument.partition("=")[::2] for argument in arguments)
        if program == "groupadd":
            self.add_group(arguments[-1], int(options["--gid"]))
        else:
            uid, has_group = int(options["--uid"]), "--user-group" in options
            self.add_user(arguments[-1], uid, options["--comment"], has_group=has_group)
