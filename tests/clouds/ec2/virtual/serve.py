"""The virtual cloud's server process: the API, the metadata and time services, and the hypervisor.

It is started like :mod:`tests.clouds.ec2.serve`, in the cloud's network namespace.
"""

from __future__ import annotations

from tests.clouds.ec2.serve import Control, Listener  # isort: skip - it configures moto

import json
import logging
import os
import re
import socket
import struct
import sys
import threading
import time
import traceback
from collections.abc import Callable, Iterable
from dataclasses import replace
from pathlib import Path
from typing import Any

from moto.moto_server.werkzeug_app import DomainDispatcherApplication, create_backend_app
from tests.clouds.ec2.cloud import SHUTTING_DOWN, STOPPING, Cloud
from tests.clouds.ec2.layer import Layer
from tests.clouds.ec2.messages import Answer, Application, Call, Environ, Refusal
from tests.clouds.ec2.rules import RULES, Done
from tests.clouds.ec2.virtual.addresses import API_PORT, METADATA, SERVICES, TIME_SERVER
from tests.clouds.ec2.virtual.cloud import Hypervisor, VirtualCloud
from tests.clouds.ec2.virtual.metadata import InstanceMetadata
from tests.clouds.ec2.virtual.network import Network

_NTP_EPOCH = 2_208_988_800  # seconds from 1900 to 1970
_create_image, _start_instances = RULES["CreateImage"], RULES["StartInstances"]
_SAVE_SECONDS = 20  # of the cloud's clock that a crash can lose


class Server(Control):
    """Serializes all access to the cloud, and saves it after each change."""

    def __init__(self, options: dict[str, Any]) -> None:
        directory, region = Path(options["directory"]), options["region"]
        self.cloud = VirtualCloud(region)
        self._file, self._log = directory / "cloud.pickle", directory / "api.log"
        self._lock, self._saved_at, self._is_off = threading.Lock(), 0.0, False
        if self._file.exists():
            self.cloud.restore(self._file, rewind=options["rewind"])
        image = Path(options["image"])
        self._hypervisor = Hypervisor(self.cloud, Network(directory), directory / "machines", image)
        moto = DomainDispatcherApplication(create_backend_app)
        super().__init__(self.cloud, Layer(moto, self.cloud, options["keys"], region), region)
        self._hypervisor.power_on()

    def get_offset(self) -> float:
        return self.cloud.now() - time.time()

    def list_charges(self) -> list[tuple[str, float]]:
        return self.cloud.list_charges()

    def suspend(self) -> bool:
        """Shut the machines down and save the cloud; return whether all are off. Call this until they are."""
        self._is_off = True
        done = self._hypervisor.power_off()
        self._save()
        return done

    def serialize(self, application: Application) -> Application:
        def serve(environ: Environ, start: Callable[..., Any]) -> Iterable[bytes]:
            with self._lock:
                return [*application(environ, start)]

        return serve

    def serve_api(self, environ: Environ, start: Callable[..., Any]) -> Iterable[bytes]:
        """Answer a call, and log its source, action and error code."""
        body = b"".join(self._layer(environ, start))
        action = self._layer.calls[-1] if self._layer.calls else ""
        error = re.search(rb"<Code>(.*?)</Code>", body)
        with self._log.open("a") as log:
            outcome = error[1].decode() if error else "ok"
            log.write(f"{self.cloud.date():%F %T} {environ['REMOTE_ADDR']} {action} {outcome}\n")
        if not action.startswith(("Describe", "Get", "List")):
            self._save()
        return [body]

    def follow_machines(self) -> None:
        while True:
            time.sleep(1)
            with self._lock:
                if self._is_off:
                    return
                if self._hypervisor.reconcile() or self.cloud.now() > self._saved_at + _SAVE_SECONDS:
                    self._save()

    def serve_time(self) -> None:
        """Answer SNTP requests (RFC 4330) as a stratum 1 server."""
        with socket.socket(type=socket.SOCK_DGRAM) as server:
            server.bind((TIME_SERVER, 123))
            while True:
                request, client = server.recvfrom(1024)
                now = int((self.cloud.now() + _NTP_EPOCH) * 2**32) % 2**64
                fields = (0x24, 1, 6, -20, b"TEST", now, request[40:48], now, now)
                server.sendto(struct.pack("!BBBb8x4sQ8sQQ", *fields), client)

    def _save(self) -> None:
        self.cloud.save(self._file)
        self._saved_at = self.cloud.now()


def _start_stopped_instances(cloud: Cloud, call: Call, done: Done) -> Answer:
    """StartInstances: an instance that is still stopping cannot start (API Reference, "Error codes")."""
    for instance in cloud.instances(call.region):
        if instance.id in call.listed("InstanceId") and instance.state_code in {STOPPING, SHUTTING_DOWN}:
            raise Refusal(
                "IncorrectInstanceState",
                f"The instance '{instance.id}' is not in a state from which it can be started.",
            )
    return _start_instances(cloud, call, done)


def _capture_instance(cloud: VirtualCloud, call: Call, done: Done) -> Answer:
    """CreateImage: the image is pending until the hypervisor has copied the disk."""
    answer = _create_image(cloud, call, done)
    if image := re.search(rb"<imageId>(.*?)</imageId>", answer.body):
        cloud.begin_capture(call.parameters["InstanceId"], image[1].decode())
    return answer


def _describe_images(cloud: VirtualCloud, call: Call, done: Done) -> Answer:
    """DescribeImages: a new image has no snapshot until its instance has shut down."""
    answer, images = done(call), cloud.backend(call.region).amis
    for image in filter(None, map(images.get, cloud.captures.values())):
        snapshot = f"<snapshotId>{image.ebs_snapshot.id}</snapshotId>".encode()
        answer = replace(answer, body=answer.body.replace(snapshot, b""))
    return answer


def _exit_on_error(arguments: threading.ExceptHookArgs) -> None:
    """A cloud without its hypervisor would only make a test wait."""
    traceback.print_exception(arguments.exc_value)
    os._exit(1)


def main(options: dict[str, Any]) -> None:
    """Serve until standard input is closed."""
    logging.getLogger("werkzeug").setLevel(logging.ERROR)
    threading.excepthook = _exit_on_error
    RULES["StartInstances"] = _start_stopped_instances  # type: ignore[index]
    RULES["CreateImage"] = _capture_instance  # type: ignore[index]
    RULES["DescribeImages"] = _describe_images  # type: ignore[index]
    server = Server(options)
    Listener(server.serialize(InstanceMetadata(server.cloud)), METADATA, 80)
    Listener(server.serialize(server.serve_api), SERVICES, API_PORT)
    for service in (server.follow_machines, server.serve_time):
        threading.Thread(target=service, daemon=True).start()
    sys.stdout.write(f"{API_PORT} {Listener(server.serialize(server)).port}\n")
    sys.stdout.flush()
    sys.stdin.read()
    os._exit(0)  # threads may be in the middle of a call


if __name__ == "__main__":
    main(json.loads(sys.argv[1]))
