"""One instance's QEMU machine, with the hardware that its instance type promises."""

from __future__ import annotations

import contextlib
import os
import subprocess
import time
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from tests.clouds.ec2.virtual.image import ROOT_LABEL
from tests.clouds.ec2.virtual.network import get_mac
from tests.clouds.virtual import qemu

SHUTDOWN_SECONDS = 300
"""How long a machine may take to react to its power button."""

_CONSOLE_BYTES = 64 * 1024  # API Reference, GetConsoleOutput
_KERNEL_OPTIONS = (
    *(f"root=LABEL={ROOT_LABEL}", "ro", "console=ttyS0", "quiet", "systemd.show_status=yes"),
    # An emulated processor is slow, especially on a busy host.
    *("mitigations=off", "norandmaps", "init_on_alloc=0", "cryptomgr.notests", "nowatchdog"),
    *("systemd.condition_needs_update=no", "systemd.service_watchdogs=no", "systemd.mask=apparmor.service"),
    *("systemd.default_timeout_start_sec=1800", "systemd.default_device_timeout_sec=1800"),
)


@dataclass(frozen=True, kw_only=True)
class Hardware:
    """An instance's hardware. Disk sizes are in bytes, and `memory` is in MiB."""

    flavor: str
    cores: int
    threads: int
    memory: int
    private_ip: str
    volume_id: str
    volume_size: int
    local_disks: tuple[int, ...]


class Machine:
    """The files and the process of a machine. The directory's name is the instance ID."""

    def __init__(self, home: Path) -> None:
        self.home, self.root_disk = home, home / "root.disk"
        self._process: subprocess.Popen[bytes] | None = None  # unless an earlier server started it
        self._deadline: float | None = None

    @property
    def is_on(self) -> bool:
        if self._process is None:
            return qemu.find_process(self.home) is not None
        if (self._process.poll() or 0) > 0:
            raise ChildProcessError(f"QEMU failed: {(self.home / 'qemu.log').read_text()}")
        return self._process.returncode is None

    def provide_root_disk(self, source: Path, hardware: Hardware) -> None:
        """Create the root disk unless it exists. `source` is a raw disk, or the copy of a root disk."""
        if not self.root_disk.exists():
            self.home.mkdir(parents=True, exist_ok=True)
            options = ["-q", "-f", "qcow2", "-F", "qcow2" if source.suffix else "raw", "-b", source]
            command = ["qemu-img", "create", *options, self.root_disk, str(hardware.volume_size)]
            subprocess.run(command, check=True)

    def boot(self, image: Path, hardware: Hardware, tap: str, date: datetime) -> None:
        """Power on with the kernel of `image`, and with the clock set to `date`."""
        home, name = self.home, self.home.name
        if (home / "console").exists():
            (home / "console").rename(home / f"console.{len([*home.glob('console.*')]) + 1}")
        identity = f"ec2{name[2:7]}-0000-4000-8000-{name[7:]}"  # by which cloud-init recognizes EC2
        command = [
            *("qemu-system-x86_64", "-name", f"elasticluster-{name}", "-machine", "q35", "-nodefaults"),
            *("-accel", "tcg,thread=single,tb-size=512", "-cpu", "Nehalem", "-m", str(hardware.memory)),
            *("-smp", f"sockets=1,cores={hardware.cores},threads={hardware.threads}"),
            *("-uuid", identity, "-rtc", f"base={date:%Y-%m-%dT%H:%M:%S}"),
            *("-smbios", f"type=1,manufacturer=Amazon EC2,product={hardware.flavor},serial={identity}"),
            *(
                "-kernel",
                f"{image}/kernel",
                "-initrd",
                f"{image}/initrd",
                "-append",
                " ".join(_KERNEL_OPTIONS),
            ),
            *self._provide_disks(hardware),
            *("-netdev", f"tap,id=vpc,ifname={tap},script=no,downscript=no"),
            *("-device", f"virtio-net-pci,netdev=vpc,mac={get_mac(hardware.private_ip)}"),
            *("-device", "virtio-rng-pci", "-display", "none", "-serial", f"file:{home}/console"),
            *("-qmp", "unix:qmp,server=on,wait=off"),
        ]
        with (home / "qemu.log").open("w") as log:  # in its own group, so that it survives a Ctrl-C
            self._process = subprocess.Popen(
                command, cwd=home, stdin=subprocess.DEVNULL, stdout=log, stderr=log, process_group=0
            )
        (home / "pid").write_text(str(self._process.pid))
        self._deadline = None

    def shut_down(self) -> None:
        """Press the power button, or cut the power if that has not helped. Call this until it is off."""
        self._deadline = self._deadline or time.monotonic() + SHUTDOWN_SECONDS
        if time.monotonic() > self._deadline:
            qemu.kill(self.home)
        with contextlib.suppress(OSError):  # QEMU is starting, or has just exited
            qemu.send_command(self.home, "system_powerdown", {})

    def erase_local_disks(self) -> None:
        for disk in self.home.glob("local*.disk"):
            disk.unlink()

    def destroy(self) -> None:
        """Cut the power and delete the disks. The logs stay."""
        qemu.kill(self.home)
        for disk in self.home.glob("*.disk"):
            disk.unlink()

    def read_console(self) -> str:
        with contextlib.suppress(FileNotFoundError):
            return (self.home / "console").read_bytes()[-_CONSOLE_BYTES:].decode(errors="replace")
        return ""

    def _provide_disks(self, hardware: Hardware) -> list[str]:
        disks = [(self.root_disk, "qcow2", hardware.volume_id.replace("-", ""))]
        for number, size in enumerate(hardware.local_disks):
            disk = self.home / f"local{number}.disk"
            disk.touch()
            os.truncate(disk, size)
            disks.append((disk, "raw", f"AWS{number:017}"))
        return [
            option
            for disk, kind, serial in disks
            for option in (
                *("-drive", f"file={disk},format={kind},if=none,id={disk.stem},cache=unsafe,discard=unmap"),
                *("-device", f"nvme,drive={disk.stem},serial={serial}"),
            )
        ]
