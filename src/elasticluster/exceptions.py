"""ElastiCluster's exceptions.

Hierarchy and command-line exit statuses::

    ElastiClusterError                    1
    ├── ConfigurationError               78  a file, section, key or value is invalid
    │   └── TemplateNotFound             66
    ├── UsageError                        2  a command line or an argument is invalid
    ├── ConfirmationRefused              75  the user declined or could not be prompted
    ├── StateError                       65  a stored cluster cannot be used
    │   └── ClusterLocked                75  another command has locked the cluster
    ├── ClusterError                      1
    │   ├── ClusterNotFound              66
    │   ├── NodeNotFound                 66
    │   ├── BackupError                   1  the backup before a stop or pause is missing
    │   ├── ClusterConflict              73  a different cluster has the same name
    │   └── ClusterSizeError              4  too few usable nodes
    │       └── ClusterNotReady           4  nodes failed to start or to be set up
    ├── CloudProviderError               69  a cloud or container engine request failed
    │   ├── CredentialsError             77
    │   ├── QuotaError, CapacityError, ThrottledError
    │   ├── InstanceError ── InstanceNotFoundError
    │   ├── ImageError, FlavorError, SecurityGroupError, SubnetError, VpcError
    │   ├── KeypairError ── KeyFileError    78  a local key file cannot be used
    │   │                    └── KeyAgentError  69  no SSH agent has the key
    │   └── UnsupportedError
    ├── ReadinessError                    4  a node is not usable
    │   └── TimeoutError                  4
    └── SetupProviderError                4  configuring the nodes failed
        └── AnsibleError                  4  playbook missing or unreadable

The version 1.x names, such as ``ClusterNotFound`` and ``AnsibleError``, are unchanged.
"""

from __future__ import annotations

import os
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from elasticluster.model import Report


class ElastiClusterError(Exception):
    """Base class for all ElastiCluster errors.

    Args:
        message: description of the problem, including the relevant names and values.
        hint: optional suggestion for fixing it.
    """

    exit_code = 1

    def __init__(self, message: str, *, hint: str = "") -> None:
        super().__init__(message)
        self.message = message
        self.hint = hint

    def __str__(self) -> str:
        return f"{self.message}\n{self.hint}" if self.hint else self.message


class ConfigurationError(ElastiClusterError):
    """A configuration file, section, key or value is invalid."""

    exit_code = os.EX_CONFIG


class TemplateNotFound(ConfigurationError):  # noqa: N818 - named like its documented siblings
    """The ``[cluster/NAME]`` section does not exist."""

    exit_code = os.EX_NOINPUT


class UsageError(ElastiClusterError):
    """A command-line or Python API argument is invalid."""

    exit_code = 2


class ConfirmationRefused(ElastiClusterError):  # noqa: N818 - not a failure of the program
    """The user declined, or gave no answer."""

    exit_code = os.EX_TEMPFAIL


class StateError(ElastiClusterError):
    """A stored cluster is corrupt, unreadable, or written by a newer version."""

    exit_code = os.EX_DATAERR


class ClusterLocked(StateError):  # noqa: N818 - named like its documented siblings
    """Another command has locked the cluster.

    Attributes:
        holder: a description of that command.
        pid: its process ID if it runs on this computer, otherwise None.
    """

    exit_code = os.EX_TEMPFAIL
    holder = "an unknown process"
    pid: int | None = None


class ClusterError(ElastiClusterError):
    """Base class for cluster-level errors."""


class ClusterNotFound(ClusterError):  # noqa: N818 - documented name
    """No stored cluster has the given name."""

    exit_code = os.EX_NOINPUT


class NodeNotFound(ClusterError):  # noqa: N818 - documented name
    """The cluster has no node with the given name or kind."""

    exit_code = os.EX_NOINPUT


class ClusterConflict(ClusterError):  # noqa: N818 - named like its documented siblings
    """The request conflicts with an existing cluster, such as one with the same name."""

    exit_code = os.EX_CANTCREAT


class BackupError(ClusterError):
    """The backup before a stop or pause has failed, or a paused cluster may have later changes."""


class ClusterSizeError(ClusterError):
    """The cluster has fewer nodes than its minimum."""

    exit_code = 4


class ClusterNotReady(ClusterSizeError):  # noqa: N818 - named like its documented siblings
    """Nodes failed to start or to be set up. `report` holds each node's outcome."""

    report: Report


class LimitError(ClusterError):
    """A lifetime or budget is used up, or a new deadline could not be sent to the nodes."""

    exit_code = 4


class CloudProviderError(ElastiClusterError):
    """A call to a cloud or to the container engine failed."""

    exit_code = os.EX_UNAVAILABLE


class CredentialsError(CloudProviderError):
    """Credentials are missing, invalid or expired, or lack the required permissions."""

    exit_code = os.EX_NOPERM


class QuotaError(CloudProviderError):
    """The request would exceed an account quota or a limit of the local host."""


class CapacityError(CloudProviderError):
    """The cloud or local host has insufficient capacity."""


class ThrottledError(CloudProviderError):
    """The cloud was still throttling requests when the retries ran out."""


class UnsupportedError(CloudProviderError):
    """The provider, image or system does not support the operation."""


class InstanceError(CloudProviderError):
    """An instance could not be created, found, stopped or queried."""


class InstanceNotFoundError(InstanceError):
    """The instance does not exist."""


class ImageError(CloudProviderError):
    """The image does not exist or cannot be built."""


class FlavorError(CloudProviderError):
    """The flavor does not exist or is unsuitable."""


class KeypairError(CloudProviderError):
    """The SSH key pair is missing or malformed, or differs from the one registered with the cloud."""


class KeyFileError(KeypairError, ConfigurationError):
    """A local key file cannot be used.

    Args:
        message: description of the problem.
        hint: optional suggestion for fixing it.
        key: the configuration key that specifies the file.
    """

    exit_code = os.EX_CONFIG

    def __init__(self, message: str, *, hint: str = "", key: str = "") -> None:
        super().__init__(message, hint=hint)
        self.key = key


class KeyAgentError(KeyFileError):
    """A required key is not available from an SSH agent."""

    exit_code = os.EX_UNAVAILABLE


class SecurityGroupError(CloudProviderError):
    """The security group is missing or blocks inbound access."""


class SubnetError(CloudProviderError):
    """The network or subnet is missing or ambiguous."""


class VpcError(CloudProviderError):
    """The virtual private cloud is missing or ambiguous."""


class ReadinessError(ElastiClusterError):
    """A node, or the service on it, is not usable."""

    exit_code = 4


class TimeoutError(ReadinessError):  # noqa: A001 - documented name
    """An operation timed out."""


class SetupProviderError(ElastiClusterError):
    """Configuring the nodes failed."""

    exit_code = 4


class AnsibleError(SetupProviderError):
    """A playbook is missing or cannot be read by Ansible."""
