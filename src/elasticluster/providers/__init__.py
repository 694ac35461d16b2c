"""Cloud and setup providers: the base classes and the bundled implementations.

Names are imported lazily, so that reading a provider's configuration keys does not load the provider.
"""

from __future__ import annotations

from collections.abc import Callable
from importlib import import_module
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from elasticluster.providers.base import AbstractCloudProvider, AbstractSetupProvider

__all__ = ["AbstractCloudProvider", "AbstractSetupProvider"]


def create_lazy_getattr(package: str, module: str, *names: str) -> Callable[[str], Any]:
    """Return a package-level ``__getattr__`` that imports `names` from a submodule on first use."""

    def load(name: str) -> Any:
        if name not in names:
            raise AttributeError(f"module '{package}' has no attribute '{name}'")
        return getattr(import_module(f"{package}.{module}"), name)

    return load


__getattr__ = create_lazy_getattr(__name__, "base", *__all__)
