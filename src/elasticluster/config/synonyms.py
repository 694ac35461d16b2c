"""Advice for keys that are named as in other tools, and so are not similar to ours."""

from __future__ import annotations

from collections.abc import Collection

from elasticluster.config.tables import KIND_KEYS, NODE_KEYS, SECTION_BY_KEY

_SYNONYMS = {
    "disk disk_size disk_gb root_disk_size root_volume_size volume_size": ("boot_disk_size",),
    "gpu gpus gpu_count num_gpus accelerators": ("accelerator_count",),
    "instance_type machine_type vm_size size": ("flavor",),
    "ami os": ("image_id",),
    "nodes num_nodes workers num_workers": ("compute_nodes",),
    "max_nodes max_workers": ("compute_nodes_max",),
    "groups": ("compute_groups",),
    "packages": ("global_var_common_packages",),
    "users": ("global_var_common_guests",),
    "zone": ("availability_zone",),
    "ssh_user user username": ("image_user",),
    "key_file ssh_key": ("user_key_private",),
    "ttl time_limit max_runtime expires": ("lifetime",),
    "idle_timeout idle_time auto_stop auto_pause stop_when_idle": ("pause_when_idle",),
    "max_cost cost_limit spending_limit": ("budget",),
    "backup_bucket": ("backup",),
    "allowed_ips": ("ssh_from",),
}
"""Our keys for each group of other names. A provider has at most one of them."""

_WITHOUT_KEY = {
    "boot_disk_size": "this cloud provider cannot set the disk size",
    "accelerator_count": "for GPUs, choose a `flavor` that has them",
}
_SIZES = ("cores", "cpus", "memory", "ram", "vcpus")
_KIND_SUFFIXES = ("groups", "nodes", "nodes_min", "nodes_max")


def get_synonyms(name: str) -> tuple[str, ...]:
    """Return our keys for what other tools call `name`."""
    return next((keys for names, keys in _SYNONYMS.items() if name in names.split()), ())


def advise_on_kind(name: str, section: str, kinds: Collection[str]) -> str:
    """Return advice if ``KIND_KEY`` and ``KIND.KEY`` were confused, or else an empty string."""
    section_type, *names = section.split("/")
    if section_type != "cluster":
        return ""
    if len(names) > 1:
        return f"did you mean '{names[1]}_{name}'?" if name in _KIND_SUFFIXES else ""
    kind, _, key = name.partition("_")
    if kind in kinds and any(key == other.name for other in (*NODE_KEYS, *KIND_KEYS)):
        return f"did you mean '{key}' in [{section}/{kind}] ({kind}.{key})?"
    return ""


def advise_on_synonym(name: str, known: Collection[str], section_type: str) -> str:
    """Return what to write instead of an unknown key, or an empty string. `known` has the section's keys."""
    if name in _SIZES:
        return "`flavor` in [cluster/NAME] sets the CPUs and memory"
    if name == "region":
        return "in [cloud/NAME], set ec2_region on AWS, region_name on OpenStack or zone on Google"
    for key in get_synonyms(name):
        if key in known or (section_type == "cluster" and key.startswith(("compute_", "global_"))):
            return f"did you mean '{key}'?"
        if key in SECTION_BY_KEY:
            return f"did you mean '{key}' in [{SECTION_BY_KEY[key]}/NAME]?"
        if key in _WITHOUT_KEY and section_type == "cluster":
            return _WITHOUT_KEY[key]
    return ""
