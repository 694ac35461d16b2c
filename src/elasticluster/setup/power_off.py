"""Collect the power-off rules that the roles declare."""

from __future__ import annotations

from functools import reduce
from operator import or_

from elasticluster.engine.interfaces.limits import PowerOffRules
from elasticluster.engine.limits.legacy_rules import UNDECLARED_RULES
from elasticluster.setup.settings import Settings


def collect_power_off_rules(settings: Settings, kind: str) -> PowerOffRules:
    """Return the rules of a node kind's systems and groups."""
    groups = settings.expand_groups(kind)
    rules: list[PowerOffRules | None] = []
    for system in settings.catalog.find_systems(groups):
        rules += [system.power_off, *(g.power_off for name, g in system.groups.items() if name in groups)]
    declared = reduce(or_, filter(None, rules), PowerOffRules())
    return declared if _is_fully_declared(settings) else declared | UNDECLARED_RULES  # keeps their order


def _is_fully_declared(settings: Settings) -> bool:
    """Return False if a scheduler may come from a playbook, a role without rules, or the image."""
    silent = [system for system in settings.systems if not system.declares_power_off]
    has_rules = len(silent) < len(settings.systems)
    return has_rules and all(system.is_bundled for system in silent) and not settings.own_playbooks
