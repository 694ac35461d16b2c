"""Let teachers and administrators manage the students' servers."""

from __future__ import annotations

from jupyterhub import orm  # type: ignore[import-not-found]
from jupyterhub.handlers import BaseHandler  # type: ignore[import-not-found]
from jupyterhub.user import User  # type: ignore[import-not-found]

from .people import load_people

STAFF = ("admins", "teachers")
_MANAGE = ("list:users", "read:users:activity", "servers")
ROLES = (
    {
        "name": "manage-students",
        "groups": [*STAFF],
        "scopes": ["admin-ui", *(f"{scope}!group=students" for scope in _MANAGE)],
    },
    # All servers share one origin, so a student's page can act as its visitor. Administrators have sudo.
    {"name": "visit-students", "groups": ["teachers"], "scopes": ["access:servers!group=students"]},
)


def update_groups(handler: BaseHandler, user: User) -> None:
    """Apply the groups that setup has written, if they could change what `user` may do."""
    groups = load_people().groups
    was_staff = any(group.name in STAFF for group in user.groups)
    if not (was_staff or any(user.name in groups[name] for name in STAFF)):
        return
    for name, members in groups.items():
        group = orm.Group.find(handler.db, name) or orm.Group(name=name)
        handler.db.add(group)
        if {member.name for member in group.users} != {*members}:
            group.users = [handler.user_from_username(member).orm_user for member in members]
            handler.db.commit()
