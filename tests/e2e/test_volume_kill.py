"""A process killed during any volume operation never duplicates or leaks the volume."""

from __future__ import annotations

import json
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

import pytest
from tests.clouds.google.server import PROJECT
from tests.clouds.template import account
from tests.support.e2e.warm import ROOT
from tests.support.paths import SUPPORT
from tests.support.providers.clouds_under_test import CLOUDS, Ec2, Google
from tests.support.providers.orders import TIMEOUT, Orders

pytestmark = [pytest.mark.e2e, pytest.mark.full]

PROGRAM = SUPPORT / "e2e/volume_program.py"


def detach_on_google(cloud: Google) -> None:
    for disk in cloud.server.disks.values():
        if "elasticluster_volume" in disk["labels"]:
            disk.pop("users", None)


def detach_on_ec2(cloud: Ec2) -> None:
    for volume in cloud.provider().list_volumes():
        if volume.instance:
            cloud.server.client().detach_volume(VolumeId=volume.id, InstanceId=volume.instance)


KINDS: Mapping[str, tuple[str, Callable[[Any], dict[str, Any]], Callable[[Any], None]]] = {
    "ec2": ("ec2_boto", lambda cloud: account(cloud.server), detach_on_ec2),
    "google": (
        "google",
        lambda cloud: {"gce_project_id": PROJECT, "gce_url": cloud.server.url},
        detach_on_google,
    ),
}


@pytest.mark.parametrize("kind", KINDS)
def test_command_killed_at_any_point_never_duplicates_or_leaks_a_volume(
    kind: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("PYTHONPATH", str(ROOT))
    provider_name, keys, detach = KINDS[kind]
    log = tmp_path / "moments"
    with CLOUDS[kind]() as cloud:
        provider = cloud.provider()
        (machine,) = Orders(cloud, tmp_path).new(names=("worker001",)).bring_up(provider)

        def run(verb: str, point: str = "") -> list[str]:
            """Run the program, killing it at `point` if given; return the points it reached."""
            log.unlink(missing_ok=True)
            words = [str(log), point, verb, provider_name, json.dumps(keys(cloud)), machine.id]
            done = subprocess.run(
                [sys.executable, str(PROGRAM), *words],
                capture_output=True,
                text=True,
                timeout=120,
                check=False,
            )
            assert done.returncode == (-signal.SIGKILL if point else 0), done.stderr
            return log.read_text().splitlines()

        def one_volume_is_ready() -> None:
            (volume,) = provider.list_volumes()
            assert volume.state == "formatted"

        def nothing_is_left() -> None:
            deadline = time.monotonic() + TIMEOUT
            while provider.list_volumes():
                assert time.monotonic() < deadline
                time.sleep(0.2)

        using = run("use")
        one_volume_is_ready()
        detach(cloud)
        removing = run("remove")
        nothing_is_left()
        assert len(using) > 9
        for point in using:
            run("use", point)
            run("use")
            one_volume_is_ready()
            detach(cloud)
            run("remove")
            nothing_is_left()
        for point in removing:
            run("use")
            detach(cloud)
            run("remove", point)
            run("remove")
            nothing_is_left()
        provider.stop_instances([machine.id])
