"""Makes clusters, providers and repositories as a configuration says."""

from __future__ import annotations

import contextlib
import fnmatch
import logging
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from functools import cache, cached_property
from os import PathLike, fspath
from pathlib import Path
from types import ModuleType
from typing import TYPE_CHECKING, Any, TypeAlias, TypeVar

from elasticluster.conf.clouds import place_of, secret_names, stored_form, with_secrets
from elasticluster.config.default import DEFAULT_PATH, deploy_default
from elasticluster.exceptions import ClusterConflict, ClusterNotFound, ConfigurationError, UsageError

if TYPE_CHECKING:
    from elasticluster.cluster import Cluster
    from elasticluster.config.differences import Difference
    from elasticluster.config.problems import Problem
    from elasticluster.config.tables import SetupSchema, SetupTable
    from elasticluster.config.templates import Configuration, Template, TemplateSummary
    from elasticluster.model import ComponentRef, NodeSpec
    from elasticluster.providers import AbstractCloudProvider, AbstractSetupProvider
    from elasticluster.repository import MultiDiskRepository, SqlRepository

log = logging.getLogger("elasticluster")

_T = TypeVar("_T")

ConfigFiles: TypeAlias = "str | PathLike[str] | Iterable[str | PathLike[str]]"

DEFAULT_STORAGE_PATH = "~/.elasticluster/storage"
DEFAULT_STORAGE_TYPE = "json"


def make_creator(configfiles: ConfigFiles, storage_path: str | None = None) -> Creator:
    """Return a creator for one or several configuration files.

    Later files win. With each ``PATH``, the files ``PATH.d/*.conf`` are read.

    Args:
        configfiles: one path or several.
        storage_path: None: the path in the configuration, or the default.
    """
    paths = [configfiles] if isinstance(configfiles, (str, PathLike)) else list(configfiles)
    return Creator(lambda: _read([fspath(path) for path in paths]), storage_path)


def open_creator(config: str | None, storage_path: str | None, say: Callable[[str], None]) -> Creator:
    """Return a creator for the command line; a new user gets the default configuration file."""
    if config is None and deploy_default():
        say(f"Deploying default configuration file to {Path(DEFAULT_PATH).expanduser()}")
    return Creator(lambda: _read([config or DEFAULT_PATH]), storage_path)


def _read(paths: Sequence[str]) -> Configuration:
    from elasticluster.config.templates import Configuration

    return Configuration.read(*paths, **schema())


def schema() -> dict[str, Any]:
    """Return the keyword arguments that tell a configuration about providers.

    Providers are imported on use: `list` needs none.
    """
    clouds = _Tables(lambda: _registry().cloud_names(), lambda name: _registry().cloud_tables(name))
    return {"providers": clouds, "setups": _Tables(lambda: _registry().setup_names(), _setup_table)}


def _registry() -> ModuleType:
    from elasticluster.providers import registry

    return registry


def _setup_table(name: str) -> SetupTable | None:
    from elasticluster.config.tables import SetupTable

    keys = _registry().setup_keys(name)
    if keys is None:
        return None
    if name != "ansible":
        return SetupTable(keys)
    from elasticluster.setup.arguments import located

    return SetupTable(keys, _setup_schema, located, _roles_beside)


def _roles_beside(folder: Path) -> Mapping[str, str]:
    """Return the setting that finds the user's own roles in the folder `roles` beside the configuration."""
    from elasticluster.setup.settings import ROLE_FOLDERS

    roles = folder.absolute() / "roles"
    return {ROLE_FOLDERS: str(roles)} if roles.is_dir() else {}


def _setup_schema(values: Mapping[str, Any]) -> SetupSchema:
    from elasticluster.setup.schema import SetupSchema
    from elasticluster.setup.settings import ROLE_FOLDERS, Settings, own_playbook

    playbook, before, after = (
        own_playbook(values.get(key, "")) for key in ("playbook_path", "before", "after")
    )
    roles = {ROLE_FOLDERS: values[ROLE_FOLDERS]} if ROLE_FOLDERS in values else {}
    return SetupSchema(Settings(groups={}, playbook=playbook, before=before, after=after, ansible=roles))


class _Tables(Mapping[str, _T]):
    """Tables of keys by provider; a provider's module is imported when its table is looked up.

    Args:
        list_names: returns the installed providers; called once, as it searches all packages.
        load: returns the table of one of them, or of a class ``package.module:Class``.
    """

    def __init__(self, list_names: Callable[[], list[str]], load: Callable[[str], _T]) -> None:
        self._list_names = list_names
        self._load = cache(load)

    @cached_property
    def _names(self) -> list[str]:
        return self._list_names()

    def __getitem__(self, name: str) -> _T:
        if ":" not in name and name not in self._names:
            raise KeyError(name)
        return self._load(name)

    def __iter__(self) -> Iterator[str]:
        return iter(self._names)

    def __len__(self) -> int:
        return len(self._names)


class Creator:
    """Makes clusters, providers and repositories as a configuration says.

    Its methods raise :class:`ConfigurationError` if a configuration file, or the template that they need,
    is missing or wrong.

    Args:
        conf: a dictionary as :func:`load_config_files` returns it, or a function that reads the
            configuration; it is called on first use.
        storage_path: folder or database of clusters; None: the one in the configuration, or the default.
        storage_type: format of new clusters: ``json``, ``yaml`` or ``pickle``; None: same.
    """

    DEFAULT_STORAGE_PATH = DEFAULT_STORAGE_PATH
    DEFAULT_STORAGE_TYPE = DEFAULT_STORAGE_TYPE

    def __init__(
        self,
        conf: Mapping[str, Any] | Callable[[], Configuration],
        storage_path: str | None = None,
        storage_type: str | None = None,
    ) -> None:
        self._conf = conf
        self._storage_path = storage_path
        self._storage_type = storage_type
        self._warned: set[Problem] = set()

    @cached_property
    def configuration(self) -> Configuration:
        if callable(self._conf):
            return self._conf()
        from elasticluster.conf._dictionary import from_dictionary

        return from_dictionary(self._conf, **schema())

    @cached_property
    def cluster_conf(self) -> dict[str, Any]:
        """All valid templates as a dictionary, with values by their types.

        ``{TEMPLATE: {"setup": {…}, "cloud": {…}, "login": {…}, "cluster": {…}, "nodes": {KIND: {…}}}}``

        A warning is logged for each of the others. If none is valid, this raises an error with all problems.
        """
        from elasticluster.conf._dictionary import to_dictionary
        from elasticluster.config.problems import failure, in_order

        names = self.configuration.template_names()
        problems = {name: self.configuration.problems(name) for name in names}
        valid = [name for name in names if not problems[name]]
        if names and not valid:
            raise failure(in_order(problem for found in problems.values() for problem in found))
        for name in filter(problems.get, names):
            log.warning("Template '%s' is left out:\n%s", name, "\n".join(map(str, problems[name])))
        for problem in self.configuration.unmatched:
            self._warn(problem)
        return to_dictionary(self.configuration, valid)

    @property
    def storage_path(self) -> str:
        """Folder, or URL of the database, in which clusters are stored."""
        if self._storage_path:
            return self._storage_path
        storage = self.configuration.storage()
        for warning in storage.warnings:
            self._warn(warning)
        return storage.path or DEFAULT_STORAGE_PATH

    def create_repository(self) -> MultiDiskRepository | SqlRepository:
        """Return the repository at :attr:`storage_path`."""
        from elasticluster.config.values import is_database
        from elasticluster.repository import MultiDiskRepository, SqlRepository

        try:
            in_database = is_database(self.storage_path)
        except ValueError as exc:
            raise ConfigurationError(f"Clusters cannot be stored there: {exc}.") from exc
        if in_database:
            return SqlRepository(self.storage_path)
        return MultiDiskRepository(
            self.storage_path,
            lambda: self._storage_type or self.configuration.storage().type or DEFAULT_STORAGE_TYPE,
        )

    def list_templates(self, patterns: Collection[str] = ()) -> list[TemplateSummary]:
        """Return the templates whose name matches any of the patterns; all if there are none."""
        return [
            summary
            for summary in self.configuration.summaries()
            if not patterns or any(fnmatch.fnmatchcase(summary.name, pattern) for pattern in patterns)
        ]

    def create_cloud_provider(self, cluster_template: str) -> AbstractCloudProvider:
        """Return the cloud provider of a template."""
        from elasticluster.providers.registry import make_cloud_provider

        return make_cloud_provider(self._usable(cluster_template).cloud)

    def cloud_providers(self) -> list[AbstractCloudProvider]:
        """Return the providers of all usable cloud sections; a warning is logged for a wrong section."""
        from elasticluster.providers.registry import make_cloud_provider

        found = []
        for name in self.configuration.usable_cloud_names():
            try:
                found.append(make_cloud_provider(self.configuration.cloud(name)))
            except ConfigurationError as error:
                log.warning("%s", error)
        return found

    def create_setup_provider(self, cluster_template: str, name: str | None = None) -> AbstractSetupProvider:
        """Return the setup provider of a template; `name` has no effect."""
        from elasticluster.providers.registry import make_setup_provider

        return make_setup_provider(self._usable(cluster_template).setup)

    def create_cluster(
        self,
        template: str,
        name: str | None = None,
        cloud: AbstractCloudProvider | None = None,
        setup: AbstractSetupProvider | None = None,
        *,
        counts: Mapping[str, int] | None = None,
    ) -> Cluster:
        """Return a new cluster with its nodes; nothing is started or stored.

        Args:
            template: name of a ``[cluster/NAME]`` section.
            name: name of the cluster; default: that of the template.
            cloud: used instead of the template's cloud provider.
            setup: used instead of the template's setup provider.
            counts: numbers of nodes by kind, instead of the template's.

        Raises:
            UsageError: the template has no such kind of nodes.
        """
        from elasticluster.cluster import Cluster

        wanted = self._usable(template).with_counts(counts or {})
        cluster = Cluster(
            name or template,
            repository=self.create_repository(),
            start_timeout=wanted.start_timeout,
            template=template,
            ssh_to=wanted.ssh_to,
            **wanted.extra,
        )
        stored = stored_form(wanted.cloud)
        cluster.describe(cloud=stored, setup=wanted.setup, login=wanted.login, access=wanted.cloud)
        cluster.update_config({"start_failure": wanted.start_failure})
        for kind, nodes in wanted.kinds.items():
            cluster.nodes[kind] = []
            cluster.add_specified(nodes.spec, nodes.count, nodes.min_count)
        if cloud is not None:
            cluster.cloud_provider = cloud
        if setup is not None:
            cluster.setup_provider = setup
        return cluster

    def node_specs(self, template: str) -> dict[str, NodeSpec]:
        """Return the nodes of each kind as a template describes them, also of kinds with 0 nodes."""
        return {kind: nodes.spec for kind, nodes in self._usable(template).kinds.items()}

    def specs_to_grow(
        self, cluster: Cluster, kinds: Collection[str], template: str | None = None
    ) -> dict[str, NodeSpec]:
        """Return the specification of new nodes by kind.

        Args:
            cluster: the cluster to grow.
            kinds: kinds of the new nodes.
            template: where the new nodes are described; None: they are like the newest node of their kind,
                or, if there is none, as the cluster's own template says.

        Raises:
            ClusterConflict: `template` is for another cloud.
            UsageError: a template has no such kind of nodes.
        """
        if template:
            wanted = self._usable(template)
            _refuse_foreign(cluster, wanted)
            return _specs_of(wanted, kinds)
        newest = {kind: nodes[-1].record.spec for kind, nodes in cluster.nodes.items() if nodes}
        copied = {kind: newest[kind] for kind in kinds if kind in newest and newest[kind].image_id}
        others = [kind for kind in kinds if kind not in copied]
        return copied | (self._own_specs(cluster, others) if others else {})

    def _own_specs(self, cluster: Cluster, kinds: Collection[str]) -> dict[str, NodeSpec]:
        name = cluster.template
        own = self._usable(name) if name in self.configuration.template_names() else None
        if own is None or not own.kinds.keys() >= set(kinds):
            says = "says nothing of such nodes" if own else "is not in the configuration"
            raise UsageError(
                f"Cluster '{cluster.name}' has no node of kind {', '.join(map(repr, kinds))} to make others "
                f"like, and its template '{name}' {says}.",
                hint="Name a template that describes them with `--template`.",
            )
        return _specs_of(own, kinds)

    def load_cluster(self, cluster_name: str) -> Cluster:
        """Return a stored cluster; one without providers gets those of its template.

        Secrets of its cloud that are not stored with it are taken from the cloud's section.

        Raises:
            ClusterNotFound: the hint lists the clusters there are.
            StateError: what is stored cannot be read.
        """
        repository = self.create_repository()
        try:
            cluster = repository.get(cluster_name)
        except ClusterNotFound as error:
            names = repository.names()
            hint = f"Clusters: {', '.join(names)}." if names else "No clusters were started yet."
            raise ClusterNotFound(f"There is no cluster '{cluster_name}'.", hint=hint) from error
        record = cluster.record
        if not record.cloud.type:
            self._add_providers(cluster)
        elif record.cloud.section:
            with contextlib.suppress(ConfigurationError):  # without secrets it can still be looked at
                access = with_secrets(record.cloud, self.configuration)
                cluster.describe(cloud=record.cloud, setup=record.setup, login=record.login, access=access)
        return cluster

    def _add_providers(self, cluster: Cluster) -> None:
        """Complete a cluster that the original ElastiCluster stored, without providers, from its template.

        Its host keys were stored by address only; OpenSSH looks for names.
        """
        _name_hosts(cluster)
        try:
            self.update(cluster)
        except ConfigurationError as error:
            log.warning("Cluster '%s' has no cloud provider: %s", cluster.name, error)

    def update(self, cluster: Cluster) -> tuple[Difference, ...]:
        """Copy those values of its template to a stored cluster that may change while it exists.

        Returns:
            where the cluster differed from its template, and where it still does; empty if the template is
            gone.

        Raises:
            ClusterConflict: the template is for another cloud now, and the cluster has machines on the old.
        """
        from elasticluster.config.differences import differences, least_numbers
        from elasticluster.engine.losses import FORMER_GROUPS, find_former_groups

        if cluster.template not in self.configuration.template_names():
            return ()
        template = self._usable(cluster.template)
        _refuse_another_cloud(cluster, template.cloud)
        secrets = {*secret_names(template.cloud), *self.configuration.secret_names(template.name)}
        found = differences(cluster.record, template, secrets)
        min_nodes = least_numbers(cluster.record, template)
        former = find_former_groups(cluster.record, template.setup.args.get("groups", {}))
        if former or FORMER_GROUPS in cluster.record.extra:
            cluster.update_extra({FORMER_GROUPS: former})
        stored, login = stored_form(template.cloud), cluster.record.login
        cluster.describe(cloud=stored, setup=template.setup, login=login, access=template.cloud)
        cluster.update_config(
            {
                "ssh_to": template.ssh_to,
                "start_timeout": template.start_timeout,
                "start_failure": template.start_failure,
                "ssh_proxy_command": template.login.proxy_command,
                "ssh_probe_timeout": template.login.probe_timeout,
                "min_nodes": min_nodes,
            }
        )
        return found

    def problems(self, template: str | None = None) -> list[Problem]:
        """Return all problems of a template, or of the whole configuration.

        This includes the files and programs that it needs.
        """
        from elasticluster.conf._checks import problems

        return problems(self.configuration, template)

    def check(self, cluster: Cluster, *, configure: bool = True) -> None:
        """Check everything that can be checked before a start; a cluster without a template passes.

        Args:
            cluster: the cluster to start.
            configure: whether its nodes will be set up.

        Raises:
            ConfigurationError: it names all problems.
        """
        from elasticluster.conf._checks import of_start
        from elasticluster.config.problems import failure, in_order

        if cluster.template not in self.configuration.template_names():
            return
        template = self.configuration.template(cluster.template)
        found = of_start(self.configuration, template, cluster.record, configure=configure)
        if problems := in_order(found):
            raise failure(problems)

    def _usable(self, name: str) -> Template:
        template = self.configuration.template(name)
        if not template.cloud_available:
            raise ConfigurationError(
                f"Template '{name}' is for the cloud provider '{template.cloud.type}', "
                "which this version does not have yet.",
                hint=f"Set `provider` in the cloud section to one of: {', '.join(_registry().CLOUDS)}.",
            )
        for warning in template.warnings:
            self._warn(warning)
        return template

    def _warn(self, warning: Problem) -> None:
        """Log a warning once; those about variables without effect come from the setup provider."""
        if warning not in self._warned and warning.code != "ineffective-variable":
            self._warned.add(warning)
            log.warning("%s", warning)


def _specs_of(template: Template, kinds: Collection[str]) -> dict[str, NodeSpec]:
    counted = template.with_counts(dict.fromkeys(kinds, 0))  # refuses unknown kinds
    return {kind: counted.kinds[kind].spec for kind in kinds}


def _refuse_foreign(cluster: Cluster, template: Template) -> None:
    """Images and flavors of one cloud mean nothing on another."""
    if place_of(cluster.record.cloud) != place_of(template.cloud):
        raise ClusterConflict(
            f"Cluster '{cluster.name}' is on cloud '{cluster.record.cloud.section}', "
            f"but template '{template.name}' is for another one: '{template.cloud.section}'.",
            hint="Name a template for the same cloud.",
        )


def _name_hosts(cluster: Cluster) -> None:
    """Write the known hosts file again if a node's name is missing in it."""
    from elasticluster.ssh.hostkeys import read_known_hosts, write_known_hosts

    pinned = {node.name for node in cluster.record.nodes if node.host_keys}
    path = cluster.known_hosts_file
    known = read_known_hosts(path) if Path(path).exists() else {}
    if not known.keys() >= pinned:
        write_known_hosts(cluster.record, path)


def _refuse_another_cloud(cluster: Cluster, cloud: ComponentRef) -> None:
    """Machines on the old cloud would be lost, and cost money."""
    record = cluster.record
    if not record.cloud.type or not any(node.instance_id or node.batch for node in record.nodes):
        return
    there, here = place_of(record.cloud), place_of(cloud)
    if there != here:
        changed = [name for name in {**there, **here} if there.get(name) != here.get(name)]
        raise ClusterConflict(
            f"Cluster '{cluster.name}' has machines on cloud '{record.cloud.section}' "
            f"({_place(there, changed)}), but its template '{cluster.template}' is for another one now: "
            f"'{cloud.section}' ({_place(here, changed)}).",
            hint="Restore the previous cloud in the template to keep using this cluster, "
            "or start a second cluster with `--name`.",
        )


def _place(place: Mapping[str, object], names: Iterable[str]) -> str:
    from elasticluster.config.masking import presentable

    return ", ".join(f"{name}={presentable(name, str(place.get(name) or ''))}" for name in names)
