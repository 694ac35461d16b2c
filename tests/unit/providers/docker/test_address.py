"""Locating the container engine from Docker's settings, without connecting to it."""

from __future__ import annotations

import json
import logging
from pathlib import Path
from typing import Any

import pytest
from docker.context.config import get_context_id
from tests.clouds.assertions import assert_mentions

from elasticluster.exceptions import CloudProviderError, CredentialsError, UnsupportedError
from elasticluster.providers.docker.address import Address, find

SYSTEM = "unix:///var/run/docker.sock"


@pytest.fixture(autouse=True)
def config_dir(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """An empty Docker configuration directory, with Docker's environment variables cleared."""
    for name in ("HOST", "CONTEXT", "TLS_VERIFY", "CERT_PATH"):
        monkeypatch.delenv(f"DOCKER_{name}", raising=False)
    monkeypatch.setenv("DOCKER_CONFIG", str(tmp_path))
    return tmp_path


def context(config_dir: Path, name: str, endpoint: Any) -> Path:
    """Write a context as ``docker context create`` does; return its certificate directory."""
    path = config_dir / "contexts" / "meta" / get_context_id(name) / "meta.json"
    path.parent.mkdir(parents=True)
    path.write_text(json.dumps({"Name": name, "Metadata": {}, "Endpoints": {"docker": endpoint}}))
    certificates = config_dir / "contexts" / "tls" / get_context_id(name) / "docker"
    certificates.mkdir(parents=True)
    return certificates


def test_address_precedence_is_config_then_environment_then_context(
    config_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert find() == Address(SYSTEM)
    context(config_dir, "rootless", {"Host": "unix:///run/user/1000/docker.sock"})
    (config_dir / "config.json").write_text('{"currentContext": "rootless"}')
    assert find() == Address("unix:///run/user/1000/docker.sock", "run `docker context use default`")
    monkeypatch.setenv("DOCKER_CONTEXT", "default")
    assert find() == Address(SYSTEM)
    monkeypatch.setenv("DOCKER_HOST", "127.0.0.1:2375")
    assert find() == Address("tcp://127.0.0.1:2375", "unset DOCKER_HOST")
    assert find("/run/podman.sock") == Address("unix:///run/podman.sock", "remove `docker_host`")


def test_docker_context_supplies_tls_certificates_even_without_a_config_file(
    config_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    certificates = context(config_dir, "vm", {"Host": "tcp://127.0.0.1:2376", "SkipTLSVerify": False})
    for name in ("ca", "cert", "key"):
        (certificates / f"{name}.pem").touch()
    monkeypatch.setenv("DOCKER_CONTEXT", "vm")
    tls = find().tls
    assert tls
    assert (tls.ca_cert, tls.verify) == (str(certificates / "ca.pem"), True)
    assert tls.cert == (str(certificates / "cert.pem"), str(certificates / "key.pem"))


def test_missing_docker_context_is_reported(
    config_dir: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    config = config_dir / "config.json"
    config.write_text('{"currentContext": "desktop-linux"}')
    with caplog.at_level(logging.WARNING):
        assert find() == Address(SYSTEM)
    (warning,) = caplog.messages
    assert_mentions(warning, "desktop-linux", config, SYSTEM)
    monkeypatch.setenv("DOCKER_CONTEXT", "vm")
    with pytest.raises(CloudProviderError) as caught:
        find()
    assert_mentions(str(caught.value), "'vm'", "DOCKER_CONTEXT", "docker context ls")


def test_corrupt_docker_context_is_reported(config_dir: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    context(config_dir, "vm", None)
    monkeypatch.setenv("DOCKER_CONTEXT", "vm")
    with pytest.raises(CloudProviderError) as caught:
        find()
    assert_mentions(caught.value.message, config_dir, "'vm'")
    assert_mentions(caught.value.hint, "DOCKER_CONTEXT")


def test_corrupt_docker_config_falls_back_to_the_default_address(
    config_dir: Path, caplog: pytest.LogCaptureFixture
) -> None:
    (config_dir / "config.json").write_text('{\n"currentContext": ')
    assert find() == Address(SYSTEM)
    (message,) = caplog.messages
    assert_mentions(message, config_dir, "2", "19", "20")


def test_tls_certificates_are_required_only_for_tcp_addresses(
    config_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("DOCKER_TLS_VERIFY", "1")
    monkeypatch.setenv("DOCKER_CERT_PATH", str(config_dir))
    assert find(SYSTEM).tls is None
    with pytest.raises(CredentialsError) as caught:
        find("tcp://127.0.0.1:2376")
    assert_mentions(caught.value.message, config_dir, "127.0.0.1", "2376", "client_cert")


@pytest.mark.parametrize("url", ["ssh://me@far", "ssh://me@127.0.0.1", "tcp://far:2375", "https://far:2376"])
def test_remote_docker_daemon_is_rejected(url: str) -> None:
    with pytest.raises(UnsupportedError) as caught:
        Address(url, "unset DOCKER_HOST").check()
    assert_mentions(str(caught.value), url, "127.0.0.1", "DOCKER_HOST")


@pytest.mark.parametrize("url", ["npipe:////./pipe/docker", "tcp://127.0.0.1", "tcp://localhost:docker"])
def test_invalid_docker_daemon_address_is_rejected(url: str) -> None:
    with pytest.raises(UnsupportedError) as caught:
        Address(url, "unset DOCKER_HOST").check()
    assert_mentions(str(caught.value), url, "127.0.0.1", "2375", "DOCKER_HOST")
