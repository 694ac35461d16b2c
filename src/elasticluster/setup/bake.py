"""Describe and install the software in baked and cached images."""

from __future__ import annotations

import hashlib
import json
import os
import re
from collections.abc import Mapping
from dataclasses import replace
from itertools import takewhile
from pathlib import Path

from elasticluster.engine.events import Listener
from elasticluster.engine.ports import SetupJob
from elasticluster.model import Json, SetupResult
from elasticluster.naming import is_builder, name_builder
from elasticluster.setup.image_inputs import ImageInputs, list_source_files, load_image_inputs
from elasticluster.setup.inventory import get_nodes_to_notify
from elasticluster.setup.legacy_variables import OLD
from elasticluster.setup.progress import ProgressEstimator
from elasticluster.setup.runner import PlaybookRun, play, set_up
from elasticluster.setup.settings import BAKE, PLAYBOOKS, Settings
from elasticluster.setup.systems import ROLES, System
from elasticluster.setup.variables import convert_variables, known_variables

_COMMON_PACKAGES = "common_packages"
_HARDWARE = "elasticluster_hardware"
_PLAIN_RE = re.compile(r"(?!__)[\w./-]*")  # Ansible gives keys such as __ansible_vault a meaning
_MAX_HASHED_BYTES = 2**24  # larger files, such as release archives, are identified by their size and time


def image_digest(settings: Settings, kind: str) -> str:
    """Hash the groups, variables and files that determine what a node kind installs, except package lists.

    Return an empty string if nothing can be preinstalled.
    """
    if settings.playbook or kind not in settings.groups:
        return ""
    roles, values = _load_roles(settings, kind), _collect_variables(settings, kind)
    files = [BAKE, *(path for role in roles for path in role.list_files())]
    names = {name for role in roles for name in role.variables}
    if not all(role.declared for role in roles):  # such a role may use any variable, task or module
        files += list_source_files(
            PLAYBOOKS, "systems.yml", "library/**/*", "tasks/**/*", "roles/common/**/*"
        )
        known = known_variables(settings.role_folders)
        names |= {name for name, spec in known.items() if not spec.get("no_log")}
    variables = {name: value for name, value in values.items() if name in names}
    files += [path for value in variables.values() for path in _find_local_files(value)]
    inputs = [sorted(settings.expand_groups(kind)), variables, [*map(_identify_file, files)]]
    return hashlib.sha256(json.dumps(inputs, sort_keys=True).encode()).hexdigest()


def list_packages(settings: Settings, kind: str) -> frozenset[str]:
    """Return a ``VARIABLE ENTRY`` string for each entry in a node kind's package lists."""
    values = _collect_variables(settings, kind)
    return frozenset(
        " ".join([name, str(entry), *map(_identify_file, _find_local_files(entry))])
        for role in _load_roles(settings, kind)
        for name in role.package_lists
        for entry in _as_list(values.get(name) or role.default_packages.get(name, []))
    )


def restrict_to_cacheable(settings: Settings) -> Settings | None:
    """Return settings that install only the software that may be cached, or None if there is none.

    A `before` playbook and extra arguments can change what the roles install, so they rule out caching.
    """
    if settings.playbook or settings.before or settings.extra_args or settings.command:
        return None
    groups = {kind: names for kind in settings.groups if (names := _list_cacheable_groups(settings, kind))}
    kind_vars = {  # these packages may generate secrets, which no role would remove
        kind: {name: value for name, value in variables.items() if OLD.get(name, name) != _COMMON_PACKAGES}
        for kind, variables in settings.kind_vars.items()
    }
    return replace(settings, groups=groups, kind_vars=kind_vars, after="", storage_path="")


def install_packages(settings: Settings, job: SetupJob, emit: Listener) -> SetupResult:
    """Install packages on the usable nodes, then remove node-specific state before imaging."""
    progress = ProgressEstimator([system.name for system in settings.systems], emit)
    if any(is_builder(node.name) for node in job.cluster.nodes):  # the saved inventory is its cluster's
        measuring = {**settings.ansible, "elasticluster_shared_facts": _HARDWARE}  # read by the callback
        settings = replace(settings, storage_path="", ansible=measuring)
    events, error = play(settings, job, PlaybookRun(playbooks=(str(BAKE),), whole=True), progress.listen)
    reports = ((name, facts.get(_HARDWARE)) for name, facts in events.facts.items())
    hardware = {name: report for name, report in reports if isinstance(report, dict) and _is_plain(report)}
    return SetupResult(failures=events.failures, error=error, hardware=hardware)


def announce_hardware(settings: Settings, job: SetupJob, emit: Listener) -> SetupResult:
    """Update the nodes that track membership, as after a resize in which a builder has left."""
    job = replace(job, leaving=(name_builder(1),))
    limit = tuple(get_nodes_to_notify(job, settings))
    playbook_run = PlaybookRun(playbooks=settings.playbooks, limit=limit)
    return set_up(settings, job, playbook_run, emit) if limit else SetupResult()


def _is_plain(value: Json) -> bool:
    """Return whether a node's reply has only numbers, names and paths, which Ansible would not evaluate."""
    if isinstance(value, dict):
        return _is_plain([*value, *value.values()])
    if isinstance(value, list):
        return all(map(_is_plain, value))
    return isinstance(value, int) or (isinstance(value, str) and bool(_PLAIN_RE.fullmatch(value)))


def _list_cacheable_groups(settings: Settings, kind: str) -> tuple[str, ...]:
    """Return the groups of the systems that precede the first uncacheable one, which later ones may need."""
    groups, values = settings.expand_groups(kind), _collect_variables(settings, kind)
    if any(_find_local_files(values.get(name)) for name in load_image_inputs(ROLES / "common").variables):
        return ()
    in_order = settings.catalog.find_systems(groups)
    systems = [*takewhile(lambda system: _is_cacheable(system, values), in_order)]
    if not any("install" in system.verbs for system in systems):
        return ()
    return tuple(group for group in groups if any(group in system.groups for system in systems))


def _is_cacheable(system: System, values: Mapping[str, Json]) -> bool:
    """Return whether a system can be installed without custom packages, user files or private URLs."""
    if "install" not in system.verbs:
        return system.is_bundled  # a custom role's main tasks may prepare the node for later systems
    role = load_image_inputs(system.folder)
    replaces_packages = system.packages_variable in role.variables and values.get(system.packages_variable)
    has_locations = any("/" in str(values.get(name)) for name in (*role.variables, *role.package_lists))
    return role.cache and not (replaces_packages or has_locations)


def _load_roles(settings: Settings, kind: str) -> list[ImageInputs]:
    systems = settings.catalog.find_systems(settings.expand_groups(kind))
    return [*map(load_image_inputs, (ROLES / "common", *(system.folder for system in systems)))]


def _collect_variables(settings: Settings, kind: str) -> dict[str, Json]:
    """Return a node kind's variables by canonical name, except for those that are set to their default."""
    known = known_variables(settings.role_folders)
    values = convert_variables(
        settings.kind_vars.get(kind, {}), folders=settings.role_folders, without=settings.unused_software
    )
    return {name: value for name, value in values.items() if value != known.get(name, {}).get("default")}


def _as_list(value: Json) -> list[Json]:
    return [*value] if isinstance(value, list | tuple) else [value]


def _find_local_files(value: Json) -> list[Path]:
    # Unlike pathlib, os.path does not raise on unknown users, long names or inaccessible directories.
    paths = [os.path.expanduser(item) for item in _as_list(value) if isinstance(item, str)]  # noqa: PTH111
    return [Path(path) for path in paths if path.startswith("/") and os.path.isfile(path)]  # noqa: PTH113


def _identify_file(path: Path) -> str:
    status = path.stat()
    if status.st_size > _MAX_HASHED_BYTES or not os.access(path, os.R_OK):
        return f"{status.st_size} {status.st_mtime_ns}"
    return hashlib.sha256(path.read_bytes()).hexdigest()
