"""Decide which elastic kinds of a cluster with ``bake_workers`` need a builder, and on what terms."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass, field

from elasticluster._util.hints import CommandLine
from elasticluster._util.money import format_amount
from elasticluster.engine._accounting.stored import HOUR
from elasticluster.engine._accounting.totals import estimate_cost, get_price, get_rate, sum_charged
from elasticluster.engine.images.builders import Recipe, build_recipes
from elasticluster.engine.images.keys import ImageContents, is_cache_key
from elasticluster.engine.images.selection import describe_worker_base, find_boot_problem, find_early_script
from elasticluster.engine.operation import Context
from elasticluster.engine.setup_job import get_node_size
from elasticluster.engine.worker_images import (
    SNAPSHOT_TIMEOUT,
    can_hand_over,
    is_worker_image,
    list_all_images,
    needs_builder_until_ready,
)
from elasticluster.exceptions import CloudProviderError
from elasticluster.model import ClusterRecord, NodeSpec, PreparedImage

_MAX_SECONDS = 2 * HOUR  # that a builder may run, also on a cluster without limits
_MIN_SECONDS = 300  # that the limits must leave for a build
_IDLE_GRACE = 1800  # seconds; as for the nodes during a setup
_MAX_UNPRICED_CPUS = 16


@dataclass(slots=True, kw_only=True)
class WorkerImagePlan:
    """What to do about a cluster's worker images.

    Attributes:
        recipes: the images to build, by node kind.
        deadline: when their builders power off, in seconds since the epoch.
        pending: the kinds whose image the cloud is still finishing.
        outdated: the cluster's images that it no longer needs.
        fallbacks: the outdated images that lack only packages, so that workers can still boot from them.
        obstacles: why a kind gets no image.
    """

    recipes: dict[str, Recipe] = field(default_factory=dict)
    deadline: float = 0
    pending: set[str] = field(default_factory=set)
    outdated: list[PreparedImage] = field(default_factory=list)
    fallbacks: list[PreparedImage] = field(default_factory=list)
    obstacles: dict[str, str] = field(default_factory=dict)

    def abandon(self, reason: str) -> None:
        """Build none of the images."""
        self.obstacles |= dict.fromkeys(self.recipes, reason)
        self.recipes = {}


def plan_worker_images(cluster: ClusterRecord, context: Context) -> WorkerImagePlan:
    """Compare the images that a cluster has with those that it needs, without changing anything."""
    kinds = cluster.elastic if cluster.bake_workers else {}
    if not context.provider.captures_instances:
        return WorkerImagePlan(obstacles=dict.fromkeys(kinds, "This cloud provider cannot create images."))
    try:
        images = list_all_images(context.provider)
    except CloudProviderError as error:
        return WorkerImagePlan(obstacles=dict.fromkeys(kinds, error.message))
    plan = WorkerImagePlan(outdated=[image for image in images if is_worker_image(image, cluster.uuid)])
    for kind in kinds:
        try:
            _plan_kind(plan, cluster, context, cluster.elastic[kind].spec, images)
        except CloudProviderError as error:
            plan.obstacles[kind] = error.message
            plan.outdated = [image for image in plan.outdated if image.tags.kind != kind]
    now = context.wall_time()
    seconds, limit = _find_time_limit(cluster, [recipe.spec for recipe in plan.recipes.values()], now)
    plan.deadline = now + seconds
    if seconds < _MIN_SECONDS:
        plan.abandon(f"Too little of the cluster's {limit} is left.")
    return plan


def describe_builder(cluster: ClusterRecord, spec: NodeSpec) -> str:
    """Say what a kind's builder is for, and what it costs."""
    price = get_price(cluster, spec)
    cost = f", at about {format_amount(price.hourly, price.currency)} per hour" if price else ""
    return (
        f"The image for '{spec.kind}' workers is built on a temporary {spec.flavor} instance{cost}. "
        "`stop` deletes the image."
    )


def describe_obstacle(kind: str, reason: str) -> str:
    return f"No image is built for '{kind}' workers, so each will install its own software. {reason}"


def _plan_kind(
    plan: WorkerImagePlan,
    cluster: ClusterRecord,
    context: Context,
    spec: NodeSpec,
    images: Sequence[PreparedImage],
) -> None:
    recipe = next(iter(build_recipes([spec], context)), None)
    if recipe is None:
        plan.obstacles[spec.kind] = "Only the software of the bundled playbooks can be installed in advance."
        return

    def suits(image: PreparedImage, contents: ImageContents) -> bool:
        is_current = contents.count_missing(image.key) == 0
        return is_current and not find_boot_problem(context.provider, spec, image.id)

    baked = (i for i in images if i.tags.owner == cluster.owner and not is_worker_image(i))
    if any(suits(image, recipe.contents) for image in baked if not is_cache_key(image.key)):
        return
    if key := find_early_script(context.setup, spec):
        plan.obstacles[spec.kind] = (
            f"A builder does not run `{key}`, which may affect what is installed. If your code has no such "
            f"effect, you can build an image with: {CommandLine('bake', cluster.template)}"
        )
        return
    recipe = recipe.with_base_image(describe_worker_base(context.provider, spec))
    own = [image for image in plan.outdated if image.tags.kind == spec.kind]
    kept = [image for image in own if suits(image, recipe.contents)][:1]
    plan.fallbacks += [image for image in own if recipe.contents.count_missing(image.key)]
    build = cluster.image_builds.get(spec.kind)
    is_recent = build and context.wall_time() < build.captured + SNAPSHOT_TIMEOUT
    can_finish = can_hand_over(cluster) or not needs_builder_until_ready(context.provider)
    if not kept and build and is_recent and can_finish and build.key == recipe.contents.key:
        kept = [image for image in own if not (image.key or image.has_failed)]
        plan.pending |= {spec.kind} if kept else set()
    if kept:
        plan.outdated = [image for image in plan.outdated if image not in kept]
    elif _is_unpriced_risk(cluster, context, spec):
        plan.obstacles[spec.kind] = (
            f"A builder with flavor {spec.flavor} may be expensive, and its price is unknown. To accept "
            f"its price, set `hourly_cost` in [cluster/{cluster.template}/{spec.kind}]."
        )
    else:
        context.provider.check_capture(spec)
        plan.recipes[spec.kind] = recipe


def _is_large(context: Context, spec: NodeSpec) -> bool:
    """Return whether a flavor has GPUs or many CPUs."""
    size = get_node_size(context, spec)
    return bool(size.get("gpus") or size.get("cpus", 0) > _MAX_UNPRICED_CPUS)


def _is_unpriced_risk(cluster: ClusterRecord, context: Context, spec: NodeSpec) -> bool:
    is_free = getattr(getattr(context.provider, "capabilities", None), "billed", None) is False
    return not (is_free or get_price(cluster, spec)) and _is_large(context, spec)


def _find_time_limit(cluster: ClusterRecord, specs: Sequence[NodeSpec], now: float) -> tuple[float, str]:
    """Return how long the builders may run, and what limits that. They get at most half of the budget."""
    limits, expires = cluster.limits, cluster.timers.expires
    idle = limits.pause_when_idle or math.inf
    seconds = {
        "time": min(_MAX_SECONDS, 2 * cluster.start_timeout + _IDLE_GRACE + idle),
        "lifetime": math.inf if expires is None else expires - now,
    }
    hourly = (estimate_cost(cluster, now).hourly or 0) + sum(get_rate(cluster, spec) or 0 for spec in specs)
    if limits.budget and hourly:
        seconds["budget"] = (limits.budget - sum_charged(cluster, now)) / 2 / hourly * HOUR
    return min((value, name) for name, value in seconds.items())
