"""Clusters without a record: find them on all clouds by their tags, then remove or adopt them."""

from __future__ import annotations

import contextlib
import time
from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import partial
from typing import TYPE_CHECKING, TypeVar

from elasticluster.engine import orphans
from elasticluster.engine.account import with_account
from elasticluster.engine.images import list_all_images
from elasticluster.engine.orphans import Orphan
from elasticluster.exceptions import ClusterConflict, ClusterNotFound, ElastiClusterError, KeypairError
from elasticluster.images import bake_name
from elasticluster.naming import printable

if TYPE_CHECKING:
    from elasticluster.cluster import Cluster
    from elasticluster.conf import Creator
    from elasticluster.model import ClusterRecord, ComponentRef, PreparedImage
    from elasticluster.providers import AbstractCloudProvider

T = TypeVar("T")


@dataclass(frozen=True, slots=True)
class Found:
    """A cluster without a record.

    Attributes:
        cloud: name of the cloud section that it was found through.
        ref: how to make access to that cloud.
        ours: whether whoever made it keeps clusters in the same place as we do.
    """

    cloud: str
    ref: ComponentRef
    ours: bool
    orphan: Orphan
    provider: AbstractCloudProvider

    @property
    def age(self) -> float | None:
        """Seconds since it was made, at least 0; None if that is not known."""
        created = self.orphan.created
        return None if created is None else max(0.0, time.time() - created)


@dataclass(frozen=True, slots=True)
class Survey:
    """What was found.

    Attributes:
        found: clusters without a record, by cloud, name and age.
        silent: why a cloud could not be asked, by the name of its section.
    """

    found: tuple[Found, ...]
    silent: Mapping[str, ElastiClusterError]


@dataclass(frozen=True, slots=True)
class FoundImage:
    """A baked image, or an incomplete image or snapshot that an interrupted command left behind.

    Attributes:
        cloud: the cloud section through which it was found.
        ours: whether it was baked with this storage directory.
        managed: whether it is a complete image of ours.
    """

    cloud: str
    ours: bool
    managed: bool
    image: PreparedImage
    provider: AbstractCloudProvider


def survey(creator: Creator, clouds: Collection[str] = ()) -> Survey:
    """Ask clouds for everything that carries our tags without a record here.

    Args:
        clouds: names of cloud sections; empty: all in the configuration and all that stored clusters use,
            but those of providers that this version does not have yet. Of several that are for the same
            account in the same place, the first is asked.

    Raises:
        ConfigurationError: a name in `clouds` is no section.
        StateError: a record cannot be read, so that nobody knows what it is about.
    """
    owner = creator.create_repository().owner
    found: dict[str, Found] = {}
    results, silent = _scan_clouds(creator, clouds, orphans.find)
    for name, ref, provider, orphan in results:
        ours = orphan.tags.owner == owner and not orphan.forged
        found.setdefault(orphan.tags.uuid, Found(name, ref, ours, orphan, provider))
    # Only now: what was started meanwhile was on disk before it was on a cloud.
    known = _known(creator)
    return Survey(tuple(cluster for uuid, cluster in found.items() if uuid not in known), silent)


def find_images(
    creator: Creator, clouds: Collection[str] = ()
) -> tuple[list[FoundImage], Mapping[str, ElastiClusterError]]:
    """Return the baked images of all owners, and the errors by cloud; `clouds` is as for :func:`survey`."""
    owner = creator.create_repository().owner
    found: dict[str, FoundImage] = {}
    results, errors = _scan_clouds(creator, clouds, list_all_images)
    for name, _, provider, image in results:
        ours = image.tags.owner == owner
        managed = ours and bool(image.key)  # any template with the same setup can boot it
        found.setdefault(image.id, FoundImage(name, ours, managed, image, provider))
    return [*found.values()], errors


def delete_image(creator: Creator, found: FoundImage) -> None:
    """Delete an image that :func:`find_images` returned.

    Raises:
        ClusterLocked: its template is being baked.
        CloudProviderError: an instance uses it, or the cloud rejected the request.
    """
    template = found.image.tags.template
    with contextlib.ExitStack() as stack:
        if found.ours and template in creator.configuration.template_names():
            stack.enter_context(creator.create_repository().store.lock(bake_name(template)))
        for error in found.provider.remove_images([found.image.id]).values():
            raise error


def remove(creator: Creator, found: Found) -> Mapping[str, str]:
    """Destroy a cluster without a record, unless one has come up meanwhile.

    Returns:
        why something may still exist, by instance id.

    Raises:
        ClusterConflict: there is a record of it now, or its tags are not of this program's making.
    """
    _refuse_forged(found.orphan, hint="Remove by hand what somebody else has labelled so.")
    tags = found.orphan.tags
    if tags.uuid in _known(creator):
        raise ClusterConflict(f"Cluster '{tags.name}' ({tags.uuid}) has a record now; it is left alone.")
    return orphans.remove(found.orphan, found.provider)


def adopt(creator: Creator, found: Found, template: str = "", name: str = "") -> Cluster:
    """Remember a cluster again that only its tags tell of; nothing on the cloud is changed.

    Args:
        template: its template; empty: the one in its tags.
        name: what to call it from now on; empty: as its tags say.

    Returns:
        the cluster, stored. :func:`key_problem` tells whether its nodes can be logged in to.

    Raises:
        ClusterConflict: a cluster of that name is stored, its template is for another cloud, or the tags are
            not of this program's making.
        ConfigurationError: there is no such template.
    """
    from elasticluster.cluster import Cluster

    _refuse_forged(found.orphan)
    tags = found.orphan.tags
    name = name or tags.name
    repository = creator.create_repository()
    if name in repository.names():
        raise ClusterConflict(
            f"There is a cluster '{name}' here already.", hint="Adopt it under another name."
        )
    made = creator.create_cluster(template or tags.template, name)
    if not _same_cloud(made, found):
        raise ClusterConflict(
            f"Template '{made.template}' is for cloud '{made.record.cloud.section}', "
            f"but cluster '{tags.name}' is on '{found.cloud}'.",
            hint=f"Name a template for cloud '{found.cloud}'.",
        )
    specs = creator.node_specs(made.template)
    record = orphans.rebuild(found.orphan, replace(made.record, nodes=()), specs)
    record = with_account(record, made.cloud_provider)
    cluster = Cluster.from_record(record, repository)
    cluster.describe(cloud=record.cloud, setup=record.setup, login=record.login, access=made.cloud_access)
    if name != tags.name and tags.name not in repository.names():
        repository.store.take_key(tags.name, name)
    repository.save_or_update(cluster)
    cluster.update()
    return cluster


def _refuse_forged(orphan: Orphan, hint: str = "") -> None:
    if orphan.forged:
        message = f"'{orphan.tags.uuid}' is no UUID: this program has not written these tags."
        raise ClusterConflict(message, hint=hint)


def key_problem(cluster: Cluster) -> str:
    """Return why a cluster's nodes cannot be logged in to; empty if its key is here."""
    try:
        cluster.key_pair()
    except KeypairError as error:
        return str(error)
    return ""


def matching(survey: Survey, wanted: str) -> Found:
    """Return the cluster without a record of that name or UUID; ours, if several have the name.

    Raises:
        ClusterNotFound: there is none; the message names those there are.
        ClusterConflict: there are several.
    """
    genuine = [one for one in survey.found if not one.orphan.forged]
    named = [one for one in genuine if wanted in (one.orphan.tags.name, one.orphan.tags.uuid)]
    best = [one for one in named if one.ours] or named
    if not best:
        there = ", ".join(f"{printable(one.orphan.tags.name)} ({one.orphan.tags.uuid})" for one in genuine)
        silent = "".join(f"\nCloud '{cloud}' could not be asked: {e}" for cloud, e in survey.silent.items())
        raise ClusterNotFound(
            f"No cloud has a cluster '{wanted}' that is not remembered here.{silent}",
            hint=f"There are: {there}." if there else "",
        )
    if len(best) > 1:
        several = "\n".join(
            f"  {one.orphan.tags.uuid}, of {printable(one.orphan.tags.owner)}" for one in best
        )
        raise ClusterConflict(f"There are several clusters '{wanted}':\n{several}", hint="Give the UUID.")
    return best[0]


def ours(survey: Survey, name: str) -> Found | None:
    """Return the cluster of that name with machines that was started from here; None if there is none.

    Raises:
        ClusterConflict: there are several.
    """
    found = tuple(one for one in survey.found if one.ours and one.orphan.instances)
    try:
        return matching(replace(survey, found=found), name)
    except ClusterNotFound:
        return None


def _same_cloud(made: Cluster, found: Found) -> bool:
    """Return whether a template is for the cloud that a cluster was found on.

    Two accounts in the same place may or may not see the same machines: only the cloud knows.
    """
    from elasticluster.conf.clouds import account_of, place_of

    if place_of(made.cloud_access) != place_of(found.ref):
        return False
    if account_of(made.cloud_access) == account_of(found.ref):
        return True
    seen = {machine.id for machine in made.cloud_provider.list_instances(found.orphan.tags.uuid)}
    return seen >= {machine.id for machine in found.orphan.instances}


def _scan_clouds(
    creator: Creator, clouds: Collection[str], scan: Callable[[AbstractCloudProvider], list[T]]
) -> tuple[list[tuple[str, ComponentRef, AbstractCloudProvider, T]], dict[str, ElastiClusterError]]:
    """Scan each account once; return every item with its cloud, and the errors by cloud."""
    from elasticluster.conf.clouds import account_of
    from elasticluster.providers.registry import make_cloud_provider

    for name in sorted(set(clouds) - set(creator.configuration.cloud_names())):
        creator.configuration.cloud(name)  # raises the error for an unknown section
    results = []
    errors: dict[str, ElastiClusterError] = {}
    scanned: list[Mapping[str, object]] = []
    for name, resolve in _to_ask(creator, clouds):
        try:
            ref = resolve()
            if account_of(ref) not in scanned:
                scanned.append(account_of(ref))
                provider = make_cloud_provider(ref)
                results += [(name, ref, provider, item) for item in scan(provider)]
        except ElastiClusterError as error:
            errors.setdefault(name, error)
    return results, errors


def _to_ask(creator: Creator, clouds: Collection[str]) -> Iterator[tuple[str, Callable[[], ComponentRef]]]:
    """Yield the names of clouds, and what makes them out or says what is wrong with them.

    A stored cluster may be on a cloud that its section does not mean any more.
    """
    from elasticluster.conf.clouds import with_secrets

    configuration = creator.configuration
    for name in clouds or configuration.usable_cloud_names():
        yield name, partial(configuration.cloud, name)
    for ref in [] if clouds else _stored_clouds(creator):
        yield ref.section or ref.type, partial(with_secrets, ref, configuration)


def _stored_clouds(creator: Creator) -> list[ComponentRef]:
    """Return the clouds that stored clusters use, each once."""
    found: list[ComponentRef] = []
    for record in _records(creator):
        if record.cloud.type and record.cloud not in found:
            found.append(record.cloud)
    return found


def _known(creator: Creator) -> set[str]:
    """Return the UUIDs of all stored clusters; as :func:`_records`."""
    return {record.uuid for record in _records(creator)}


def _records(creator: Creator) -> Iterator[ClusterRecord]:
    """Yield all stored records; one that cannot be read is an error, or its cluster would seem lost."""
    repository = creator.create_repository()
    for name in repository.names():
        with contextlib.suppress(ClusterNotFound):  # stopped since it was listed
            yield repository.store.load(name)
