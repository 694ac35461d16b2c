"""Renamed and obsolete version 1.x configuration keys."""

from __future__ import annotations

from collections.abc import Mapping

RENAMED: Mapping[str, Mapping[str, str]] = {
    "cloud": {"tenant_name": "project_name", "nova_api_version": "compute_api_version"},
    "setup": {"ssh_pipelining": "ansible_ssh_pipelining", "ansible_library": "ansible_module_dir"},
    "cluster": {"setup_provider": "setup", "image": "image_id", "frontend_class": "ssh_to"},
}
"""Maps legacy key names to current names, per section type."""

RENAMED_SUFFIX: Mapping[str, Mapping[str, str]] = {"cluster": {"_min_nodes": "_nodes_min"}}
"""Maps legacy key suffixes to current suffixes, per section type."""

INVERTED: Mapping[str, Mapping[str, str]] = {"cloud": {"auto_ip_assignment": "request_floating_ip"}}
"""Maps legacy boolean keys to current keys with the opposite meaning, per section type."""

_ALWAYS_SAFE = "setup never trades safety for speed"

WITHOUT_EFFECT: Mapping[str, Mapping[str, str]] = {
    "setup": {"slow_but_safer": _ALWAYS_SAFE, "safe_but_slower": _ALWAYS_SAFE},
    "cluster": {"node_name": "node names are generated from the kind and an index"},
}
"""Obsolete keys and the reason each is ignored, per section type."""

UNSUPPORTED_PROVIDERS = ("azure", "libcloud", "opennebula")
"""Clouds of version 1.x. Their keys are not checked, so that the other templates in a file keep working."""

RENAMED_PROVIDER: Mapping[str, str] = {"boto": "ec2_boto"}
