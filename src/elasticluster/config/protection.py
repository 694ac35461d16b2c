"""Recognize the settings that protect data, money or access. Ignoring one of them is an error."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace

from elasticluster._util.spelling import closest_match
from elasticluster.config.expand import Sections
from elasticluster.config.problems import LOST_CODES, Problem, is_typo
from elasticluster.config.reader import DEFAULT, Document, Entry
from elasticluster.config.synonyms import get_synonyms
from elasticluster.config.tables import BACKUP_KEYS, LIMIT_KEYS, SECTION_BY_KEY

_CLOUD_KEYS = ("ssh_from",)
_USER_LIMITS = ("common_user_disk", "common_user_memory", "common_user_processes", "user_limits")
_NO_LIMIT = ("none", "{}")
_PROTECTIVE = frozenset(
    (
        *(key.name for key in (*LIMIT_KEYS, *BACKUP_KEYS)),
        *("hourly_cost", "start_failure"),
        *("volumes", "boot_disk_encrypted", "boot_disk_kms_key"),
        *_CLOUD_KEYS,
        *("open_ports_from", "security_group", "imdsv2", "allow_project_ssh_keys"),
        *_USER_LIMITS,
        *("common_firewall", "common_trusted_networks", "common_ssh_password_auth"),
    )
)


def find_lost_protection(warnings: Iterable[Problem], document: Document) -> Iterator[Problem]:
    """Yield an error for each warning about a protective setting that is not in force."""
    for warning in warnings:
        if warning.code not in LOST_CODES or not (
            meant := _find_protective_key(warning.meant or warning.key)
        ):
            continue
        section = document.sections.get(warning.section)
        entry = section.entries.get(warning.key) if section else None
        if warning.code == "duplicate":
            advice = "list all volumes in one key" if meant == "volumes" else "remove one of them"
            yield replace(warning, message=f"{warning.message}; {advice}")
            continue
        if entry and (not entry.text or (warning.section == DEFAULT and _is_referenced(entry.key, document))):
            continue
        if warning.code == "unused":
            if meant in _USER_LIMITS and _leaves_users_unlimited(warning, entry):
                yield warning
            continue
        message = warning.message.removeprefix("ignored: ")
        if not warning.key.endswith(meant) and meant not in message:
            message += f"; did you mean '{meant}'?"
        if meant in _CLOUD_KEYS:
            message += " (it belongs in [cloud/NAME], if the cloud provider has it)"
        yield replace(warning, message=message, ignored_because="")


def _leaves_users_unlimited(warning: Problem, entry: Entry | None) -> bool:
    limits_logins = warning.key == "global_var_common_user_processes"  # whatever the scheduler
    return not (warning.is_harmless or limits_logins or (entry and entry.text in _NO_LIMIT))


def find_skipped_protection(
    skipped: Iterable[tuple[Problem, Entry]], document: Document, sections: Sections, template: str
) -> Iterator[Problem]:
    """Yield an error for each protective setting of `template` that is only in a file that is not read.

    Args:
        skipped: each entry of such a file, with the warning about the file.
    """
    for warning, entry in skipped:
        section = document.sections.get(entry.section)
        if not entry.text or (section and section.text(entry.key) == entry.text):
            continue
        is_used = entry.section == DEFAULT or template in sections.list_users(entry.section)
        if is_used and _find_protective_key(entry.key):
            yield entry.problem(f"{warning.message}; to turn it off, add .disabled to its name")


def find_unread_protection(
    invalid: Iterable[Problem], document: Document, template: str
) -> Iterator[Problem]:
    """Yield an error for each protective key in a section that may be for `template`, but is not read.

    Args:
        invalid: the warnings about the names of such sections.
    """
    for warning in invalid:
        section, names = document.sections.get(warning.section), warning.section.split("/")
        if section and (template in names or len(names) == 1):
            entries = (entry for entry in section.entries.values() if entry.key in _PROTECTIVE and entry.text)
            yield from (entry.problem(f"this section is not read: {warning.message}") for entry in entries)


def _find_protective_key(name: str) -> str:
    """Return the protective key that `name` is, or was probably meant to be, or else an empty string."""
    from elasticluster.setup.variables import known_variables

    name = name.rpartition(".")[2].rpartition("_var_")[2]
    candidates = (name, name.partition("_")[2], *get_synonyms(name))  # the prefix may be a kind or a role
    if exact := next((key for key in candidates if key in _PROTECTIVE), ""):
        return exact
    if name in SECTION_BY_KEY or name in known_variables():
        return ""
    closest = closest_match(name, _PROTECTIVE)
    return closest if is_typo(name, closest) else ""


def _is_referenced(key: str, document: Document) -> bool:
    entries = (entry for section in document.sections.values() for entry in section.entries.values())
    return any(f"%({key})s" in entry.text for entry in entries)
