"""Groups and variables from version 1.x whose roles are not bundled.

A role that defines one of these names takes precedence over these tables.
"""

from __future__ import annotations

from collections.abc import Mapping

_PACKAGES = "install its packages with common_packages, or use a custom playbook"
_MOUNTS = "mount an existing file system with common_mounts"
_DISKS = "use glusterfs_server for a file system on the nodes' disks"
_CLOCK = "remove it, since the image handles time synchronization"

GROUP_ALTERNATIVES: Mapping[str, str] = {
    "azure_files": _MOUNTS,
    "ceph_client": _MOUNTS,
    "ceph_mds": _DISKS,
    "ceph_mon": _DISKS,
    "ceph_osd": _DISKS,
    "docker": _PACKAGES,
    "easybuild": _PACKAGES,
    "ganglia_collector": "remove it, since ganglia_master includes the collector",
    "ganglia_web": "remove it, since ganglia_master includes the web interface",
    "jenkins": _PACKAGES,
    "julia": "use the conda group, with julia in conda_packages",
    "kubernetes_master": _PACKAGES,
    "kubernetes_worker": _PACKAGES,
    "ntp_master": _CLOCK,
    "ntp_server": _CLOCK,
    "opencpu": _PACKAGES,
    "rstudio": _PACKAGES,
    "samba": _PACKAGES,
}
"""Suggested alternative for each unsupported group."""

_VARIABLES = """
    CEPH_MOUNTS EASYBUILD_INSTALL EASYBUILD_OPTARCH EASYBUILD_PREFIX EASYBUILD_VERSION MATLAB_EXE
    PYTHON3_EXE af_mount_point af_share_name af_storage_account_key af_storage_account_name
    ceph_cluster_name ceph_data_pg_num ceph_fsid ceph_metadata_pg_num ceph_osd_pg_num ceph_osd_pool_size
    ceph_release docker_compose_release docker_credential_helpers_release docker_group_members
    docker_prune_frequency docker_release_channel julia_home julia_in_path julia_version
    kubernetes_dashboard_deploy kubernetes_default_networking kubernetes_helm_deploy kubernetes_network
    kubernetes_openebs_deploy kubernetes_service_network kubernetes_version opencpu_version rstudio_version
    smb_server_name smb_shares smb_workgroup
"""

MANUAL_VARIABLES = frozenset(_VARIABLES.split())
"""Version 1.x variables whose roles are not bundled."""

_LMOD_PREFIX = "lmod_"
_LMOD = "the hpc group always installs the distribution's Lmod"

_OBSOLETE: Mapping[str, str] = {
    "ANSIBLE_VERSION": "the ansible group installs the distribution's version",
    "anaconda_cleanup": "downloaded conda packages are always deleted",
    "anaconda_in_path": "the conda environment's commands are always on PATH",
    "anaconda_mirror": "the Anaconda installer is not used; set `conda_mirror` to a channel mirror",
    "anaconda_python_version": "add a version such as python=3.13 to `conda_packages`",
    "anaconda_version": "the Anaconda distribution is not installed; list packages in `conda_packages`",
    "cuda_version": "only the driver is installed; add cuda-toolkit=VERSION to `conda_packages`",
    "modules_tool": _LMOD,
    "r_cluster_support": "add Rmpi and snow to `r_libraries`",
}
"""Explanation for each version 1.x variable that the software roles ignore."""


def is_unbundled_variable(name: str) -> bool:
    """Return whether `name` is a version 1.x variable that only a custom role would use."""
    return name in MANUAL_VARIABLES or name in _OBSOLETE or name.startswith(_LMOD_PREFIX)


def explain_unbundled_variable(name: str) -> str:
    if name.startswith(_LMOD_PREFIX):
        return _LMOD
    return _OBSOLETE.get(name, "its role is not included in this version")
