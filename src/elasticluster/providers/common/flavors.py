"""The cloud-specific part of changing an existing instance's flavor."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Sequence
from typing import NamedTuple

from elasticluster.exceptions import FlavorError
from elasticluster.model import NodeSpec
from elasticluster.providers.common.instances import Machine


class Restart(NamedTuple):
    """An instance that is about to be started on `flavor`. `changes` is False if it has that already."""

    machine: Machine
    spec: NodeSpec
    flavor: str
    changes: bool

    def reject(self, reason: str, remedy: str) -> FlavorError:
        return FlavorError(
            f"Cannot change the flavor of '{self.spec.kind}' nodes to {self.flavor}: {reason}.", hint=remedy
        )


class FlavorChanges(ABC):
    """Reads, checks and changes the flavors of instances."""

    needs_stop = True
    """Whether :meth:`change` needs a stopped instance."""

    def read(self, machine: Machine) -> str:
        """Return the name of an instance's flavor, or an empty string if it is unknown."""
        return machine.flavor

    def is_alias(self, name: str, actual: str) -> bool:
        """Return whether a configured name is another spelling of a result of :meth:`read`."""
        return False

    def finish(self, instance_id: str) -> None:  # noqa: B027 - most clouds change a flavor in one step
        """Complete a change that an interrupted command began."""

    @abstractmethod
    def check(self, restarts: Sequence[Restart]) -> None:
        """Reject incompatible flavors, and instances that together exceed a quota."""

    @abstractmethod
    def change(self, machine: Machine, flavor: str) -> None:
        """Give an instance a flavor that it does not have."""
