"""Preflight checks for `config check`, dry runs and `start`.

Errors found here include the file and line. The engine checks keys, groups and playbooks again, to cover
clusters whose template is missing or has changed.
"""

from __future__ import annotations

import contextlib
import shutil
from collections.abc import Iterator
from itertools import chain

from elasticluster.config.configuration import Configuration
from elasticluster.config.default import read_bundled
from elasticluster.config.problems import Problem, build_error, sort_problems
from elasticluster.config.tables import LIMIT_KEYS
from elasticluster.config.template import Template
from elasticluster.engine.hosts.claims import HOSTS, find_host_problems, find_host_shortage
from elasticluster.engine.interfaces.hosts import HostProvider
from elasticluster.engine.limits.checks import describe_missing_prices, describe_unsafe_power_off
from elasticluster.engine.ports import SetupProvider
from elasticluster.exceptions import AnsibleError, ConfigurationError, ElastiClusterError, KeyFileError
from elasticluster.model import ClusterRecord, Login
from elasticluster.providers.ansible_provider import AnsibleSetupProvider
from elasticluster.providers.registry import (
    check_installed,
    cloud_class,
    get_capabilities,
    make_cloud_provider,
    make_setup_provider,
    setup_class,
)
from elasticluster.setup.systems import catalog
from elasticluster.state.keys import check_login


def find_problems(configuration: Configuration, name: str | None = None) -> list[Problem]:
    """Return the errors in one template or the whole configuration, including referenced files."""
    errors = configuration.problems(name)
    warnings = {warning.message for warning in configuration.warnings(name)}  # e.g. unimplemented groups
    for template_name in configuration.template_names() if name is None else [name]:
        with contextlib.suppress(ConfigurationError):  # already in `errors`
            template = configuration.template(template_name)
            if name is None and _awaits_software(configuration, template):
                continue
            start_errors = find_start_problems(configuration, template, template.to_record())
            errors += [problem for problem in start_errors if problem.message not in warnings]
            errors += _check_identity_keys(configuration, template)
            errors += _check_frontend_settings(configuration, template)
    return sort_problems(errors)


def _awaits_software(configuration: Configuration, template: Template) -> bool:
    """Return whether this is an unedited bundled template for software that the user must supply.

    Every default configuration has one, so it is an error only for a user who selects it.
    """
    groups = chain.from_iterable(template.setup.args.get("groups", {}).values())
    if not any(system.user_supplied for system in catalog().find_systems(groups)):
        return False
    bundled = read_bundled()
    if template.name not in bundled.template_names():
        return False
    original, section = bundled.template(template.name), f"setup/{template.setup.section}"
    is_same = (template.cloud.section, template.setup.section) == (
        original.cloud.section,
        original.setup.section,
    )
    return is_same and configuration.section(section) == bundled.section(section)


def check_record(configuration: Configuration, cluster: ClusterRecord, *, configure: bool = True) -> None:
    """Raise ConfigurationError with every reason why a cluster cannot start, unless it has no template."""
    if cluster.template in configuration.template_names():
        template = configuration.template(cluster.template)
        errors = find_start_problems(configuration, template, cluster, configure=configure)
        if problems := sort_problems(errors):
            raise build_error(problems)


def find_start_problems(
    configuration: Configuration, template: Template, cluster: ClusterRecord, *, configure: bool = True
) -> Iterator[Problem]:
    """Yield the reasons why a cluster cannot start. `configure` is whether setup will run."""
    try:
        check_installed(template.cloud)
    except ConfigurationError as error:
        yield configuration.problem(f"cloud/{template.cloud.section}", "provider", _format_inline(error))
    try:
        if cluster.login.names_key and _key_paths(cluster.login) == _key_paths(template.login):
            check_login(cluster.login)
    except KeyFileError as error:
        login = configuration.section(f"cluster/{template.name}")["login"]
        yield configuration.problem(f"login/{login}", error.key, _format_inline(error))
    for message in _check_setup(cluster):
        yield configuration.problem(f"setup/{template.setup.section}", "", message)
    yield from (_check_hosts if claims_hosts(template) else _check_limits)(configuration, template)
    yield from _check_autoscaler(configuration, template)
    for program in ("ssh", "sftp") if configure else ():
        if not shutil.which(program):
            message = f"command '{program}' not found: install the OpenSSH client"
            yield configuration.problem(f"cluster/{template.name}", "", message)


def claims_hosts(template: Template) -> bool:
    """Return whether a template uses existing hosts."""
    lists_hosts = template.cloud_available and any(
        HOSTS in kind.spec.extra for kind in template.kinds.values()
    )
    return lists_hosts and issubclass(cloud_class(template.cloud.type), HostProvider)


def _check_hosts(configuration: Configuration, template: Template) -> Iterator[Problem]:
    cluster, section = template.to_record(), f"cluster/{template.name}"
    specs = {name: kind.spec for name, kind in template.kinds.items()}
    for kind, key, message in [*find_host_problems(cluster, specs)] or find_host_shortage(cluster):
        is_overridden = key in configuration.section(f"{section}/{kind}")
        yield configuration.problem(f"{section}/{kind}" if is_overridden else section, key, message)


def _check_limits(configuration: Configuration, template: Template) -> Iterator[Problem]:
    keys = [key.name for key in LIMIT_KEYS if getattr(template.limits, key.name)]
    if not keys:
        return
    section, cluster = f"cluster/{template.name}", template.to_record()
    with contextlib.suppress(ElastiClusterError):  # other checks report unusable providers
        cloud, setup = make_cloud_provider(template.cloud), make_setup_provider(cluster.setup)
        if not cloud.has_prices() and (message := describe_missing_prices(cluster)):
            yield configuration.problem(section, "budget", message)
        if message := describe_unsafe_power_off(
            cluster, cloud, setup if isinstance(setup, SetupProvider) else None
        ):
            yield configuration.problem(section, keys[0], message)


def _check_autoscaler(configuration: Configuration, template: Template) -> Iterator[Problem]:
    if not (template.autoscaler and template.cloud_available) or claims_hosts(template):
        return
    section, provider = f"cluster/{template.name}", f"cloud provider '{template.cloud.type}'"
    if get_capabilities(template.cloud).local_autoscaler:
        if template.autoscaler.given_identity:
            message = f"with {provider}, the autoscaler runs on this computer; remove this key"
            yield configuration.problem(section, "autoscaler_identity", message)
        return
    with contextlib.suppress(ElastiClusterError):  # other checks report unusable providers
        if not make_cloud_provider(template.cloud).grants_identities:
            message = f"{provider} has no identities for it; remove this key, and run `autoscale` yourself"
            yield configuration.problem(section, "autoscaler", message)


def _check_frontend_settings(configuration: Configuration, template: Template) -> Iterator[Problem]:
    """Report the settings that `start` would reject because the autoscaler runs on the frontend."""
    if template.autoscaler and not get_capabilities(template.cloud).local_autoscaler:
        from elasticluster.config import inputs

        for problem in inputs.find_problems(template.to_record()):
            message = f"it cannot run on the frontend: {problem}"
            yield configuration.problem(f"cluster/{template.name}", "autoscaler", message)


def _check_identity_keys(configuration: Configuration, template: Template) -> Iterator[Problem]:
    """Report a missing identity or consent. `start` leaves that to the provider, which gives the details."""
    capabilities, wanted = get_capabilities(template.cloud), template.autoscaler
    needs = capabilities.autoscaler_needs
    if wanted and needs and not (wanted.consent if needs == "consent" else wanted.given_identity):
        setting = "autoscaler_consent=yes" if needs == "consent" else "autoscaler_identity"
        message = f"this cloud also requires {setting}. {capabilities.autoscaler_help}".strip()
        yield configuration.problem(f"cluster/{template.name}", "autoscaler", message)


def _check_setup(cluster: ClusterRecord) -> list[str]:
    """Return the Ansible provider's validation errors. Other setup providers are not checked."""
    if not issubclass(setup_class(cluster.setup.type), AnsibleSetupProvider):
        return []
    provider = make_setup_provider(cluster.setup)
    if isinstance(provider, AnsibleSetupProvider):
        try:
            provider.check(cluster)
        except AnsibleError as error:  # Ansible itself cannot be run
            return [_format_inline(error)]
        except ConfigurationError:
            return provider.problems(cluster)
    return []


def _key_paths(login: Login) -> tuple[str, str]:
    return login.user_key_public, login.user_key_private


def _format_inline(error: ElastiClusterError) -> str:
    return f"{error.message} {error.hint}".strip()
