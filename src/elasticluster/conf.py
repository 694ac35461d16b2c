"""Create clusters and providers from configuration files."""

from __future__ import annotations

import logging
from os import PathLike

from elasticluster._compat.configurator import (
    ConfigReader,
    Configurator,
    ConfigValidator,
    get_configurator,
    load_config_files,
)
from elasticluster.config import creator
from elasticluster.config.creator import (
    DEFAULT_STORAGE_PATH,
    DEFAULT_STORAGE_TYPE,
    ConfigFiles,
    Creator,
    open_creator,
)

__all__ = [
    "DEFAULT_STORAGE_PATH",
    "DEFAULT_STORAGE_TYPE",
    "ConfigReader",
    "ConfigValidator",
    "Configurator",
    "Creator",
    "get_configurator",
    "load_config_files",
    "make_creator",
    "open_creator",
]


def make_creator(
    configfiles: ConfigFiles | None = None, storage_path: str | PathLike[str] | None = None
) -> Creator:
    """Return a :class:`Creator` for one or more configuration files.

    For each ``PATH``, ``PATH.d/*.conf`` is also read. Later files take precedence.

    Args:
        configfiles: a path or an iterable of paths. The default is ``~/.elasticluster/config``, which is
            created if it does not exist.
        storage_path: overrides the configured storage location.
    """
    if configfiles is None:
        return open_creator(None, storage_path, logging.getLogger("elasticluster").info)
    return creator.make_creator(configfiles, storage_path)
