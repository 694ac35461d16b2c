"""Slurm on Google Compute Engine, with and without public addresses."""

from __future__ import annotations

import json
import os
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
from tests.clouds.google.programs import google_with_machines, section
from tests.clouds.google.server import GoogleServer
from tests.clouds.template import ON_MACHINES
from tests.clouds.vendor_config import (
    hide_accounts,
    log_in_to_google,
    run_first_cluster,
)

# CI deploys Slurm on EC2, and resizes and stops a cluster on this cloud in `released/test_clouds.py`.
pytestmark = [pytest.mark.e2e, pytest.mark.full]

TEMPLATE = """
{cloud}
[login/google]
image_user=me

[setup/slurm]
provider=ansible
frontend_groups=slurm_master
compute_groups=slurm_worker
{setup}

[cluster/slurm]
cloud=google
login=google
setup=slurm
image_id=debian-13
flavor=e2-medium
frontend_nodes=1
compute_nodes={workers}
ssh_to=frontend
{more}
"""
GCLOUD = """#!{python}
import json, os, socket, sys, threading
_compute, verb, name, port, *options = sys.argv[1:]
assert verb == "start-iap-tunnel" and "--listen-on-stdin" in options, sys.argv
there = socket.create_connection((json.load(open({file!r}))[name], int(port)))
def send():
    while data := os.read(0, 65536):
        there.sendall(data)
    there.shutdown(socket.SHUT_WR)
threading.Thread(target=send, daemon=True).start()
while data := there.recv(65536):
    os.write(1, data)
"""


@pytest.fixture(scope="module")
def google() -> Iterator[GoogleServer]:
    with google_with_machines("ec-test-google") as server:
        yield server


def configure(user: Any, server: GoogleServer, cloud: dict[str, str], workers: int, more: str = "") -> None:
    setup = "\n".join(f"{name}={value}" for name, value in ON_MACHINES.items())
    user.configure(TEMPLATE.format(cloud=section(server, **cloud), setup=setup, workers=workers, more=more))


def test_template_generated_by_init_runs_a_job_and_leaves_no_resources(google, new_user, monkeypatch):
    user = new_user("first")
    hide_accounts(monkeypatch)
    log_in_to_google(user.home, google)
    run_first_cluster(user, "google", workers=2)
    assert not google.things()


def test_private_cluster_works_through_iap_tunnel(
    google: GoogleServer, new_user: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A program that connects as `gcloud compute start-iap-tunnel` does is in its place."""
    user = new_user("google-private")
    addresses, program = user.home / "addresses.json", user.home / "bin" / "gcloud"
    program.parent.mkdir()
    program.write_text(GCLOUD.format(python=sys.executable, file=str(addresses)))
    program.chmod(0o755)
    monkeypatch.setenv("PATH", f"{program.parent}:{os.environ['PATH']}")
    tunnel = "ssh_proxy_command=gcloud compute start-iap-tunnel %i %p --listen-on-stdin --zone=us-central1-a"
    configure(user, google, {"request_floating_ip": "no", "ssh_from": "35.235.240.0/20"}, 1, tunnel)
    with writing(google, addresses):
        assert user.ok("start", "slurm").endswith("Your cluster `slurm` is ready!\n")
        assert user.ssh("srun hostname").strip() == "compute001"
        user.ok("stop", "--yes", "slurm")
    assert google.things() == {}


@contextmanager
def writing(google: GoogleServer, file: Path) -> Iterator[None]:
    """Keep a JSON file of the instances' private addresses up to date in the background."""
    end = threading.Event()

    def write() -> None:
        while not end.wait(0.2):
            there = [*google.instances.items()]
            known = {name: one["networkInterfaces"][0]["networkIP"] for name, one in there}
            (file.parent / "new").write_text(json.dumps(known))
            (file.parent / "new").rename(file)

    thread = threading.Thread(target=write)
    thread.start()
    try:
        yield
    finally:
        end.set()
        thread.join()
