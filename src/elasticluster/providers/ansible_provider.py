"""The Ansible setup provider."""

from __future__ import annotations

import shlex
from collections.abc import Collection, Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import replace
from pathlib import Path
from typing import Any

from elasticluster._keys.key import Key
from elasticluster.engine.events import Listener, Warned, ignore
from elasticluster.engine.interfaces.demand import Demand
from elasticluster.engine.interfaces.holds import HeldJob, HoldAction
from elasticluster.engine.interfaces.hosts import Footprint
from elasticluster.engine.interfaces.jobs import JobReport
from elasticluster.engine.interfaces.limits import PowerOffRules, Probe
from elasticluster.engine.interfaces.systems import BATCH, Ask, SizeLookup, StoredData, SystemStatus
from elasticluster.engine.ports import LogCommand, SetupJob, SetupProvider
from elasticluster.engine.wait import SystemClock
from elasticluster.model import ClusterRecord, Json, NodeRecord, Page, SetupResult
from elasticluster.providers.base import AbstractSetupProvider
from elasticluster.providers.registry import get_capabilities
from elasticluster.setup import demand, holds, jobs, secrets, usage
from elasticluster.setup.activity import list_activity_probes
from elasticluster.setup.bake import (
    announce_hardware,
    image_digest,
    install_packages,
    list_packages,
    restrict_to_cacheable,
)
from elasticluster.setup.causes import CauseTracker
from elasticluster.setup.check import check_setup, check_sizes, find_problems, iter_variable_warnings
from elasticluster.setup.footprint import list_footprints
from elasticluster.setup.home import find_home_server
from elasticluster.setup.installed import ansible_playbook
from elasticluster.setup.inventory import group_members, is_provided_by_nodes
from elasticluster.setup.logs import list_log_commands
from elasticluster.setup.members import leave_services, list_stored_data, query_jobs_by_node, query_refusals
from elasticluster.setup.power_off import collect_power_off_rules
from elasticluster.setup.progress import ProgressEstimator
from elasticluster.setup.releases import check_releases
from elasticluster.setup.runner import configure_nodes, inventory_path, stand_by
from elasticluster.setup.settings import MODES, Settings, custom_playbook
from elasticluster.setup.status import query_statuses

SETUP_KEYS = (
    Key("playbook_path", "path", help="custom playbook to run instead of the bundled one"),
    Key("before", "path", help="playbook to run before the main playbook"),
    Key("after", "path", help="playbook to run after the main playbook"),
    Key(
        "setup_mode",
        "str",
        choices=MODES,
        help="where Ansible runs: on your computer (`push`) or on each worker (`pull`). With `auto`, the "
        "default, ElastiCluster chooses",
    ),
    Key(
        "storage_path", "folder", help="directory in which to save Ansible's inventory, which lists the nodes"
    ),
    Key("ansible_command", "str", help="command to run instead of ansible-playbook"),
    Key("ansible_extra_args", "str", help="extra arguments for ansible-playbook, with shell quoting"),
    Key("ansible_module_dir", "folder", help="directory of extra Ansible modules"),
)
"""Keys of ``[setup/NAME]``, besides groups and variables. Any other ``ansible_NAME`` is exported to Ansible
as ``ANSIBLE_NAME``, and set as a variable of that name on all nodes."""

_OWN_KEYS = frozenset(key.name for key in SETUP_KEYS)


def _absolute_path(path: str | None) -> str:
    return str(Path(path).expanduser().absolute()) if path else ""


class AnsibleSetupProvider(AbstractSetupProvider, SetupProvider):
    """Configures the nodes of a cluster with Ansible.

    Args:
        groups: Ansible groups by node kind: ``{'frontend': ['slurm_master'], …}``.
        playbook_path: playbook to run; defaults to the bundled playbook.
        environment_vars: variables by node kind: ``{'compute': {'name': 'value'}, …}``.
        storage_path: directory for the inventory; by default the inventory is deleted after the run.
        sudo: whether to run tasks with sudo.
        sudo_user: the user to become.
        ansible_module_dir: directory of extra Ansible modules. A boolean is ignored, because version 1.3
            took ``slow_but_safer`` in this position.
        **extra_conf: ``before``, ``after``, ``setup_mode``, ``ansible_command``, ``ansible_extra_args``
            as in :data:`SETUP_KEYS`, and other ``ansible_*`` settings.

    Attributes:
        groups: Ansible groups by node kind.
        environment: variables by node kind.
    """

    HUMAN_READABLE_NAME = "Ansible"

    def __init__(
        self,
        groups: Mapping[str, Sequence[str]],
        playbook_path: str | None = None,
        environment_vars: Mapping[str, Mapping[str, Json]] | None = None,
        storage_path: str | None = None,
        sudo: bool = True,  # noqa: FBT001, FBT002 - documented signature
        sudo_user: str = "root",
        ansible_module_dir: str | bool | None = None,  # noqa: FBT001 - 1.3 had a boolean here
        **extra_conf: Any,
    ) -> None:
        self.groups: dict[str, Any] = {kind: list(names) for kind, names in groups.items()}
        if self.init_arguments.get("groups") is groups:  # store later changes with the cluster
            self.init_arguments = {**self.init_arguments, "groups": self.groups}
        self.environment = {kind: dict(variables) for kind, variables in (environment_vars or {}).items()}
        self._settings = Settings(
            groups=self.groups,
            kind_vars=self.environment,
            playbook=custom_playbook(_absolute_path(playbook_path)),
            before=_absolute_path(extra_conf.get("before")),
            after=_absolute_path(extra_conf.get("after")),
            become=sudo,
            become_user=sudo_user,
            ansible={
                name: str(value)
                for name, value in extra_conf.items()
                if name.startswith("ansible_") and name not in _OWN_KEYS
            },
            command=tuple(shlex.split(extra_conf.get("ansible_command") or "")),
            extra_args=tuple(shlex.split(extra_conf.get("ansible_extra_args") or "")),
            library="" if isinstance(ansible_module_dir, bool) else _absolute_path(ansible_module_dir),
            storage_path=_absolute_path(storage_path),
            mode=extra_conf.get("setup_mode") or "auto",
        )

    def setup_cluster(self, cluster: Any, extra_args: Sequence[str] = ()) -> bool:
        """Configure all nodes of a cluster. This method is idempotent.

        Args:
            cluster: the :class:`elasticluster.cluster.Cluster` to configure.
            extra_args: extra arguments for ``ansible-playbook``.

        Returns:
            True if every node was configured and all health checks passed.

        Raises:
            AnsibleError: a playbook is missing or cannot be read.
        """
        job = cluster.setup_job()
        result = self.setup(replace(job, extra_args=(*job.extra_args, *extra_args)), ignore)
        return not result.failures and not result.error

    def resume_cluster(self, cluster: Any, extra_args: Sequence[str] = ()) -> bool:
        """Configure a cluster after a pause. Equivalent to :meth:`setup_cluster`."""
        return self.setup_cluster(cluster, extra_args)

    def cleanup(self, cluster: Any = None) -> None:
        """Delete the cluster's saved inventory, if any."""
        path = inventory_path(self._settings, cluster.name) if cluster else None
        if path:
            path.unlink(missing_ok=True)

    def check(self, cluster: ClusterRecord) -> None:
        if not self._settings.command:
            ansible_playbook()
        check_setup(self._settings, cluster, cloud_shares_home=lambda: _cloud_shares_home(cluster))

    def check_images(self, images: Mapping[str, Mapping[str, str]]) -> None:
        check_releases(self._settings, images)

    def check_sizes(self, cluster: ClusterRecord, get_size: SizeLookup) -> None:
        check_sizes(self._settings, cluster, get_size)

    def least_memory(self, kind: str) -> int:
        systems = (
            () if self._settings.playbook else self._settings.catalog.find_systems(self.groups.get(kind, ()))
        )
        return max((system.memory_mb for system in systems), default=0)

    def needs_kernel(self, kind: str) -> str:
        catalog = self._settings.catalog
        groups = () if self._settings.playbook else catalog.expand_aliases(self.groups.get(kind, ()))
        known = [group for group in groups if group in catalog.groups]
        return next((group for group in known if catalog.groups[group].groups[group].own_kernel), "")

    def problems(self, cluster: ClusterRecord) -> list[str]:
        """Return the errors in the cluster's setup configuration."""
        return find_problems(self._settings, cluster, cloud_shares_home=lambda: _cloud_shares_home(cluster))

    def make_secrets(self, cluster: ClusterRecord) -> Mapping[str, str]:
        required = {name for system in self._settings.systems for name in system.secrets}
        return secrets.make(required.union(secrets.REQUIRED_SECRETS) - cluster.secrets.keys())

    def home_server(self, job: SetupJob) -> str:
        return (
            find_home_server(self._settings, job.cluster) if is_provided_by_nodes("shared_home", job) else ""
        )

    def busy(self, job: SetupJob, tell: Listener) -> Mapping[str, str]:
        return query_jobs_by_node(self._settings, job)

    def status(self, cluster: ClusterRecord, ask: Ask) -> Sequence[SystemStatus]:
        return query_statuses(self._settings, cluster, ask)

    def query_demand(self, cluster: ClusterRecord, ask: Ask) -> Sequence[Demand]:
        return demand.query_demand(self._settings, cluster, ask)

    def close_nodes(self, cluster: ClusterRecord, ask: Ask, names: Collection[str]) -> Collection[str]:
        return demand.close_nodes(self._settings, cluster, ask, names)

    def reopen_nodes(self, cluster: ClusterRecord, ask: Ask, names: Collection[str]) -> None:
        demand.reopen_nodes(self._settings, cluster, ask, names)

    def requeue_lost_jobs(self, cluster: ClusterRecord, ask: Ask) -> list[str]:
        return demand.requeue_lost_jobs(self._settings, cluster, ask)

    def report_jobs(
        self, cluster: ClusterRecord, ask: Ask, since: Mapping[str, int], seconds: float
    ) -> Sequence[JobReport]:
        """Ask each batch system for its unfinished jobs and those that ended since its time in `since`."""
        return usage.report_jobs(self._settings, cluster, ask, since, seconds)

    def list_logs(self, cluster: ClusterRecord, node: NodeRecord) -> Sequence[LogCommand]:
        """Return the commands that print the logs of a node's services and of their controllers."""
        return [*list_log_commands(self._settings, cluster, node)]

    def control_holds(
        self, cluster: ClusterRecord, ask: Ask, action: HoldAction, jobs: Collection[HeldJob]
    ) -> Sequence[HeldJob]:
        """Hold, list or release the jobs that must not restart by themselves."""
        return holds.control_holds(self._settings, cluster, ask, action, jobs)

    def find_job_script(self, cluster: ClusterRecord) -> tuple[str, Path] | None:
        """Return the node that accepts jobs and its role's ``files/job.py``, if there is one."""
        return jobs.find_job_script(self._settings, cluster)

    def list_directives(self, job_script: Path) -> Sequence[str]:
        """Return the prefixes, such as ``#PBS``, that the role with this ``files/job.py`` declares."""
        return jobs.list_directives(self._settings, job_script)

    def pages(self, cluster: ClusterRecord) -> Sequence[Page]:
        members = group_members([node for node in cluster.nodes if node.staying], self._settings)
        return [
            Page(
                name=name,
                node=node,
                port=page["port"],
                path=page["path"],
                loopback=page["loopback"],
                token=cluster.secrets.get(page["token"], ""),
            )
            for system in self._settings.systems
            for name, page in system.pages.items()
            for node in members[page["group"]]
        ]

    def scheduler(self, cluster: ClusterRecord, ask: Ask) -> SystemStatus | None:
        """Return the status of the first batch system; None if there is none."""
        return next((system for system in self.status(cluster, ask) if system.kind == BATCH), None)

    def list_activity_probes(self, cluster: ClusterRecord) -> Sequence[Probe]:
        """Return the commands that nodes run to check for jobs before pausing an idle cluster."""
        return [*list_activity_probes(self._settings, cluster)]

    def list_power_off_rules(self, cluster: ClusterRecord) -> Mapping[str, PowerOffRules]:
        """Return how the schedulers on each node kind are shut down at a spending limit."""
        kinds = {node.kind for node in cluster.nodes}
        return {kind: collect_power_off_rules(self._settings, kind) for kind in kinds}

    def list_data(self, cluster: ClusterRecord) -> Sequence[StoredData]:
        return list_stored_data(self._settings, cluster)

    def list_footprints(self, cluster: ClusterRecord) -> Mapping[str, Footprint]:
        """Return what setup changes on each node, by node name."""
        return list_footprints(self._settings, cluster)

    def find_refusals(self, job: SetupJob) -> Mapping[str, str]:
        return query_refusals(self._settings, job)

    def leave(self, job: SetupJob, tell: Listener) -> SetupResult:
        return leave_services(self._settings, job, tell, SystemClock())

    def announce_hardware(self, job: SetupJob, tell: Listener) -> SetupResult:
        """Give the controllers the hardware that was measured on image builders."""
        return announce_hardware(self._settings, job, tell)

    def image_key(self, kind: str) -> str:
        return image_digest(self._settings, kind)

    def list_packages(self, kind: str) -> Collection[str]:
        """Return the entries of a node kind's package lists, which :meth:`image_key` does not cover."""
        return list_packages(self._settings, kind)

    def has_before_playbook(self) -> bool:
        """Return whether a playbook of the user's runs before the software is installed."""
        return bool(self._settings.before)

    def restrict_to_cacheable(self) -> SetupProvider | None:
        """Return a provider that installs only the software that may be cached, or None if there is none."""
        settings = restrict_to_cacheable(self._settings)
        if settings is None:
            return None
        restricted = AnsibleSetupProvider(settings.groups)
        restricted._settings = settings
        return restricted

    def bake(self, job: SetupJob, tell: Listener) -> SetupResult:
        return install_packages(self._settings, job, tell)

    def stand_by(self, cluster: ClusterRecord) -> AbstractContextManager[None]:
        """Load Ansible in the background, for a setup of `cluster` inside the ``with`` block."""
        return stand_by(self._settings, cluster)

    def setup(self, job: SetupJob, tell: Listener) -> SetupResult:
        if not job.cluster.setup.section:  # a template's warnings are shown when it is read
            for text in iter_variable_warnings(
                self._settings, {spec.image_user for spec in job.cluster.specs}
            ):
                tell(Warned(text))
        progress = ProgressEstimator([system.name for system in self._settings.systems], tell)
        causes = CauseTracker(self._settings, job.cluster, progress.listen)
        return causes.explain(configure_nodes(self._settings, job, causes.listen))


def _cloud_shares_home(cluster: ClusterRecord) -> bool:
    return bool(cluster.cloud.type) and get_capabilities(cluster.cloud).shares_home
