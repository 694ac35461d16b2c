"""The EC2 test cloud with QEMU machines as its instances. It needs root.

What still differs from EC2:

- The image boots without a boot loader, and has endpoints and package mirrors that lead to this cloud.
- For speed, it loads no AppArmor profiles and indexes no manual pages. systemd's timeouts are longer.
- Only the root volume and the instance store exist. A service in the image gives them EC2's model names.
- Security groups filter only traffic to public addresses, and the metadata service ignores the hop limit.
- The network card is virtio instead of ENA, and there is no IPv6.
"""

from __future__ import annotations

import contextlib
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Self

from tests.clouds.ec2.server import Ec2Server
from tests.clouds.ec2.virtual.addresses import SERVICES
from tests.clouds.ec2.virtual.mirror import package_mirror
from tests.clouds.ec2.virtual.network import Network, enter
from tests.clouds.virtual import qemu
from tests.support.e2e.package_server import ARCHIVES
from tests.support.e2e.python_index import locked_index

from elasticluster._util.subprocesses import child
from elasticluster.cluster._frontend.bundle import LOCKS


@dataclass(kw_only=True)
class VirtualEc2(Ec2Server):
    """Runs the server in the cloud's namespace. Only the client's namespace can reach its `url`.

    Attributes:
        directory: holds the cloud's state, disks and logs. A cloud that it holds already is continued.
        image: the result of :func:`tests.clouds.ec2.virtual.image.debian_image`, for every public AMI.
        keep: leave the machines running at the end, instead of shutting them down.
    """

    directory: Path
    image: Path
    keep: bool = False
    host: str = SERVICES

    @property
    def network(self) -> Network:
        return Network(self.directory)

    def __enter__(self) -> Self:
        self.directory.mkdir(parents=True, exist_ok=True)
        network, is_cold = self.network, not self._list_running()
        options = {
            "directory": str(self.directory),
            "image": str(self.image),
            "region": self.region,
            "keys": {self.access_key: self.secret_key},
            "rewind": is_cold,
        }
        with contextlib.ExitStack() as on_failure:
            on_failure.enter_context(self._stack)
            self._stack.callback(self._cut_power)
            if is_cold:
                network.create()
            index = self._stack.enter_context(locked_index("127.0.0.1", LOCKS / "aws.txt"))
            self._stack.enter_context(package_mirror(network, ARCHIVES | {"python": index.rstrip("/")}))
            with enter(network.cloud):
                dnsmasq = self._stack.enter_context(child(network.build_dnsmasq_command()))
                self._launch("tests.clouds.ec2.virtual.serve", options)
            assert dnsmasq.poll() is None, "dnsmasq has failed"
            self._stack.callback(self._suspend)
            on_failure.pop_all()
        return self

    @contextlib.contextmanager
    def as_client(self) -> Iterator[None]:
        """Move this thread, and the processes that it starts, into the client's namespace."""
        with enter(self.network.client):
            yield

    def get_offset(self) -> float:
        """Return how many seconds the cloud's clock is ahead of the host's; see :meth:`skip`."""
        return float(self._say("get_offset"))

    def list_charges(self) -> list[tuple[str, float]]:
        """Return the bill: the instance ID and the seconds of each period in which it ran."""
        return [(instance, seconds) for instance, seconds in self._say("list_charges")]

    def _say(self, method: str, **arguments: Any) -> Any:
        with enter(self.network.cloud):
            return super()._say(method, **arguments)

    def _list_running(self) -> list[Path]:
        return [home for home in self.directory.glob("machines/*") if qemu.find_process(home)]

    def _suspend(self) -> None:
        while not self.keep and not self._say("suspend"):
            time.sleep(2)

    def _cut_power(self) -> None:
        if not (self.keep and self._list_running()):
            for home in self._list_running():
                qemu.kill(home)
            self.network.delete()
