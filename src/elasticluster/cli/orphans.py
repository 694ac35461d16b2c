"""``elasticluster gc`` and ``elasticluster adopt``: clusters on a cloud that are not stored here."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Sequence
from typing import TYPE_CHECKING, Any

from elasticluster.cli import render
from elasticluster.cli.command import Command, add_cloud_option, say
from elasticluster.cli.data import print_json
from elasticluster.cli.gc_images import collect_images
from elasticluster.cli.start import frontend_name
from elasticluster.exceptions import CloudProviderError, ElastiClusterError, TemplateNotFound
from elasticluster.naming import printable

if TYPE_CHECKING:
    from elasticluster.orphans import Found, Survey

_UNITS = ((86400, "day"), (3600, "hour"), (60, "minute"), (1, "second"))


class Gc(Command):
    name = "gc"
    help = "Remove instances and other resources of clusters that are not stored here."
    description = (
        "Ask clouds for everything that carries this program's labels and belongs to no stored cluster, list "
        "it, and remove it. What was started by somebody else, or with another storage folder, is listed and "
        "left alone. Baked images are listed only with `--images`, and persistent volumes by `volumes`."
    )
    example = "elasticluster gc --dry-run"

    def add_arguments(self, parser: Any) -> None:
        add_cloud_option(parser)
        parser.add_argument("--owner", help="Remove what belongs to this owner, instead of what is ours.")
        parser.add_argument(
            "--images", action="store_true", help="Collect baked images and snapshots instead of clusters."
        )
        parser.add_argument("-y", "--yes", action="store_true", help="Do not ask.")
        parser.add_argument("--dry-run", action="store_true", help="Only list.")
        parser.add_argument("--json", action="store_true", help="Print JSON.")

    def execute(self) -> int:
        from elasticluster import orphans

        if self.params.images:
            return collect_images(self)
        survey = orphans.survey(self.creator, self.params.cloud)
        selected = [found for found in survey.found if self._is_selected(found)]
        self._list(survey, selected)
        if not self.params.dry_run and selected:
            say("Destroying a cluster ends its running jobs and deletes all its data outside volumes.")
            self.confirm(self._question(selected))
        left = {}
        if not self.params.dry_run:
            left = {found.orphan.tags.uuid: self._remove(found) for found in selected}
        if self.params.json:
            print_json([_data(found, left.get(found.orphan.tags.uuid)) for found in survey.found])
        return CloudProviderError.exit_code if survey.silent or any(left.values()) else 0

    def _is_selected(self, found: Found) -> bool:
        """Whether something is to be removed; tags that this program has not written are never trusted."""
        if found.orphan.forged:
            return False
        return _owner(found) == self.params.owner if self.params.owner is not None else found.ours

    def _list(self, survey: Survey, selected: Collection[Found]) -> None:
        """Print what was found; with ``--json`` only to show what the question is about."""
        text = "\n".join(
            line for found in survey.found for line in [*self._lines(found, selected=found in selected), ""]
        )
        if not self.params.json:
            where = " on the clouds that answered" if survey.silent else ""
            print(text or f"Nothing was found{where} that no stored cluster owns.", flush=True)
            if text and not selected and self.params.owner is not None:
                say(f"Nothing of it belongs to '{self.params.owner}'.")
        elif selected and not self.params.dry_run:
            say(text)
        for cloud, error in survey.silent.items():
            say(f"WARNING: Cloud '{cloud}' could not be asked: {error}")

    def _question(self, selected: Sequence[Found]) -> str:
        names = ", ".join(printable(found.orphan.tags.name) for found in selected)
        owner = f", which belongs to {self.params.owner}" if self.params.owner else ""
        return f"Do you want to destroy what there is of {names}{owner}, with all data?"

    def _remove(self, found: Found) -> str:
        """Remove something and say so; return why something of it may be left, if so."""
        from elasticluster import orphans

        tags = found.orphan.tags
        what = f"cluster `{printable(tags.name)}` ({tags.uuid})"
        try:
            failures = orphans.remove(self.creator, found)
            left = "; ".join(f"{part}: {reason}" for part, reason in failures.items())
        except ElastiClusterError as error:
            left = str(error)
        if left:
            say(f"WARNING: What there is of {what} could not be removed completely: {left}")
        elif not self.params.json:
            print(f"What there was of {what} was removed.", flush=True)
        return left

    def _lines(self, found: Found, *, selected: bool) -> list[str]:
        tags = found.orphan.tags
        name = printable(tags.name)
        resources = Counter(resource.type for resource in found.orphan.resources)
        counts = [("instance", len(found.orphan.instances)), *sorted(resources.items())]
        lines = [
            name,
            "-" * len(name),
            f"  UUID:           {printable(tags.uuid)}",
            f"  cloud:          {found.cloud}",
            f"  owner:          {_owner(found)}{' (this storage)' if found.ours else ''}",
            f"  age:            {_age(found.age)}",
            f"  what:           {', '.join(_count(number, type_) for type_, number in counts if number)}",
        ]
        if found.orphan.forged:
            lines.append("  left alone:     this program has not written these labels")
        elif not selected:
            whose = [] if found.ours else ["--owner", _owner(found)]
            use = "" if found.ours else "may be in use from another storage folder; "
            lines.append(f"  left alone:     {use}to destroy it and its data: {self.line('gc', *whose)}")
        return lines

    def how_to_go_on(self) -> str:
        return "What is left is found by the same command."


class Adopt(Command):
    name = "adopt"
    help = "Store a cluster again whose record is lost."
    description = (
        "Find a cluster on the clouds of the configuration by its labels, and store it again. Nothing of it "
        "is changed."
    )
    example = "elasticluster adopt slurm"

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("cluster", metavar="NAME|UUID", help="Name or UUID of the cluster; see `gc`.")
        parser.add_argument(
            "-t", "--template", metavar="NAME", help="Template that it is of (default: as its labels say)."
        )
        parser.add_argument("-n", "--name", help="What to call it from now on (default: as its labels say).")
        parser.add_argument("-y", "--yes", action="store_true", help="Do not ask.")

    def execute(self) -> int:
        from elasticluster import orphans

        found = orphans.matching(orphans.survey(self.creator), self.params.cluster)
        tags = found.orphan.tags
        if not found.ours:
            self.confirm(
                f"Cluster `{printable(tags.name)}` ({tags.uuid}) belongs to "
                f"{printable(tags.owner) or 'nobody known'}. Do you want to take it over?"
            )
        try:
            cluster = orphans.adopt(self.creator, found, self.params.template or "", self.params.name or "")
        except TemplateNotFound as error:
            error.add_note("Name the template that the cluster is of with `--template`.")
            raise
        print(render.summary(cluster.record, frontend_name(cluster)))
        print(render.node_list(cluster.record))
        known = f"Cluster `{cluster.name}` is known here again."
        if problem := orphans.key_problem(cluster):
            say(f"WARNING: {problem}")
            print(f"{known} It can be listed and stopped; its nodes accept no other key.")
        else:
            print(f"{known}\n{self.carry_on(cluster.name)}")
        return 0

    def how_to_go_on(self) -> str:
        return f"Nothing was changed on any cloud. To carry on: {self.line('adopt', self.params.cluster)}"


def _owner(found: Found) -> str:
    """Return whose something is, as it is shown and as ``--owner`` takes it."""
    return printable(found.orphan.tags.owner) or "unknown"


def _count(number: int, unit: str) -> str:
    return f"{number} {unit}{'' if number == 1 else 's'}"


def _age(seconds: float | None) -> str:
    if seconds is None:
        return "not known"
    size, unit = next((unit for unit in _UNITS if seconds >= unit[0]), _UNITS[-1])
    return _count(int(seconds // size), unit)


def _data(found: Found, left: str | None) -> dict[str, Any]:
    """Return something found as JSON-able data; `left` is None where nobody tried to remove it."""
    orphan = found.orphan
    return {
        "name": orphan.tags.name,
        "uuid": orphan.tags.uuid,
        "template": orphan.tags.template,
        "cloud": found.cloud,
        "owner": orphan.tags.owner,
        "ours": found.ours,
        "age": None if found.age is None else int(found.age),
        "instances": [machine.id for machine in orphan.instances],
        "resources": [{"type": resource.type, "id": resource.id} for resource in orphan.resources],
        "removed": left == "",
        "error": left or None,
    }
