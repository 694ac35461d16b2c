"""Systems that a cluster can have: roles that describe themselves in ``meta/service.yml``.

``docs/playbooks.md`` describes the format.
"""

from __future__ import annotations

import importlib.util
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from functools import cache, cached_property
from pathlib import Path
from types import ModuleType
from typing import Any

from elasticluster.engine.systems import BATCH
from elasticluster.exceptions import ConfigurationError
from elasticluster.model import Json
from elasticluster.setup.archives import archive_problem, checksum_problem, mismatch, missing_checksum

ROLES = Path(__file__).resolve().parent.parent / "playbooks" / "roles"
"""Where the roles are that come with this package."""

CLASSES = ("storage", BATCH, "data", "monitoring")
"""Classes of systems, in the order in which they are set up."""

_DESCRIPTION = Path("meta", "service.yml")
_COUNT_RE = re.compile(r"([0-9]+)(\+?)")
_PORTS_RE = re.compile(r"([0-9]+)(?:-([0-9]+))?(?:/(tcp|udp))?")
_MAX_PORT = 65535


@dataclass(frozen=True, slots=True, kw_only=True)
class Group:
    """A group of nodes that do the same for a system.

    Attributes:
        least: how many nodes it needs.
        most: how many it may have; None: any number.
        runs_jobs: whether its nodes run the users' jobs.
        informed: whether its nodes have to learn of nodes that join or leave.
        holds_data: whether data of users is lost with a node that is destroyed before it has left.
        own_kernel: whether its nodes need a kernel of their own, which containers do not have.
        settled: whether it keeps the nodes that it was set up with: none can be added later.
        formerly: older names, which may still be used.
    """

    least: int = 0
    most: int | None = None
    runs_jobs: bool = False
    informed: bool = False
    holds_data: bool = False
    own_kernel: bool = False
    settled: bool = False
    formerly: tuple[str, ...] = ()


@dataclass(frozen=True, kw_only=True)
class System:
    """A batch system, a file system or another service that a role sets up.

    Attributes:
        name: of the role.
        folder: of the role.
        kind: one of :data:`CLASSES`.
        groups: by name.
        answers: group whose first node answers for the system: who is at work, how it is.
        secrets: names of the secrets that the role needs, made once for each cluster.
        group_sets: names that stand for several groups.
        notes: what users are told of names of groups, by name.
        memory_mb: how much memory each of its nodes needs at least; 0 if little is enough.
        checked_release: the only release whose checksum the role has, where its makers publish none.
        pages: its web pages by name: ``port``, ``path``, ``group``, whose nodes have them; ``loopback`` if
            only the node itself reaches them; ``token``, the name of the secret that they ask for.
        releases: the oldest release of each distribution that has packages, or the oldest and the newest
            (``12-13``), by the ``ID`` in os-release(5); empty if any has.
        instead: groups of another system that does much the same, for images without packages.
        unauthenticated_ports: ports that only the cluster may reach, as ``8088/tcp`` or ``8030-8033/tcp``.
    """

    name: str
    folder: Path
    kind: str
    groups: Mapping[str, Group]
    answers: str
    secrets: tuple[str, ...] = ()
    group_sets: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    notes: Mapping[str, str] = field(default_factory=dict)
    memory_mb: int = 0
    checked_release: str = ""
    pages: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    releases: Mapping[str, str] = field(default_factory=dict)
    instead: tuple[str, ...] = ()
    unauthenticated_ports: tuple[str, ...] = ()

    @cached_property
    def verbs(self) -> tuple[str, ...]:
        return tuple(sorted(path.stem for path in self.folder.glob("tasks/*.yml")))

    @property
    def packages_variable(self) -> str:
        """The variable by which users name packages in place of the role's own."""
        return f"{self.name}_packages"

    def variable_problem(self, name: str, value: Json) -> str:
        """Return what is wrong with the value of one of the role's variables; empty if nothing."""
        if name == self.packages_variable and isinstance(value, list):
            problem = next(filter(None, map(package_problem, map(str, value))), "")
            return problem or self._check("variable_problem", name, value)
        if name == f"{self.name}_archive":
            return archive_problem(str(value))
        if name == f"{self.name}_checksum":
            return checksum_problem(str(value))
        return self._check("variable_problem", name, value)

    def kind_problem(self, kind: str) -> str:
        """Return why nodes that run its jobs cannot be of a kind of that name; empty if they can."""
        return self._check("kind_problem", kind)

    def cluster_problem(self, sizes: Mapping[str, int], variables: Mapping[str, Json]) -> str:
        """Return what is wrong with groups and variables taken together; empty if nothing.

        Args:
            sizes: number of nodes in each group; empty while that is not known.
            variables: what is set for its nodes.
        """
        return (
            mismatch(self.name, variables)
            or missing_checksum(self.name, variables, self.checked_release)
            or self._check("cluster_problem", dict(sizes), dict(variables))
        )

    def _check(self, name: str, *args: Json) -> str:
        check = getattr(self._checks, name, None)
        return str(check(*args)) if check else ""

    @cached_property
    def _checks(self) -> ModuleType | None:
        """The role's ``meta/checks.py``: what its argument specs cannot express."""
        path = self.folder / "meta" / "checks.py"
        if not path.is_file():
            return None
        spec = importlib.util.spec_from_file_location(f"elasticluster_checks_{self.name}", path)
        if spec is None or spec.loader is None:
            return None
        module = importlib.util.module_from_spec(spec)
        try:
            spec.loader.exec_module(module)
        except Exception as exc:  # a user's own code may raise anything
            raise ConfigurationError(f"{path} cannot be run: {type(exc).__name__}: {exc}") from exc
        return module

    @property
    def status_program(self) -> Path | None:
        """The program that tells how the system is; None if there is none."""
        path = self.folder / "files" / "status.py"
        return path if path.is_file() else None

    @property
    def informed(self) -> tuple[str, ...]:
        """Groups whose nodes all have to learn of nodes that join or leave."""
        return tuple(name for name, group in self.groups.items() if group.informed)

    @property
    def holds_data(self) -> tuple[str, ...]:
        return tuple(name for name, group in self.groups.items() if group.holds_data)

    @property
    def runs_jobs(self) -> tuple[str, ...]:
        return tuple(name for name, group in self.groups.items() if group.runs_jobs)


class Catalog:
    """All systems that a cluster can have.

    Args:
        folders: folders with roles; a role without a description of a system is left out.
    """

    def __init__(self, folders: Iterable[Path]) -> None:
        paths = [path for folder in folders for path in sorted(folder.glob(f"*/{_DESCRIPTION}"))]
        found = [_read(path) for path in paths]
        self.systems = tuple(sorted(found, key=lambda one: (CLASSES.index(one.kind), one.name)))
        self.groups: dict[str, System] = {}
        self._present: dict[str, tuple[str, ...]] = {}
        names: dict[str, System] = {}
        for system in found:
            self._claim(names, system.name, system)
            for name, group in system.groups.items():
                self._claim(self.groups, name, system)
                self._present |= dict.fromkeys(group.formerly, (name,))
            self._present |= system.group_sets
        for system in found:
            self._check_names(system)

    def _check_names(self, system: System) -> None:
        """Refuse groups that no role has, where a description names those of any role."""
        named = [(f"group_sets.{name}", part) for name, parts in system.group_sets.items() for part in parts]
        named += [(f"pages.{name}.group", page["group"]) for name, page in system.pages.items()]
        for key, group in named:
            if group not in self.groups:
                raise ConfigurationError(
                    f"{system.folder / _DESCRIPTION}: {key}: no role has a group '{group}'."
                )

    @staticmethod
    def _claim(names: dict[str, System], name: str, system: System) -> None:
        other = names.setdefault(name, system)
        if other is not system:
            raise ConfigurationError(
                f"'{name}' means two things: in {other.folder} and in {system.folder}.",
                hint="Choose another name in your own role.",
            )

    @property
    def older(self) -> Mapping[str, tuple[str, ...]]:
        """Older names of groups, and names that stand for several: what each means now."""
        return self._present

    @property
    def notes(self) -> Mapping[str, str]:
        return {group: text for system in self.systems for group, text in system.notes.items()}

    def present_names(self, groups: Iterable[str]) -> tuple[str, ...]:
        return tuple(dict.fromkeys(name for group in groups for name in self._present.get(group, (group,))))

    def present_name(self, group: str) -> str:
        """Return the present name of a group; one that stands for several keeps its own."""
        names = self._present.get(group, (group,))
        return names[0] if len(names) == 1 else group

    def systems_of(self, groups: Iterable[str]) -> tuple[System, ...]:
        names = set(self.present_names(groups))
        return tuple(system for system in self.systems if names & system.groups.keys())


def package_problem(package: str) -> str:
    """Return why a package cannot be had that a user has named; empty if it can, or that is unknown yet."""
    if "://" in package or not ("/" in package or package.endswith((".deb", ".rpm"))):
        return ""
    path = Path(package).expanduser()
    if not path.is_absolute():
        return f"expected the name of a package, a URL, or the absolute path of a file, not '{package}'"
    return "" if path.is_file() else f"there is no file '{package}'"


@cache
def catalog(folders: tuple[str, ...] = ()) -> Catalog:
    return Catalog([ROLES, *map(Path, folders)])


def _read(path: Path) -> System:
    import yaml
    from voluptuous import Invalid

    try:
        said = yaml.safe_load(path.read_text(encoding="utf-8-sig"))
        return _system(path.parents[1], _schema()(said))
    except (OSError, ValueError, yaml.YAMLError) as exc:
        raise ConfigurationError(f"{path} cannot be read: {exc}") from exc
    except Invalid as exc:
        where = ".".join(map(str, exc.path))
        raise ConfigurationError(f"{path}: {f'{where}: ' if where else ''}{exc.error_message}.") from exc


def _schema() -> Any:
    from voluptuous import All, Any, In, Length, Optional, Required, Schema

    names = All([str], Length(min=1))
    group = {
        Optional("nodes", default="0+"): _count,
        Optional("runs_jobs", default=False): bool,
        Optional("informed", default=False): bool,
        Optional("holds_data", default=False): bool,
        Optional("own_kernel", default=False): bool,
        Optional("settled", default=False): bool,
        Optional("formerly", default=[]): [str],
    }
    return Schema(
        {
            Required("class"): In(CLASSES, msg=f"expected one of {', '.join(CLASSES)}"),
            Required("groups"): All({str: Any(group, All(None, lambda _: Schema(group)({})))}, Length(min=1)),
            Required("answers"): str,
            Optional("secrets", default=[]): [str],
            Optional("group_sets", default={}): {str: names},
            Optional("notes", default={}): {str: str},
            Optional("memory_mb", default=0): int,
            Optional("checked_release", default=""): str,
            Optional("pages", default={}): {
                str: {
                    Required("port"): int,
                    Required("group"): str,
                    Optional("path", default="/"): str,
                    Optional("loopback", default=False): bool,
                    Optional("token", default=""): str,
                }
            },
            Optional("releases", default={}): {str: _release},
            Optional("instead", default=[]): [str],
            Optional("unauthenticated_ports", default=[]): [_parse_ports],
        }
    )


def _count(text: object) -> tuple[int, int | None]:
    """Return how many nodes a group needs and may have: ``1`` is exactly one, ``1+`` is one or more."""
    from voluptuous import Invalid

    match = _COUNT_RE.fullmatch(str(text))
    if not match:
        raise Invalid(f"expected a number as 1, or a least number as 1+, not '{text}'")
    return int(match[1]), None if match[2] else int(match[1])


def _parse_ports(text: object) -> str:
    """Return a port or port range with its protocol, which defaults to TCP."""
    from voluptuous import Invalid

    match = _PORTS_RE.fullmatch(str(text))
    if match:
        first, last = int(match[1]), int(match[2] or match[1])
        if 0 < first <= last <= _MAX_PORT:
            return f"{first if first == last else f'{first}-{last}'}/{match[3] or 'tcp'}"
    raise Invalid(f"expected a port or range such as 8088, 8030-8033 or 8649/udp, not '{text}'")


def _release(text: object) -> str:
    """Return a release as os-release(5) writes it; YAML reads 24.10 as a number, which loses its end."""
    from voluptuous import Invalid

    if isinstance(text, str | int) and re.fullmatch(r"[\d.]*\d(-[\d.]*\d)?", str(text)):
        return str(text)
    raise Invalid(f"expected a release as 12 or '22.04', in quotes if it has a dot, or 12-13, not {text}")


def _system(folder: Path, said: Mapping[str, Any]) -> System:
    from voluptuous import Invalid

    if said["answers"] not in said["groups"]:
        raise Invalid(f"expected one of its groups, not '{said['answers']}'", path=["answers"])
    groups = {
        name: Group(
            least=one["nodes"][0],
            most=one["nodes"][1],
            runs_jobs=one["runs_jobs"],
            informed=one["informed"],
            holds_data=one["holds_data"],
            own_kernel=one["own_kernel"],
            settled=one["settled"],
            formerly=tuple(one["formerly"]),
        )
        for name, one in said["groups"].items()
    }
    return System(
        name=folder.name,
        folder=folder,
        kind=said["class"],
        groups=groups,
        answers=said["answers"],
        secrets=tuple(said["secrets"]),
        group_sets={name: tuple(parts) for name, parts in said["group_sets"].items()},
        notes=said["notes"],
        memory_mb=said["memory_mb"],
        checked_release=said["checked_release"],
        pages=said["pages"],
        releases=said["releases"],
        instead=tuple(said["instead"]),
        unauthenticated_ports=tuple(said["unauthenticated_ports"]),
    )
