"""Fixtures for clusters on the moto-based EC2 server."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from tests.clouds.ec2.server import Ec2Server
from tests.clouds.fixtures import ec2, ec2_server
from tests.support.providers.ec2_clusters import Cluster, public_key

__all__ = ["ec2", "ec2_server"]


@pytest.fixture(autouse=True)
def isolate_aws_config(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    """Hide the developer's AWS configuration and disable instance metadata lookups."""
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
    monkeypatch.setenv("AWS_CONFIG_FILE", str(tmp_path / "aws-config"))
    monkeypatch.setenv("AWS_SHARED_CREDENTIALS_FILE", str(tmp_path / "aws-credentials"))


@pytest.fixture
def new(ec2: Ec2Server, tmp_path: Path) -> Callable[..., Cluster]:
    """Return a cluster factory. The clusters share a key by default."""
    public = public_key(tmp_path)

    def make(**options: Any) -> Cluster:
        return Cluster(ec2, **{"public": public, **options})

    return make


@pytest.fixture
def subnets(ec2: Ec2Server) -> dict[str, str]:
    """Return the default subnet IDs by zone."""
    found = ec2.client().describe_subnets()["Subnets"]
    return {subnet["AvailabilityZone"]: subnet["SubnetId"] for subnet in found}
