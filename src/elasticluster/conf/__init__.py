"""Create clusters and providers from configuration files."""

from elasticluster.conf._configurator import (
    ConfigReader,
    Configurator,
    ConfigValidator,
    get_configurator,
    load_config_files,
)
from elasticluster.conf._creator import (
    DEFAULT_STORAGE_PATH,
    DEFAULT_STORAGE_TYPE,
    Creator,
    make_creator,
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
