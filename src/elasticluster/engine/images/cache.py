"""Cache installed software as images, on providers where images cost nothing.

Images come from temporary build nodes, never from a cluster's own nodes, so no layer can hold the cluster's
secrets or files. The cache is only an optimization: if it fails, nodes install their software themselves.
"""

from __future__ import annotations

import contextlib
import threading
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace
from datetime import UTC, datetime

from elasticluster.engine.events import Event, Notice, Phase, TaskDone, TaskStarted, Warned, is_failure
from elasticluster.engine.images.builders import (
    Recipe,
    build_recipes,
    create_images,
    destroy_builders,
    plan_builders,
)
from elasticluster.engine.images.selection import (
    find_best_image,
    find_early_script,
    get_image_selector,
    list_owned_images,
    match_images,
)
from elasticluster.engine.operation import Context, Operation, is_bake
from elasticluster.engine.ports import CloudProvider, SetupProvider
from elasticluster.exceptions import ClusterConflict, ClusterLocked, ClusterNotFound, ElastiClusterError
from elasticluster.model import ClusterRecord, InstanceRequest, NodeSpec, PreparedImage
from elasticluster.naming import new_uuid

MAX_AGE_DAYS = 30
"""Cached images expire, so that new clusters get security updates."""

_DAY = 24 * 3600
_BUILDER_PREFIX = "cache-"
_MAX_NAME_LENGTH = 100
_LOCK_TIMEOUT = 15 * 60  # seconds to wait for another command's build
_thread_lock = threading.Lock()  # the store's locks do not exclude other threads


def fill_cache(
    operation: Operation, requests: Sequence[InstanceRequest], bring_up: Callable[[Operation], None]
) -> None:
    """Build the images that the requested nodes and future elastic workers lack, and prune the cache.

    Args:
        bring_up: creates the nodes of an operation and connects to them.
    """
    try:
        if cache := _Cache.open(operation):
            cache.fill(requests, bring_up)
    except Exception as error:  # noqa: BLE001 - the nodes can do without the cache, whatever went wrong
        _warn_not_cached(operation, str(error))


def apply_cached_images(operation: Operation, requests: Sequence[InstanceRequest]) -> list[InstanceRequest]:
    """Return the requests, with those that have no baked image updated to boot from a cached one."""
    try:
        cache = _Cache.open(operation) if any(not request.image for request in requests) else None
        return cache.apply(requests) if cache else [*requests]
    except (ElastiClusterError, OSError) as error:
        operation.warn(f"Cannot read the image cache: {error}")
        return [*requests]


def destroy_leftover_builders(cluster: ClusterRecord, context: Context) -> None:
    """Destroy the build nodes that a killed command left for a cluster's template, unless they are in use."""

    def tell(event: Event) -> None:
        if isinstance(event, Notice | Warned):  # the phases are not those of the cluster
            context.tell(event)

    name = _get_builder_name(cluster)
    if is_bake(cluster) or name not in context.store.names():
        return
    operation = Operation(cluster, replace(context, tell=tell))
    try:
        with _try_lock(context, name) as locked:
            if locked:
                _destroy_leftover(name, operation, operation.context)
    except ElastiClusterError as error:
        operation.warn(f"Could not delete cluster '{name}', left over from an interrupted start: {error}")


class _Cache:
    """One operation's view of its owner's cached images."""

    def __init__(self, operation: Operation, provider: CloudProvider, setup: SetupProvider) -> None:
        self._operation, self._provider = operation, provider
        self._context = replace(operation.context, load_setup=lambda: setup, tell=self._forward)

    @classmethod
    def open(cls, operation: Operation) -> _Cache | None:
        """Return the cache, or None if the operation cannot use it."""
        provider = operation.context.provider
        if operation.baking or not provider.get_cache_limit():
            return None
        restricted = operation.context.setup.restrict_to_cacheable()
        return cls(operation, provider, restricted) if restricted else None

    def apply(self, requests: Sequence[InstanceRequest]) -> list[InstanceRequest]:
        images = self._list_fresh_images()
        eligible = filter(self._is_eligible, (item.spec for item in requests))
        specs = {get_image_selector(spec): spec for spec in eligible}
        found = {
            selector: match.image.id
            for selector, spec in specs.items()
            for recipe in build_recipes([spec], self._context, cached=True)
            if (match := find_best_image(recipe.contents, images))
        }
        return [
            replace(item, image=item.image or found.get(get_image_selector(item.spec), ""))
            if self._is_eligible(item.spec)
            else item
            for item in requests
        ]

    def fill(self, requests: Sequence[InstanceRequest], bring_up: Callable[[Operation], None]) -> None:
        self._destroy_leftovers()
        recipes = build_recipes(self._list_unbaked_specs(requests), self._context, cached=True)
        self._prune(recipes)  # first, to make room
        if self._find_missing(recipes):
            name = _get_builder_name(self._operation.cluster)
            with self._wait_for_lock(name):
                if missing := self._find_missing(recipes):  # the previous holder may have built them
                    self._build(name, missing, bring_up)
                    self._prune(recipes)

    def _list_unbaked_specs(self, requests: Sequence[InstanceRequest]) -> list[NodeSpec]:
        cluster, context = self._operation.cluster, self._operation.context
        requested = {request.spec.kind for request in requests}
        specs = {request.spec.kind: request.spec for request in requests if not request.image}
        if later := [elastic.spec for kind, elastic in cluster.elastic.items() if kind not in requested]:
            baked = match_images(later, context, list_owned_images(cluster.owner, context))
            specs |= {spec.kind: spec for spec in later if not baked.get(get_image_selector(spec))}
        return [*filter(self._is_eligible, specs.values())]

    def _is_eligible(self, spec: NodeSpec) -> bool:
        return not find_early_script(self._context.setup, spec)

    def _list_images(self) -> list[PreparedImage]:
        owner = self._operation.cluster.owner
        return [image for image in self._provider.list_cached_images() if image.tags.owner == owner]

    def _list_fresh_images(self) -> list[PreparedImage]:
        """Return the images that had not expired when the cluster was created, so that its nodes match."""
        operation = self._operation
        now = self._context.wall_time() if operation.fresh else operation.cluster.created
        return [image for image in self._list_images() if not _is_expired(image, now)]

    def _find_missing(self, recipes: Sequence[Recipe]) -> list[Recipe]:
        keys = {image.key for image in self._list_fresh_images()}
        return [recipe for recipe in recipes if recipe.contents.key not in keys]

    @contextlib.contextmanager
    def _wait_for_lock(self, name: str) -> Iterator[None]:
        clock = self._context.clock
        deadline, waiting = clock.now() + _LOCK_TIMEOUT, False
        while True:
            with _try_lock(self._context, name) as locked:
                if locked:
                    yield
                    return
            if clock.now() > deadline:
                raise ClusterLocked(f"Another command is still using cluster '{name}'.")
            if not waiting:
                self._operation.note("Waiting for another command that is caching software.")
                waiting = True
            clock.sleep(0.5)

    def _destroy_leftovers(self) -> None:
        """Destroy the build nodes of killed commands."""
        for name in self._context.store.names():
            if name.startswith(_BUILDER_PREFIX):
                with _try_lock(self._context, name) as locked:
                    if locked:
                        _destroy_leftover(name, self._operation, self._context)

    def _build(self, name: str, recipes: Sequence[Recipe], bring_up: Callable[[Operation], None]) -> None:
        _destroy_leftover(name, self._operation, self._context)  # the previous holder may have been killed
        if name in self._context.store.names():
            raise ClusterConflict(f"The temporary cluster name '{name}' is already in use.")
        recipes = [
            replace(item, spec=replace(item.spec, flavor=self._provider.get_builder_flavor(item.spec.flavor)))
            for item in recipes
        ]
        builders = plan_builders(self._create_record(name), self._context, recipes)
        self._operation.note("Caching the software, so that later starts need not install it.")
        with self._operation.phase(Phase.CAPTURE, len(recipes)):
            try:
                builders.save()
                bring_up(builders)
                errors = create_images(builders, recipes)
            except ElastiClusterError as failure:
                errors = dict.fromkeys(builders.cluster.kinds, str(failure))
            finally:
                destroy_builders(builders)
            for node in builders.cluster.nodes:
                if node.kind not in errors:
                    self._operation.done(Phase.CAPTURE, node.name)
        for error in dict.fromkeys(errors.values()):
            _warn_not_cached(self._operation, error)

    def _create_record(self, name: str) -> ClusterRecord:
        """Return a record for the build nodes that has none of the cluster's state or secrets."""
        cluster = self._operation.cluster
        return ClusterRecord(
            uuid=new_uuid(),
            name=name,
            template=cluster.template,
            owner=cluster.owner,
            created=self._context.wall_time(),
            cloud=cluster.cloud,
            setup=cluster.setup,
            login=cluster.login,
            ssh_to=cluster.ssh_to,
            start_timeout=cluster.start_timeout,
        )

    def _forward(self, event: Event) -> None:
        """Show the build's tasks and warnings. Its phases and failures are not those of the cluster."""
        if isinstance(event, TaskStarted | TaskDone | Warned) and not is_failure(event):
            self._operation.tell(event)

    def _prune(self, needed: Collection[Recipe]) -> None:
        """Delete expired images, then the oldest ones until the cache fits. Images in use are kept."""
        keys = {recipe.contents.key for recipe in needed}
        kept = {image.id for image in self._list_fresh_images() if image.key in keys}
        images = sorted(self._list_images(), key=lambda image: image.tags.created)
        excess = sum(image.size for image in images) - self._provider.get_cache_limit()
        for image in images:
            expired = _is_expired(image, self._context.wall_time())
            if not (expired or excess > 0) or image.id in kept or self._provider.is_image_in_use(image.id):
                continue
            if error := self._context.provider.remove_images([image.id]).get(image.id):
                self._operation.note(f"Could not delete the cached image {image.id}: {error.message}")
            else:
                excess -= image.size
                reason = f"it is more than {MAX_AGE_DAYS} days old" if expired else "the cache is full"
                self._operation.note(f"Deleted the cached image {image.id}: {reason}.")


def _get_builder_name(cluster: ClusterRecord) -> str:
    return f"{_BUILDER_PREFIX}{cluster.template}"[:_MAX_NAME_LENGTH]


def _destroy_leftover(name: str, operation: Operation, context: Context) -> None:
    """Destroy a locked cluster if it holds build nodes on the operation's cloud."""
    with contextlib.suppress(ClusterNotFound):
        record, cloud = context.store.load(name), operation.cluster.cloud
        if is_bake(record) and (record.cloud.type, record.cloud.section) == (cloud.type, cloud.section):
            operation.note(f"Deleting cluster '{name}', left over from an interrupted start.")
            destroy_builders(Operation(record, context))


@contextlib.contextmanager
def _try_lock(context: Context, name: str) -> Iterator[bool]:
    """Lock a cluster against other processes and threads, and yield whether that succeeded."""
    with contextlib.ExitStack() as stack:
        if locked := _thread_lock.acquire(blocking=False):
            stack.callback(_thread_lock.release)
            try:
                stack.enter_context(context.store.lock(name))
            except ClusterLocked:
                locked = False
        yield locked


def _is_expired(image: PreparedImage, now: float) -> bool:
    oldest = datetime.fromtimestamp(now - MAX_AGE_DAYS * _DAY, UTC)
    return image.tags.created < oldest.isoformat(timespec="seconds")


def _warn_not_cached(operation: Operation, reason: str) -> None:
    operation.warn(f"Could not cache the software, so the nodes will install it themselves: {reason}")
