"""What a cloud provider declares about itself, so that no command needs a list of clouds."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Literal

SSH_FROM_HINT = "Check `ssh_from` in [cloud/{section}], or your own `security_group`"
"""The firewall hint of providers that support these two keys."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Capabilities:
    """The value of a cloud provider's ``capabilities`` class attribute.

    Attributes:
        billed: whether instances cost money. If True, commands always show the cost, if only as unknown. If
            False, they show it only when a price is known. If None, they also show it for a cluster with
            limits.
        bills_stopped: whether an instance that powers itself off is billed until the API pauses it.
        firewall_hint: what to check when no node accepts SSH connections, as a sentence without a period.
            ``{section}`` stands for the name of the cloud section.
        opens_ports: whether ``prepare`` applies the record's ``open_ports`` to the cloud's firewall. If the
            provider also declares ``open_ports`` as a node key, it publishes them on one host at launch.
        account_variables: the environment variables that select an account or a credentials file. They are
            written to the autoscaler's systemd unit, so none of them may hold a secret.
        secret_variables: the environment variables from which the SDK reads a secret.
        credential_files: glob patterns for the files from which it does, in which ``$NAME`` stands for an
            environment variable or a cloud key. No file with one of these secrets is copied to a frontend.
        discovery: the ``package.module:Class`` path of the
            :class:`~elasticluster.providers.common.discovery.Discovery` that `init` uses.
        token_endpoints: the cloud keys that hold a URL to which the SDK sends credentials that it finds
            itself, each with a regular expression for the cloud's own URLs. Any other URL in a shared
            database is rejected, unless the key's environment variable confirms it.
        local_autoscaler: whether a managed autoscaler runs on the user's computer. Set this if the instances
            run there too, and managing them needs no secret from the configuration.
        autoscaler_needs: what a template must supply for an autoscaler on the frontend, if anything.
        autoscaler_help: a sentence or two on how to supply it, for `init` and `config check`.
        shares_home: whether ``node_vars`` reports a shared ``/home``, for checks that run without the cloud.
        snapshots_need_instance: whether an instance must exist until its image is complete. Otherwise it is
            deleted as soon as ``capture_instances`` returns, also after a request that did not wait.
    """

    billed: bool | None = None
    bills_stopped: bool = False
    firewall_hint: str = ""
    opens_ports: bool = False
    account_variables: tuple[str, ...] = ()
    discovery: str = ""
    token_endpoints: Mapping[str, str] = field(default_factory=dict)
    local_autoscaler: bool = False
    autoscaler_needs: Literal["", "identity", "consent"] = ""
    autoscaler_help: str = ""
    secret_variables: tuple[str, ...] = ()
    credential_files: tuple[str, ...] = ()
    shares_home: bool = False
    snapshots_need_instance: bool = False
