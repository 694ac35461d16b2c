"""The settings with which a test's nodes reach conda-forge, even if they cannot reach PyPI."""

import shutil
import ssl

CONDA_SETTINGS = f"""
global_var_common_ca_certificate={ssl.get_default_verify_paths().cafile or ""}
global_var_conda_micromamba={shutil.which("micromamba") or ""}
"""
