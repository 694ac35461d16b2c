"""The number of concurrent SSH sessions in pull mode, and their settings."""

import os
import resource
from dataclasses import replace

import pytest

from elasticluster.setup.pull.sessions import Conversation, count_sessions, open_sessions


@pytest.fixture
def set_memory(monkeypatch):
    monkeypatch.setattr(resource, "getrlimit", lambda _: (1024, 1024))
    return lambda gib: monkeypatch.setattr(os, "sysconf", {"SC_PAGE_SIZE": 2**30, "SC_PHYS_PAGES": gib}.get)


@pytest.mark.parametrize(("gib", "workers"), [(1, 128), (16, 250)])
def test_number_of_ssh_sessions_is_limited_by_local_memory(settings, job, set_memory, gib, workers):
    set_memory(gib)
    assert count_sessions(settings, job) == workers + 1


@pytest.mark.parametrize(("arguments", "workers"), [((), 7), (("-f", "3"), 3), (("--forks=900",), 250)])
def test_number_of_ssh_sessions_is_limited_by_ansible_forks(settings, job, set_memory, arguments, workers):
    set_memory(16)
    settings = replace(settings, ansible={"ansible_forks": "7"})
    assert count_sessions(settings, replace(job, extra_args=arguments)) == workers + 1


@pytest.mark.parametrize(("ansible", "workers"), [({}, 5), ({"ansible_forks": "7"}, 7)])
def test_number_of_ssh_sessions_is_limited_by_the_environment_as_on_a_managed_frontend(
    settings, job, monkeypatch, ansible, workers
):
    monkeypatch.setenv("ANSIBLE_FORKS", "5")
    assert count_sessions(replace(settings, ansible=ansible), job) == workers + 1


@pytest.mark.parametrize(("arguments", "is_offered"), [("", False), ("-o KexAlgorithms=^{}", True)])
def test_slow_sntrup761_key_exchange_is_offered_only_if_set_in_ansible_ssh_args(
    with_ssh, job, tmp_path, arguments, is_offered
):
    slow = "sntrup761x25519-sha512@openssh.com"
    settings = with_ssh('ssh -G "$@" >configuration')
    settings = replace(settings, ansible={**settings.ansible, "ansible_ssh_args": arguments.format(slow)})
    with open_sessions(tmp_path / "run", settings, job, ["compute001"]) as sessions:
        sessions.run([Conversation("compute001", "probe")])
    configuration = (tmp_path / "configuration").read_text()
    assert "curve25519-sha256" in configuration
    assert (slow in configuration) is is_offered
