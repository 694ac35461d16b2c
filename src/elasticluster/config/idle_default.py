"""Choose the idle limit that `init` writes."""

from __future__ import annotations

from dataclasses import dataclass, replace

from elasticluster._util.parsing import format_duration
from elasticluster.config.template import AUTO_IDLE_SECONDS, Template, with_default_idle
from elasticluster.engine.interfaces.limits import PowerOffEffect
from elasticluster.engine.limits.checks import find_power_off_obstacle
from elasticluster.engine.limits.timers import PORT
from elasticluster.engine.ports import SetupProvider
from elasticluster.providers.registry import get_capabilities, make_cloud_provider, make_setup_provider

_STAYS_ON = "The cluster does not pause when it is idle, because"


@dataclass(frozen=True, slots=True)
class IdleDefault:
    """A value for ``pause_when_idle``, which may be empty, and what it means for the user's bill."""

    value: str = ""
    explanation: str = ""


def choose_idle_default(template: Template) -> IdleDefault:
    """Return the idle limit for a new template that has none."""
    capabilities = get_capabilities(template.cloud)
    if capabilities.billed is False or template.limits.pause_when_idle or template.limits.idle_mode:
        return IdleDefault()
    if template.has_guests:
        return IdleDefault("never", f"{_STAYS_ON} its guests could not resume it.")
    cluster = replace(template.to_record(), limits=with_default_idle(template.limits))
    cloud, setup = make_cloud_provider(template.cloud), make_setup_provider(template.setup)
    if obstacle := find_power_off_obstacle(
        cluster, cloud, setup if isinstance(setup, SetupProvider) else None
    ):
        return IdleDefault("", f"{_STAYS_ON} {obstacle.reason}.")
    if any(spec.security_group for spec in cluster.specs):
        return IdleDefault(
            "",
            f"{_STAYS_ON} that needs TCP port {PORT} between the nodes. If your `security_group` allows it, "
            "set `pause_when_idle=auto`.",
        )
    billing = cloud.describe_power_off(cluster.specs[0]).billing
    may_be_billed = capabilities.bills_stopped or billing == PowerOffEffect().billing
    effect = "That may not end any charges." if may_be_billed else "That ends the charges for its instances."
    pause = f"The cluster pauses after {format_duration(AUTO_IDLE_SECONDS)} without activity."
    return IdleDefault("auto", f"{pause} {effect} {billing}".rstrip())
