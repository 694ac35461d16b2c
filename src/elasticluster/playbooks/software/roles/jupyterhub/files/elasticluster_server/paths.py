"""Keep a notebook server from reading its user's configuration and JupyterLab extensions.

All servers share the hub's origin, so a page that a user could change would act as whoever opens it.
JupyterHub's ``disable_user_config`` does not suffice: it still reads ``~/.jupyter/labconfig``, follows links
out of the home directory, and hides the user's kernels.
"""

from __future__ import annotations

from pathlib import Path

from jupyter_core import paths  # type: ignore[import-not-found]

CONFIG_DIRECTORY: str = paths.ENV_CONFIG_PATH[0]  # in the hub's virtual environment
OPTIONS = ("--LabApp.extension_manager=readonly",)  # the default one would install in the home directory


def ignore_user_paths() -> None:
    """Call this before importing the rest of Jupyter. Kernels and terminals still see the user's files."""
    list_all_paths = paths.jupyter_path

    def list_data_paths(*subdirectories: str) -> list[str]:
        if subdirectories == ("kernels",):
            return [*list_all_paths(*subdirectories)]
        roots = (*paths.ENV_JUPYTER_PATH, *paths.SYSTEM_JUPYTER_PATH)
        return [str(Path(root, *subdirectories)) for root in roots]

    paths.jupyter_path = list_data_paths
    paths.jupyter_config_path = lambda: [*paths.ENV_CONFIG_PATH, *paths.SYSTEM_CONFIG_PATH]
