"""Legacy variables and their replacements."""

from __future__ import annotations

from collections.abc import Mapping

OLD: Mapping[str, str] = {
    "allow_reboot": "common_reboot",
    "disable_selinux": "common_disable_selinux",
    "proxy_url": "common_proxy_url",
    "ssh_password_auth": "common_ssh_password_auth",
    "upgrade_packages": "common_upgrade_packages",
}
"""Legacy variable name -> current name. Both are set, because custom playbooks may use the legacy name."""

VALUE_REPLACEMENTS: Mapping[str, Mapping[str, str]] = {
    "slurm_selecttype": {"select/cons_res": "select/cons_tres"},
}
"""Replacements for obsolete values, by variable name."""

_NO_NIS = "NIS is not used; set `common_users` to create users on all nodes"
_ONLY_HOME = "only `/home` is shared; configure it with `common_home_server` and `common_home_clients`"
_NO_FIREWALL = "nodes filter only unauthenticated ports; `common_trusted_networks` admits other hosts"
_CLOCK = "the image handles time synchronization"
_DATABASE = "only the Slurm user can access the accounting database, and it needs no password"
_ORANGEFS = "OrangeFS comes from `orangefs_packages` or the image; a running cluster keeps its installation"
_PBSPRO = "OpenPBS comes from `pbspro_packages` or the image; a running cluster keeps its installation"

_APACHE = "Hadoop and Spark come from Apache releases; select one with `hadoop_version` or `hadoop_archive`"
CHANGED: Mapping[str, str] = {
    "HIVE_METASTORE_DB_PASSWORD": "Hive is not installed",
    "NFS_EXPORTS": _ONLY_HOME,
    "NFS_MOUNTS": _ONLY_HOME,
    "NIS_CLIENTS": _NO_NIS,
    "NIS_DOMAIN": _NO_NIS,
    "NIS_MASTER": _NO_NIS,
    "NIS_SLAVES": _NO_NIS,
    "SGE_CELL": "Grid Engine's cell is always called `default`",
    "SLURM_ACCOUNTING_DB_NAME": _DATABASE,
    "SLURM_ACCOUNTING_DB_PASS": _DATABASE,
    "SLURM_ACCOUNTING_DB_USER": _DATABASE,
    "autofs_home_server": "`/home` is mounted at boot; `common_home_server` selects the server",
    "bigtop_mirror": _APACHE,
    "bigtop_release": _APACHE,
    "default_forward_policy": _NO_FIREWALL,
    "default_input_policy": _NO_FIREWALL,
    "glusterfs_stripes": "GlusterFS no longer has striped volumes; `glusterfs_redundancy` spreads each "
    "file over several servers",
    "glusterfs_version": "set `glusterfs_packages` to install another version",
    "insecure_https_downloads": "set `common_ca_certificate` to trust a private certificate authority",
    "multiuser_cluster": _NO_NIS,
    "nfs_clients": _ONLY_HOME,
    "ntp_peers": _CLOCK,
    "ntp_server": _CLOCK,
    "orangefs_archive": _ORANGEFS,
    "orangefs_checksum": _ORANGEFS,
    "orangefs_version": _ORANGEFS,
    "pbspro_archive": _PBSPRO,
    "pbspro_checksum": _PBSPRO,
    "pbspro_version": _PBSPRO,
    "slurm_conf_file": "`slurm.conf` stays in its default location; workers fetch it from the controller",
    "slurm_fastschedule": "Slurm removed `FastSchedule` and always uses the configured node resources",
    "slurm_version": "set `slurm_packages` to install another version",
    "trusted_hosts": _NO_FIREWALL,
}
"""Explanation for each obsolete variable. These variables are still set, but trigger a warning."""
