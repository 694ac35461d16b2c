"""Build a cluster's own worker images while a `start` or `setup` configures its nodes.

The images are only an optimization: whatever goes wrong, the operation warns and continues. Only the thread
of the operation writes the record.
"""

from __future__ import annotations

import contextlib
from collections.abc import Collection, Mapping
from concurrent.futures import Future
from dataclasses import replace
from functools import partial
from typing import Self

from elasticluster._util.hints import CommandLine
from elasticluster._util.pool import run_in_background
from elasticluster.engine._accounting.observe import note_builder_stop
from elasticluster.engine._accounting.stored import Certainty
from elasticluster.engine._accounting.totals import get_rate
from elasticluster.engine.account import list_cluster_instances
from elasticluster.engine.configure import StartOptions
from elasticluster.engine.events import Event, Phase, Warned
from elasticluster.engine.home_server import find_server
from elasticluster.engine.images.worker_builder import Builder
from elasticluster.engine.images.worker_health import describe_failed_image
from elasticluster.engine.images.worker_plan import (
    WorkerImagePlan,
    describe_builder,
    describe_obstacle,
    plan_worker_images,
)
from elasticluster.engine.limits.enforce import relax_budget
from elasticluster.engine.limits.reconcile import bills_stopped, count_builders
from elasticluster.engine.operation import Operation
from elasticluster.engine.plan import list_builders
from elasticluster.engine.ports import RevocationError
from elasticluster.engine.setup_job import make_setup_job
from elasticluster.engine.ssh_targets import gateway
from elasticluster.engine.volumes.attach import attach_volumes
from elasticluster.engine.worker_images import can_hand_over, delete_builders, find_image_failure, is_ready
from elasticluster.exceptions import CloudProviderError, ElastiClusterError
from elasticluster.model import SET_UP, ClusterRecord, ImageBuild, Json, Report, Verdict
from elasticluster.naming import name_builder

_PRICE_TIMEOUT = 10  # seconds


def preview_worker_images(operation: Operation, forecast: ClusterRecord, options: StartOptions) -> None:
    """Say which builders a start would launch, given the record with its prices and deadlines."""
    if _manages_images(forecast, options):
        plan = plan_worker_images(forecast, operation.context)
        for recipe in plan.recipes.values():
            operation.note(describe_builder(forecast, recipe.spec))
        for kind, reason in plan.obstacles.items():
            operation.warn(describe_obstacle(kind, reason))


def _manages_images(cluster: ClusterRecord, options: StartOptions) -> bool:
    is_relevant = bool(cluster.bake_workers or cluster.image_builds) and not _is_for_one_run(cluster)
    return is_relevant and options.configure and not options.extra_args  # as for the cache


def _is_for_one_run(cluster: ClusterRecord) -> bool:
    """A run's cluster grows at once, and seldom again, so only ``--set`` gives it images."""
    return any(run.owns_cluster for run in cluster.runs) and "bake_workers" not in cluster.overrides


class WorkerImages:
    """Call :meth:`launch`, :meth:`build` and :meth:`finish` in order. Leaving the block early cancels."""

    def __init__(self, operation: Operation, options: StartOptions) -> None:
        self._is_enabled = _manages_images(operation.cluster, options)
        self._operation, self._plan = operation, WorkerImagePlan()
        self._builders: list[Builder] = []
        self._futures: list[Future[None]] = []

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_exc: object) -> None:
        try:
            self._cancel()
        except ElastiClusterError as error:  # raising it would mask the error that ended the block
            self._operation.warn(f"Could not finish cancelling the image build: {error.message}")

    def launch(self) -> None:
        """Request the builders. The nodes must have been requested, so that they get the quota first."""
        operation, context = self._operation, self._operation.context
        if not self._is_enabled:
            return
        operation.cluster = operation.prices.apply(operation.cluster, _PRICE_TIMEOUT)
        self._plan = plan = plan_worker_images(operation.cluster, context)
        if any(operation.node(name).failure for name in operation.requested):
            plan.abandon("A node could not be created, and nodes get the quota first.")
        try:
            self._delete_earlier_builders()
            if plan.recipes and not operation.preparing:
                with contextlib.suppress(RevocationError):  # only `start` applies `ssh_from`
                    context.provider.prepare(operation.cluster, context.store.key_pair(operation.cluster))
        except CloudProviderError as error:
            plan.abandon(error.message)
        for number, (kind, recipe) in enumerate(plan.recipes.items(), start=1):
            builder = Builder(operation, recipe, name_builder(number), plan.deadline)
            try:
                builder.check()
            except CloudProviderError as error:
                plan.obstacles[kind] = error.message
                continue
            operation.note(describe_builder(operation.cluster, recipe.spec))
            hourly, now = get_rate(operation.cluster, recipe.spec), context.wall_time()
            build = ImageBuild(
                key=builder.key, batch=builder.batch, since=now, deadline=plan.deadline, hourly=hourly
            )
            operation.cluster = operation.cluster.with_build(kind, build)
            operation.save()
            self._builders.append(builder)
            if not operation.cluster.limits.budget:  # otherwise the nodes' deadlines must allow for it first
                builder.launch()
        for kind, reason in plan.obstacles.items():
            operation.warn(describe_obstacle(kind, reason))

    def build(self) -> None:
        """Let the builders work in the background. The nodes must be reachable, and have their deadlines."""
        for builder in self._builders:
            builder.launch()
        cluster = self._operation.cluster
        self._futures = [
            run_in_background(partial(builder.build, gateway(cluster), can_hand_over=can_hand_over(cluster)))
            for builder in self._builders
        ]

    def finish(self, report: Report) -> Report:
        """Wait for the builders, and delete the outdated images, unless the setup has failed."""
        operation, builders = self._operation, self._builders
        if not self._is_enabled:
            return report
        if report.verdict is Verdict.NOT_READY:
            self._cancel()
            return replace(report, cluster=operation.cluster)
        waiting = {*self._plan.obstacles, *self._plan.pending}
        for kind in self._plan.pending:
            self._report_pending(kind)
        if builders:
            with operation.phase(Phase.CAPTURE, len(builders)):
                for builder, future in zip(builders, self._futures, strict=True):
                    future.result()
                    operation.done(Phase.CAPTURE, builder.name)
            for builder in builders:
                if not self._report_result(builder):
                    waiting.add(builder.kind)
            self._record()
            self._announce({builder.kind: builder.hardware for builder in builders if builder.hardware})
        self._delete_outdated(waiting)
        return replace(report, cluster=operation.cluster)

    def _delete_earlier_builders(self) -> None:
        operation = self._operation
        if not (operation.cluster.image_builds or operation.cluster.adopted):
            return
        listing = list_cluster_instances(operation.cluster, operation.context.provider)
        operation.cluster = count_builders(operation.cluster, operation.context, listing)
        needed = self._plan.pending if can_hand_over(operation.cluster) else ()
        unneeded = [
            builder
            for builder in list_builders(operation.cluster, listing)
            if builder.tags.kind not in needed
        ]
        failed = delete_builders(operation, unneeded, "an earlier command left it")
        for kind in [*self._plan.recipes]:
            if any(builder.tags.kind == kind for builder in failed):
                del self._plan.recipes[kind]
                self._plan.obstacles[kind] = "An earlier builder still exists."
            else:  # its entry is about to be replaced
                now = operation.context.wall_time()
                operation.cluster = note_builder_stop(operation.cluster, kind, now, Certainty.POSSIBLE)

    def _report_result(self, builder: Builder) -> bool:
        """Report a builder's result, and return whether its image is ready."""
        operation = self._operation
        if builder.error:
            retry = f"To try again: {CommandLine('setup', operation.cluster.name)}"
            operation.warn(f"{describe_obstacle(builder.kind, builder.error)}\n{retry}")
        elif is_ready(operation.cluster, operation.context, builder.kind):
            builder.delete()
            operation.note(f"The image for '{builder.kind}' workers is ready.")
            return True
        elif failure := self._find_failure(builder):
            builder.is_handed_over = False
            builder.delete()
            operation.warn(describe_failed_image(operation.cluster, builder.kind, failure))
        else:
            self._report_pending(builder.kind)
        return False

    def _find_failure(self, builder: Builder) -> str:
        cluster = self._operation.cluster
        build = replace(cluster.image_builds[builder.kind], captured=builder.captured)
        return find_image_failure(
            cluster.with_build(builder.kind, build), self._operation.context, builder.kind
        )

    def _report_pending(self, kind: str) -> None:
        self._operation.note(
            f"The cloud is finishing the image for '{kind}' workers. Until it is ready, new workers install "
            "their own software."
        )

    def _cancel(self) -> None:
        for builder in self._builders:
            builder.cancel()
        for future in self._futures:
            future.exception()
        self._record()

    def _record(self) -> None:
        """Store what has become of the builders."""
        operation, builders = self._operation, self._builders
        self._builders, self._futures = [], []
        if not builders:
            return
        for builder in builders:
            cluster = operation.cluster
            build = cluster.image_builds[builder.kind]
            build = replace(build, since=builder.launched, captured=builder.captured)
            operation.cluster = cluster.with_build(builder.kind, build)
            if builder.is_handed_over and not bills_stopped(operation.context.provider):
                self._count(builder.kind, builder.captured)
            elif builder.deleted:
                self._count(builder.kind, builder.deleted if builder.instance_id else builder.launched)
            elif not builder.is_handed_over:
                operation.warn(
                    f"Could not delete the image builder of '{builder.kind}' nodes. "
                    f"To try again: {CommandLine('setup', cluster.name)}"
                )
        operation.save()
        relax_budget(operation)

    def _count(self, kind: str, end: float) -> None:
        """Count a builder's time. It may have powered itself off while this computer was asleep."""
        operation, certainty = self._operation, Certainty.KNOWN
        if end > self._plan.deadline and not bills_stopped(operation.context.provider):
            end, certainty = self._plan.deadline, Certainty.LIKELY
        operation.cluster = note_builder_stop(operation.cluster, kind, end, certainty)

    def _announce(self, hardware: Mapping[str, Mapping[str, Json]]) -> None:
        """Give the schedulers the hardware of the kinds on which no worker has measured it."""
        operation, context = self._operation, self._operation.context
        known = {node.kind for node in operation.cluster.nodes if node.state in SET_UP}
        if hardware.keys() <= known:
            return

        def tell(event: Event) -> None:
            if isinstance(event, Warned):
                operation.tell(event)

        try:
            job = make_setup_job(operation.cluster, context)
            kinds = {
                kind: {**size, "measured": hardware.get(kind, {})} for kind, size in job.kind_vars.items()
            }
            volumes = attach_volumes(operation, find_server(operation.cluster, context))
            result = context.setup.announce_hardware(replace(job, kind_vars=kinds, volumes=volumes), tell)
            problem = (
                "; ".join(f"{name}: {failure}" for name, failure in result.failures.items()) or result.error
            )
        except ElastiClusterError as error:
            problem = error.message
        if problem:
            operation.warn(
                f"Could not describe the workers' hardware to the scheduler: {problem}\n"
                f"To check the cluster: {CommandLine('setup', operation.cluster.name)}"
            )

    def _delete_outdated(self, waiting: Collection[str]) -> None:
        """Keep the fallbacks of the kinds that are `waiting` for a new image."""
        operation, outdated = self._operation, [image.id for image in self._plan.outdated]
        needed = [image.id for image in self._plan.fallbacks if image.tags.kind in waiting]
        reasons = dict.fromkeys(needed, "Workers boot from it until its replacement is ready.")
        if ids := [image for image in outdated if image not in needed]:
            errors = operation.context.provider.remove_images(ids)
            reasons |= {image: error.message for image, error in errors.items()}
        for image in outdated:
            if image in reasons:
                operation.note(
                    f"The outdated worker image {image} is kept until the next `setup` or `stop`. "
                    f"{reasons[image]}"
                )
            else:
                operation.note(f"Deleted the outdated worker image {image}.")
