"""A minimal in-memory cloud built on ``providers.common``: four operations and an error table."""

from __future__ import annotations

import itertools
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from elasticluster.exceptions import (
    CapacityError,
    CloudProviderError,
    FlavorError,
    InstanceError,
    InstanceNotFoundError,
)
from elasticluster.model import InstanceRequest, InstanceState
from elasticluster.providers.common.batch import Batch
from elasticluster.providers.common.connection import CloudClient
from elasticluster.providers.common.errors import (
    Failures,
    Translation,
    attempt_all,
    collect_errors,
    translate_message,
)
from elasticluster.providers.common.instances import Machine
from elasticluster.providers.common.provider import BatchCloudProvider

FLAVORS = {"small": {"cpus": 1, "memory_mb": 512}}
TABLE = (
    Translation(r"^NoRoom:", CapacityError, "Choose a smaller flavor."),
    Translation(r"^NoFlavor:", FlavorError),
    Translation(r"^NoMachine:", InstanceNotFoundError),
)


class ToyError(Exception):
    """The toy SDK's exception type."""


class ToyService:
    """The toy API, which creates at most three instances per call."""

    def __init__(self) -> None:
        self.machines: dict[str, Machine] = {}
        self._numbers = itertools.count(1)

    def make(self, request: InstanceRequest, indexes: Sequence[int]) -> list[Machine]:
        if request.spec.flavor not in FLAVORS:
            raise ToyError(f"NoFlavor: {request.spec.flavor}")
        existing = {
            machine.launch_index: machine
            for machine in self.machines.values()
            if machine.tags.batch == request.token
        }
        return [existing.get(index) or self._new(request, index) for index in indexes[:3]]

    def set_state(self, instance_id: str, state: InstanceState) -> None:
        if instance_id not in self.machines:
            raise ToyError(f"NoMachine: {instance_id}")
        self.machines[instance_id] = replace(self.machines[instance_id], state=state)

    def _new(self, request: InstanceRequest, index: int) -> Machine:
        number = next(self._numbers)
        machine = Machine(
            id=f"toy-{number}",
            state=InstanceState.RUNNING,
            tags=replace(request.tags, batch=request.token),
            private_ip=f"127.10.{number // 256}.{number % 256}",
            launch_index=index,
        )
        self.machines[machine.id] = machine
        return machine


class ToyClient(CloudClient[ToyService]):
    def __init__(self, service: ToyService) -> None:
        super().__init__()
        self.service = service

    @property
    def api(self) -> ToyService:
        return self.service

    def get_sdk_errors(self) -> tuple[type[Exception], ...]:
        return (ToyError,)

    def translate(self, exc: Exception, action: str, default: type[CloudProviderError]) -> CloudProviderError:
        return translate_message(TABLE, str(exc), action, default)


class ToyProvider(BatchCloudProvider):
    def __init__(self, service: ToyService, **config: Any) -> None:
        self._client = ToyClient(service)
        super().__init__(self._client, **config)

    def _size(self, flavor: str) -> dict[str, int]:
        return FLAVORS[flavor]

    def _batch(self, request: InstanceRequest) -> Batch:
        def make(indexes: Sequence[int], zone: str) -> list[Machine]:
            return self._client.call("make machines", lambda toy: toy.make(request, indexes), InstanceError)

        return Batch(request=request, make=make, clock=self._client.clock)

    def _describe(self, cluster: str | None = None, ids: Sequence[str] = ()) -> list[Machine]:
        existing = self._client.call("list machines", lambda toy: [*toy.machines.values()])
        if ids:
            return [machine for machine in existing if machine.id in ids]
        return [machine for machine in existing if machine.tags.uuid and cluster in (None, machine.tags.uuid)]

    def _destroy(self, ids: Sequence[str]) -> Failures:
        return self._set_states(ids, InstanceState.TERMINATED)

    def _switch(self, ids: Sequence[str], *, on: bool) -> Failures:
        return self._set_states(ids, InstanceState.RUNNING if on else InstanceState.STOPPED)

    def _set_states(self, ids: Sequence[str], state: InstanceState) -> Failures:
        def set_state(instance_id: str) -> None:
            self._client.call(
                f"change the machine '{instance_id}'",
                lambda toy: toy.set_state(instance_id, state),
                InstanceError,
            )

        return collect_errors(attempt_all(set_state, ids, 1))
