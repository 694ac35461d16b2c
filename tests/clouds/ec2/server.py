"""EC2 on loopback: moto behind a layer that adds missing behavior and fault injection."""

from __future__ import annotations

import http.client
import json
import os
import subprocess
import sys
from collections.abc import Mapping
from contextlib import ExitStack
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Self

from elasticluster._util.subprocesses import child

ROOT = Path(__file__).parents[3]
DEBIAN = "ami-0debdebdebdeb0013"
"""One of the images in ``images.json``. An image's description holds its login user."""


@dataclass
class Ec2Server:
    """Runs and controls the server process.

    Attributes:
        region: region name.
        access_key: the only valid access key ID.
        secret_key: the matching secret key.
        public: CIDR block for public addresses; the default cannot leave this host.
        written: default console output of instances.
        vpc: /16 block of the default VPC; empty for EC2's default.
        host: the local address on which the API and the metadata service listen.
        url: endpoint URL.
    """

    region: str = "us-east-1"
    access_key: str = "AKIAIOSFODNN7EXAMPLE"
    secret_key: str = "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY"  # noqa: S105 - AWS's example key
    public: str = "127.20.0.0/24"
    vpc: str = ""
    written: str = ""
    host: str = "127.0.0.1"
    url: str = ""
    _control: int = field(init=False, default=0, repr=False)
    _stack: ExitStack = field(init=False, default_factory=ExitStack, repr=False)

    def __enter__(self) -> Self:
        options = {
            "public": self.public,
            "vpc": self.vpc,
            "host": self.host,
            "console": self.written,
            "region": self.region,
            "keys": {self.access_key: self.secret_key},
        }
        self._launch("tests.clouds.ec2.serve", options)
        return self

    def _launch(self, module: str, options: Mapping[str, Any]) -> None:
        command = [sys.executable, "-m", module, json.dumps(options)]
        server = self._stack.enter_context(
            child(command, cwd=ROOT, env=_environment(), stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        )
        assert server.stdout is not None
        ports = server.stdout.readline().split()
        if len(ports) != 2:
            self._stack.close()
            raise ChildProcessError("the EC2 server does not come up; what it said is on standard error")
        port, control = ports
        self.url, self._control = f"http://{self.host}:{int(port)}", int(control)

    def __exit__(self, *_exc: object) -> None:
        self._stack.close()

    def set(self, **settings: Any) -> None:
        """Change how the cloud behaves; see :class:`tests.clouds.ec2.cloud.Settings`."""
        self._say("set", **settings)

    def inject(
        self,
        action: str,
        code: str = "",
        message: str = "injected",
        status: int = 400,
        times: int = 1,
        **more: Any,
    ) -> None:
        """Inject a fault; the arguments are the fields of :class:`tests.clouds.ec2.faults.Fault`."""
        self._say("inject", action=action, code=code, message=message, status=status, times=times, **more)

    def mend(self) -> None:
        """Clear all injected faults."""
        self._say("mend")

    def calls(self) -> list[str]:
        """Return the action names in the call log."""
        return list(self._say("calls"))

    def forget_calls(self) -> None:
        """Clear the call log."""
        self._say("forget_calls")

    def reset(self) -> None:
        """Reset instances, settings, faults and the call log."""
        self._say("reset")

    def machines(self) -> list[dict[str, Any]]:
        """Return the container settings for each instance that is not terminated."""
        return list(self._say("machines"))

    def console(self, instance_id: str, text: str) -> None:
        """Set an instance's console output."""
        self._say("console", instance_id=instance_id, text=text)

    def skip(self, seconds: float) -> None:
        """Advance the cloud's clock, so that instances boot and token buckets refill."""
        self._say("skip", seconds=seconds)

    def down(self, seconds: float) -> None:
        """Refuse all connections for a while."""
        self._say("down", seconds=seconds)

    def client(self, service: str = "ec2", **credentials: str) -> Any:
        """Return a boto3 client with retries disabled."""
        import boto3
        from botocore.config import Config

        given = {"aws_access_key_id": self.access_key, "aws_secret_access_key": self.secret_key}
        return boto3.client(  # type: ignore[call-overload]
            service,
            endpoint_url=self.url,
            region_name=self.region,
            config=Config(retries={"total_max_attempts": 1}, connect_timeout=5, read_timeout=60),
            **(given | credentials),
        )

    def _say(self, method: str, **arguments: Any) -> Any:
        connection = http.client.HTTPConnection("127.0.0.1", self._control, timeout=60)
        try:
            connection.request("POST", f"/{method}", json.dumps(arguments))
            answer = connection.getresponse()
            text = answer.read().decode()
        finally:
            connection.close()
        if answer.status != 200:
            raise ValueError(text)
        return json.loads(text)


def _environment() -> Mapping[str, str]:
    """Return the environment without the user's AWS and moto settings."""
    kept = {
        name: value for name, value in os.environ.items() if not name.startswith(("AWS_", "EC2_", "MOTO_"))
    }
    return kept | {"PYTHONPATH": str(ROOT), "PYTHONWARNINGS": "ignore"}
