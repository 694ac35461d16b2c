"""Give the template of a new class an account for its teacher."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from itertools import count

from elasticluster.config.assignments import Assignment
from elasticluster.config.lists import ListType, Shape
from elasticluster.config.variables import GLOBAL
from elasticluster.model import Json
from elasticluster.setup.accounts import read_gids, read_guest_names, read_users

HUB = "jupyterhub"
TEACHERS = "jupyterhub_teachers"
_USERS = f"{GLOBAL}_var_common_users"
_NAME = "teacher"
_FIRST_UID = 2000


def plan_teacher(
    settings: Mapping[str, str], variables: Mapping[str, Json], logins: Collection[str]
) -> tuple[str, dict[str, str]]:
    """Return the name of a new account without sudo, and the settings that make it a teacher.

    Args:
        settings: the template's keys and values so far.
        variables: the role variables of the frontend, which runs the hub.
        logins: the login users, which have sudo.
    """
    accounts = read_users(variables) | read_gids(variables)
    taken = {*accounts, *read_guest_names(variables), *logins}
    names = (f"{_NAME}{number}" if number > 1 else _NAME for number in count(1))
    name = next(name for name in names if name not in taken)
    uid = next(uid for uid in count(_FIRST_UID) if uid not in accounts.values())
    keys = {_USERS, *(key for key in settings if key.endswith(_USERS.removeprefix(GLOBAL)))}
    users = {
        key: ListType(Shape.DICTIONARY).change(settings.get(key), Assignment(key, f"{name}: {uid}", "+="))
        for key in sorted(keys)  # a kind's own value replaces the global one
    }
    return name, {**users, f"frontend_var_{TEACHERS}": name}
