"""``elasticluster volumes``: list, adopt and delete persistent volumes."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from elasticluster.cli.command import Command, add_cloud_option, say
from elasticluster.cli.data import print_json
from elasticluster.exceptions import CloudProviderError, UsageError
from elasticluster.naming import printable

if TYPE_CHECKING:
    from elasticluster.volumes import Found, Survey


class Volumes(Command):
    name = "volumes"
    description = (
        "List the persistent volumes on all configured clouds, including those of other owners. "
        "Only this command deletes volumes; `stop` and `gc` keep them."
    )
    example = "elasticluster volumes --remove results"

    def add_arguments(self, parser: Any) -> None:
        action = parser.add_mutually_exclusive_group()
        action.add_argument(
            "--remove", metavar="VOLUME", help="Delete a volume (name or ID) and all its data."
        )
        action.add_argument("--adopt", metavar="VOLUME", help="Take ownership of a volume (name or ID).")
        parser.add_argument(
            "--for",
            dest="for_cluster",
            metavar="CLUSTER",
            help="With --adopt: transfer the volume to this cluster's owner, such as an imported cluster's.",
        )
        add_cloud_option(parser)
        parser.add_argument("-y", "--yes", action="store_true", help="Do not ask for confirmation.")
        parser.add_argument("--json", action="store_true", help="Print the list as JSON.")

    def execute(self) -> int:
        from elasticluster import volumes

        if self.params.for_cluster and not self.params.adopt:
            raise UsageError("`--for` requires `--adopt VOLUME`.")
        survey = volumes.survey(self.creator, self.params.cloud)
        for cloud, error in survey.silent.items():
            say(f"WARNING: Could not query cloud '{cloud}': {error}")
        entries = [(found, found in survey.found) for found in (*survey.found, *survey.foreign)]
        if self.params.remove:
            found = volumes.named(survey, self.params.remove)
            say(printable(f"Volume {found.volume.name} has the ID {found.volume.id} on cloud {found.cloud}."))
            self.confirm(f"Do you want to remove volume {found.volume.name} with all data on it?")
            found.provider.remove_volume(found.volume)
            print(f"Volume `{found.volume.name}` was removed.", flush=True)
        elif self.params.adopt:
            self._adopt(survey)
        elif self.params.json:
            print_json([_to_json(found, ours=ours) for found, ours in entries])
        else:
            print("\n".join(_format_line(found, ours=ours) for found, ours in entries) or "No volumes found.")
        return CloudProviderError.exit_code if survey.silent else 0

    def _adopt(self, survey: Survey) -> None:
        from elasticluster.volumes import find_adoptable

        repository, cluster = self.creator.create_repository(), self.params.for_cluster
        owner = (cluster and repository.get(cluster).record.owner) or repository.owner
        found = find_adoptable(survey, self.params.adopt, owner)
        name, previous = printable(found.volume.name), printable(found.volume.owner)
        if found.volume.owner != owner:
            self.confirm(f"Do you want to take volume {name} from {previous}, who can then no longer use it?")
            repository.pin_owner(owner)
            found.provider.adopt_volume(found.volume, owner)
        print(f"Volume `{name}` belongs to {printable(owner)}.", flush=True)


def _format_line(found: Found, *, ours: bool) -> str:
    volume = found.volume
    parts = [
        f"{volume.name}: on {found.cloud}",
        f"{volume.size} GB" if volume.size else "",
        f"in use by cluster {found.cluster}" if found.cluster else "",
        "" if volume.status == "ready" else f"status {volume.status}",
        "" if ours else f"owned by {volume.owner} (ID {volume.id})",
    ]
    return printable(", ".join(filter(None, parts)))


def _to_json(found: Found, *, ours: bool) -> dict[str, Any]:
    volume = found.volume
    return {
        "name": volume.name,
        "cloud": found.cloud,
        "id": volume.id,
        "size": volume.size or None,
        "zone": volume.zone or None,
        "cluster": found.cluster or None,
        "status": str(volume.status),
        "owner": volume.owner,
        "ours": ours,
    }
