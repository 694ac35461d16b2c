"""Let teachers manage the students' servers."""

from __future__ import annotations

from jupyterhub import orm  # type: ignore[import-not-found]
from jupyterhub.handlers import BaseHandler  # type: ignore[import-not-found]
from jupyterhub.user import User  # type: ignore[import-not-found]

from .people import load_people

GROUPS = ("teachers", "visitors", "students")
_MANAGE = ("list:users", "read:users:activity", "servers")
ROLES = (
    {
        "name": "manage-students",
        "groups": ["teachers"],
        "scopes": ["admin-ui", *(f"{scope}!group=students" for scope in _MANAGE)],
    },
    # All servers share one origin, so a student's page can act as its visitor.
    {"name": "visit-students", "groups": ["visitors"], "scopes": ["access:servers!group=students"]},
)


def update_groups(handler: BaseHandler, user: User) -> None:
    """Apply the groups that setup has written, if they could change what `user` may do."""
    groups = load_people().groups
    was_teacher = any(group.name == "teachers" for group in user.groups)
    if not (was_teacher or user.name in groups["teachers"]):
        return
    for name in GROUPS:
        members = groups[name]
        group = orm.Group.find(handler.db, name) or orm.Group(name=name)
        handler.db.add(group)
        if {member.name for member in group.users} != {*members}:
            group.users = [handler.user_from_username(member).orm_user for member in members]
            handler.db.commit()
