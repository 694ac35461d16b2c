"""The check of a node's fast network interface, on a directory that imitates the PCI bus."""

import os
import subprocess

import pytest

from elasticluster.setup.settings import PLAYBOOKS

SCRIPT = PLAYBOOKS / "roles/elasticluster_fabric/files/fabric.sh"
ENA, EFA, GVNIC = "0x1d0f:0xec20", "0x1d0f:0xefa2", "0x1ae0:0x0042"


@pytest.mark.parametrize(
    ("devices", "fi_info", "problem"),
    [
        ([(ENA, True), (EFA, True)], "true", ""),
        ([(GVNIC, True)], "false", ""),
        ([], "true", "neither"),
        ([(ENA, True)], "true", "neither"),
        ([(EFA, True), (EFA, False)], "true", "efa driver for device 1"),
        ([(GVNIC, False)], "true", "gve driver for device 0"),
        ([(EFA, True)], "echo No data; false", "found no endpoint (No data)"),
    ],
)
def test_check_fails_if_the_network_adapter_or_its_driver_is_missing(tmp_path, devices, fi_info, problem):
    for number, (ids, has_driver) in enumerate(devices):
        device = tmp_path / "pci" / str(number)
        (device / "driver" if has_driver else device).mkdir(parents=True)
        for name, value in zip(("vendor", "device"), ids.split(":"), strict=True):
            (device / name).write_text(f"{value}\n")
    (tmp_path / "fi_info").write_text(f"#!/bin/sh\n{fi_info}\n")
    (tmp_path / "fi_info").chmod(0o755)
    environment = {"PATH": f"{tmp_path}:{os.environ['PATH']}"}
    command = ["sh", SCRIPT, "check", tmp_path / "pci"]
    result = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
    assert result.returncode == bool(problem)
    assert problem in result.stderr
