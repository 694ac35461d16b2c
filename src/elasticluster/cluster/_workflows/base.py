"""The steps that all workflows that start or configure nodes share."""

from __future__ import annotations

import contextlib
import logging
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path
from typing import Generic, TypeVar

from elasticluster.cluster._core.draft import Draft
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._installation import hooks
from elasticluster.cluster._steps.hosts import HostChanges
from elasticluster.cluster._workflows.edit_report import EditReport
from elasticluster.cluster._workflows.edits import Edits, Scope, plan_edits
from elasticluster.cluster._workflows.setup_log import SetupLog
from elasticluster.config.source import TemplateSource
from elasticluster.engine.configure import StartOptions
from elasticluster.engine.events import Event, Notice, Warned, ignore
from elasticluster.engine.plan import StartPlan
from elasticluster.exceptions import (
    CloudProviderError,
    ClusterNotReady,
    ConfirmationRefused,
    KeyAgentError,
    KeyFileError,
    SetupProviderError,
    UsageError,
)
from elasticluster.model import Report
from elasticluster.state.keys import check_login

__all__ = ["Plan", "StartOptions", "Workflow", "build_not_ready_error"]

log = logging.getLogger("elasticluster")


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """A change that has passed its checks.

    Attributes:
        draft: the cluster with the template edits that will be stored.
        hosts: the changes to existing hosts, which need consent.
        instances: the instances to create and resume; empty unless this is a dry run or claims hosts.
    """

    draft: Draft
    hosts: HostChanges = field(default_factory=HostChanges)
    instances: StartPlan = field(default_factory=StartPlan)


_PlanT = TypeVar("_PlanT", bound=Plan)


class Workflow(ABC, Generic[_PlanT]):
    """One change to a cluster. Progress goes to the cluster's listener.

    Args:
        apply_edits: whether to apply template edits. They are never applied to a cluster whose providers were
            passed as objects.

    Attributes:
        log_path: the log that :meth:`apply` wrote, unless it was deleted with the cluster.
        change_flavors: whether the user has confirmed the flavor changes in :attr:`edits`.
        overrides: the values to store instead of the cluster's overrides, if any.
    """

    scope: Scope

    def __init__(
        self, handle: Handle, options: StartOptions | None = None, *, apply_edits: bool = True
    ) -> None:
        self.handle = handle
        self.options = options or StartOptions()
        self.log_path: Path | None = None
        self.change_flavors = False
        self.overrides: Mapping[str, str] | None = None
        self._applies_edits = apply_edits and not handle.providers.supplied

    @cached_property
    def edits(self) -> Edits:
        """The cluster's differences from its template."""
        source, full_setup = self._template_source, self._is_full_setup
        return plan_edits(self.handle, source, self.scope, full_setup=full_setup, overrides=self.overrides)

    @property
    def _template_source(self) -> TemplateSource | None:
        return self.handle.creator if self._applies_edits and self.handle.stored else None

    @property
    def stops_on_failure(self) -> bool:
        """Whether the new nodes are destroyed if too few are usable."""
        chosen = self.options.stop_on_failure
        return self.edits.draft.record.start_failure == "stop" if chosen is None else chosen

    @property
    def _is_full_setup(self) -> bool:
        from elasticluster.setup.arguments import has_filters

        return self.options.configure and not (self.scope.resizes or has_filters(self.options.extra_args))

    def report_edits(self) -> EditReport:
        return EditReport(
            self.edits, self.scope, full_setup=self._is_full_setup, change_flavors=self.change_flavors
        )

    @abstractmethod
    def plan(self, *, dry_run: bool = False) -> _PlanT:
        """Check the change and describe it, without changing anything.

        :meth:`apply` begins with the cloud's preflight checks, so they run here only if `dry_run` is set or
        the plan depends on them.
        """

    @contextlib.contextmanager
    def _approved_plan(self, *, change_hosts: bool) -> Iterator[_PlanT]:
        """Yield the plan to a caller that cannot prompt, keeping the cluster locked until it is applied."""
        with self.handle.lock() if self.handle.stored else contextlib.nullcontext():
            edits = self.report_edits()
            if edits.skipped:
                self._warn(edits.format())
            elif edits.applied:
                self.handle.listener(Notice(edits.format()))
            plan = self.plan()
            if plan.hosts and not change_hosts:
                raise ConfirmationRefused(
                    "\n".join(["Changing existing hosts needs your consent.", *plan.hosts.describe()]),
                    hint="Nothing was changed. To make these changes, pass `change_hosts=True`.",
                )
            yield plan

    def _warn(self, text: str) -> None:
        if self.handle.listener is ignore:
            log.warning("%s", text)
        else:
            self.handle.listener(Warned(text))

    def _check_locally(self, draft: Draft) -> None:
        """Run the same checks as ``config check``, and validate the extra Ansible arguments."""
        from elasticluster.setup.arguments import check_arguments, require_usable_mode

        record, options, creator = draft.record, self.options, self.handle.creator
        if creator and not self.handle.providers.supplied:
            creator.check(record, configure=options.configure)
        if record.setup.type == "ansible" and (problem := check_arguments(options.extra_args)):
            raise UsageError(f"Invalid arguments after `--`: {problem}.")
        if options.configure:
            require_usable_mode(record.setup, options.extra_args)
        if options.configure and not self.scope.resizes:
            hooks.check(self.handle, draft)

    def _check_agent(self) -> None:
        """Raise KeyAgentError, which has its own exit code. `start` lists it as a configuration error."""
        login = self.handle.record.login
        try:
            if login.names_key:
                check_login(login)
        except KeyAgentError:
            raise
        except KeyFileError:
            return  # the template check reports it with its location

    def _logged(self, action: Callable[[], Report]) -> Report:
        """Call `action`, writing its progress and result to the cluster's log."""
        handle, listener = self.handle, self.handle.listener
        setup_log = SetupLog(handle.store, handle.name)

        def listen(event: Event) -> None:
            setup_log.listen(event)
            listener(event)

        try:
            handle.listener = listen
            report = action()
            setup_log.write_report(report)
        except BaseException as error:
            setup_log.write(f"Aborted by {type(error).__name__}", str(error))
            self.log_path = setup_log.close()
            if self.log_path and isinstance(error, CloudProviderError | SetupProviderError):
                error.add_note(f"Full log: {self.log_path}")
            raise
        finally:
            handle.listener = listener
        self.log_path = setup_log.close()
        return report


def build_not_ready_error(report: Report, log_path: Path | None = None, problem: str = "") -> ClusterNotReady:
    lines = [f"  {name}: {failure}" for name, failure in report.lost.items()]
    lines += [f"Full log: {log_path}"] if log_path else []
    message = problem or f"Cluster '{report.cluster.name}' is not ready: {report.error}."
    error = ClusterNotReady(message, hint="\n".join(lines))
    error.report = report
    return error
