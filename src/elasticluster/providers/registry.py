"""Provider lookup by built-in name, entry point or import path."""

from __future__ import annotations

import importlib
import importlib.util
import inspect
import logging
from collections.abc import Mapping
from dataclasses import replace
from pkgutil import resolve_name
from typing import Any, NamedTuple

from elasticluster._keys import environment
from elasticluster._keys.key import Key
from elasticluster.exceptions import ConfigurationError, ElastiClusterError
from elasticluster.model import ComponentRef
from elasticluster.naming import CLOUD_GROUP, SETUP_GROUP
from elasticluster.packages import offered
from elasticluster.providers.base import AbstractCloudProvider, AbstractSetupProvider, format_redacted_error
from elasticluster.providers.bundled import CLOUDS as CLOUDS  # noqa: PLC0414 - re-exported
from elasticluster.providers.bundled import EXTRAS
from elasticluster.providers.capabilities import Capabilities
from elasticluster.providers.common.lookup import suggest_names
from elasticluster.providers.legacy_cloud import filter_arguments
from elasticluster.providers.recorded import build_stored_arguments, check_token_endpoints, restore_secrets

log = logging.getLogger("elasticluster")

SETUPS: Mapping[str, str] = {"ansible": "elasticluster.providers.ansible_provider:AnsibleSetupProvider"}
"""Bundled providers are listed here to avoid scanning entry points."""


class _Registry(NamedTuple):
    """Looks up either cloud providers or setup providers."""

    label: str
    bundled: Mapping[str, str]
    group: str
    base: type[Any]

    def names(self) -> list[str]:
        return sorted({*self.bundled, *(point.name for point in offered(self.group))})

    def find(self, name: str) -> type[Any]:
        """Return a provider class by name or by ``package.module:Class`` path."""
        path = self.bundled.get(name) or (name if ":" in name else "")
        points = () if path else offered(self.group)
        path = path or next((f"{point.module}:{point.attr}" for point in points if point.name == name), "")
        if not path:
            raise ConfigurationError(
                f"Unknown {self.label} '{name}'.",
                hint=f"{suggest_names(name, self.names(), f'{self.label}s')} Specify a custom class as "
                "'package.module:Class'.",
            )
        subject = f"The {self.label} '{name}'"
        try:
            provider_class = resolve_name(path)
        except (ImportError, AttributeError, ValueError) as exc:
            raise ConfigurationError(f"{subject} cannot be imported: {exc}") from exc
        except Exception as exc:
            raise ConfigurationError(f"{subject} cannot be imported: {type(exc).__name__}: {exc}") from exc
        # Without this check, a file could make us call any callable with arbitrary arguments.
        if not isinstance(provider_class, type) or not issubclass(provider_class, self.base):
            raise ConfigurationError(
                f"{subject} is not a subclass of elasticluster.providers.{self.base.__name__}."
            )
        return provider_class


_CLOUD = _Registry("cloud provider", CLOUDS, CLOUD_GROUP, AbstractCloudProvider)
_SETUP = _Registry("setup provider", SETUPS, SETUP_GROUP, AbstractSetupProvider)
cloud_class, cloud_names = _CLOUD.find, _CLOUD.names
setup_class, setup_names = _SETUP.find, _SETUP.names

_COMMON_SETUP_ARGS = frozenset({"groups", "environment_vars", "sudo", "sudo_user"})
"""Arguments derived from every ``[setup/NAME]`` section; passed only to providers that accept them."""


def make_cloud_provider(ref: ComponentRef, *, shared: bool = False) -> AbstractCloudProvider:
    """Instantiate a cloud provider.

    Only missing secrets are read from the environment, and only if the environment names the same endpoint.
    `shared` means that `ref` comes from storage that other users can write to.

    Raises:
        ConfigurationError: the provider is unknown, cannot be imported, lacks its SDK, or rejects the
            arguments.
        CredentialsError: a required secret is unavailable.
    """
    provider_class = cloud_class(ref.type)
    check_installed(ref)
    if shared:
        check_token_endpoints(ref, cloud_keys(ref.type)[0], get_capabilities(ref).token_endpoints)
    resolved = restore_secrets(ref, cloud_keys(ref.type)[0], shared=shared)
    # A record with two endpoints could send the password for one of them to the other.
    for key in cloud_keys(ref.type)[0]:
        problem = key.check(resolved.args.get(key.name), resolved.args) if key.check else ""
        if problem:
            raise ConfigurationError(f"Cannot initialize cloud provider '{ref.type}': {key.name}: {problem}.")
    with environment.hide_variables():
        provider: AbstractCloudProvider = _instantiate("cloud provider", resolved, provider_class)
    return provider


def make_setup_provider(ref: ComponentRef) -> AbstractSetupProvider:
    """Instantiate a setup provider.

    Common setup arguments are omitted if the provider's constructor does not accept them.
    """
    provider_class = setup_class(ref.type)
    names = filter_arguments(provider_class.__init__, ref.args).keys() | ref.args.keys() - _COMMON_SETUP_ARGS
    args = {name: value for name, value in ref.args.items() if name in names}
    provider: AbstractSetupProvider = _instantiate("setup provider", replace(ref, args=args), provider_class)
    return provider


def get_capabilities(ref: ComponentRef) -> Capabilities:
    """Return what a cloud provider declares about itself, or the defaults if it cannot be imported."""
    try:
        capabilities = cloud_class(ref.type).capabilities
    except ConfigurationError:
        return Capabilities()
    # A provider that predates this attribute may use its name for something else.
    return capabilities if isinstance(capabilities, Capabilities) else Capabilities()


def list_account_variables(*refs: ComponentRef) -> list[str]:
    """Return the environment variables that select an account, for the given and all bundled providers.

    A plugin or a proxy command may use the SDK of a bundled provider without declaring that.
    """
    providers = (*(ComponentRef(type=name) for name in CLOUDS), *refs)
    return [*dict.fromkeys(name for ref in providers for name in get_capabilities(ref).account_variables)]


def cloud_keys(name: str) -> tuple[tuple[Key, ...], tuple[Key, ...]]:
    """Return ``CLOUD_KEYS`` and ``NODE_KEYS`` from a cloud provider's module."""
    return load_key_tables(name) or ((), ())


def load_key_tables(name: str) -> tuple[tuple[Key, ...], tuple[Key, ...]] | None:
    """Like :func:`cloud_keys`, but return None if the module defines neither table."""
    path = CLOUDS.get(name)
    module = importlib.import_module(path.partition(":")[0]) if path else inspect.getmodule(cloud_class(name))
    if not hasattr(module, "CLOUD_KEYS") and not hasattr(module, "NODE_KEYS"):
        return None
    return tuple(getattr(module, "CLOUD_KEYS", ())), tuple(getattr(module, "NODE_KEYS", ()))


def setup_keys(name: str) -> tuple[Key, ...] | None:
    """Return ``SETUP_KEYS`` from a setup provider's module; None means that any key is accepted."""
    keys = getattr(inspect.getmodule(setup_class(name)), "SETUP_KEYS", None)
    return None if keys is None else tuple(keys)


def build_provider_ref(provider: object) -> ComponentRef:
    """Return a reference from which a provider can be recreated.

    Endpoint settings from environment variables are included, so changing those variables later has no
    effect.
    """
    cls = type(provider)
    arguments = dict(getattr(provider, "init_arguments", {}))
    for name, path in {**CLOUDS, **SETUPS}.items():
        module, _, class_name = path.partition(":")
        if cls.__name__ == class_name and f"{cls.__module__}.".startswith(f"{module}."):
            keys = cloud_keys(name)[0] if name in CLOUDS else ()
            return ComponentRef(type=name, args=build_stored_arguments(arguments, keys))
    keys = tuple(getattr(inspect.getmodule(cls), "CLOUD_KEYS", ()))
    return ComponentRef(
        type=f"{cls.__module__}:{cls.__qualname__}", args=build_stored_arguments(arguments, keys)
    )


def check_storable(provider: object) -> None:
    """Check that another process can recreate a provider; warn if it is defined in ``__main__``."""
    cls = type(provider)
    name = f"{cls.__module__}:{cls.__qualname__}"
    parameters = inspect.signature(cls.__init__).parameters.values()
    problem = ""
    if "<locals>" in cls.__qualname__:
        problem = "its class is defined inside a function"
    elif any(p.kind is p.VAR_POSITIONAL for p in parameters) and cls.__init__ is not object.__init__:
        problem = "its constructor takes `*args`"
    if problem:
        raise ConfigurationError(
            f"Provider {name} cannot be stored because {problem}. Other processes would be unable to stop "
            "the cluster.",
            hint="Fix the class, or keep the cluster in memory with MemRepository().",
        )
    if cls.__module__ == "__main__":
        log.warning(
            "Other programs, including `elasticluster stop`, cannot import provider %s. Move its class to "
            "an importable module.",
            name,
        )


def check_installed(ref: ComponentRef) -> None:
    """Raise an error with installation instructions if a provider's SDK is missing."""
    package, extra = EXTRAS.get(ref.type, ("", ""))
    if package and not _is_installed(package):
        from elasticluster._util.installer import suggest_extra

        where = f" in [cloud/{ref.section}]" if ref.section else ""
        raise ConfigurationError(
            f"Cloud provider '{ref.type}'{where} requires the '{extra}' extra, which is not installed.",
            hint=suggest_extra(extra),
        )


def _is_installed(package: str) -> bool:
    try:
        return importlib.util.find_spec(package) is not None
    except ModuleNotFoundError:  # the parent package is missing
        return False


def _instantiate(label: str, ref: ComponentRef, provider_class: type[Any]) -> Any:
    missing = getattr(provider_class, "__abstractmethods__", ())
    if missing:
        raise ConfigurationError(f"The {label} '{ref.type}' does not implement {', '.join(sorted(missing))}.")
    try:
        inspect.signature(provider_class.__init__).bind(None, **ref.args)
    except TypeError as exc:
        raise ConfigurationError(f"Invalid arguments for {label} '{ref.type}': {exc}.") from exc
    try:
        return provider_class(**ref.args)
    except ElastiClusterError:
        raise
    except Exception as exc:  # a third party's code may raise anything
        problem = format_redacted_error(exc, provider_class, ref.args)
        raise ConfigurationError(f"Cannot initialize {label} '{ref.type}': {problem}") from exc
