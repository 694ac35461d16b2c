"""A simulated Mac: this host, with what sets macOS apart for a client.

It has no /proc, machine ID file, systemd or Linux-only functions, but BSD's options, short socket
paths, 256 file descriptors and macOS's locale names. The kernel, Python and OpenSSH are still this host's.
"""

import contextlib
import hashlib
import os
import subprocess
import sys
import tempfile
import uuid
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from tests.support.mac.tools import install_ioreg, install_tools

import elasticluster

PACKAGE = Path(elasticluster.__file__).parent
_TMPDIR_LENGTH = 60  # the longest in which the client creates sockets
_HIDE_LINUX = (
    "{ [ ! -e /etc/machine-id ] || mount --bind /dev/null /etc/machine-id; } && mount -t tmpfs none /proc"
)


@dataclass
class Mac:
    """Runs programs in `home`. As root, it also hides /proc from those that are not written in Python."""

    home: Path
    system: Path
    temporary: Path
    host_name: str = "Laptop.local"

    def environment(self):
        return os.environ | {
            "HOME": str(self.home),
            "TMPDIR": str(self.temporary),
            "LOCPATH": str(self.system / "locales"),
            "LC_CTYPE": "UTF-8",  # as Terminal sets it; Linux has no such locale
            "PYTHONPATH": f"{Path(__file__).with_name('startup')}:{PACKAGE.parent}",
            "SIMULATED_MAC_PACKAGE": f"{PACKAGE}/",
            "SIMULATED_MAC_LOG": str(self.system / "violations"),
            "SIMULATED_MAC_HOST_NAME": self.host_name,
        }

    def execute(self, *command, hide_linux=False):
        script = f'{_HIDE_LINUX if hide_linux else ":"} && ulimit -Sn 256 && PATH="$0" exec "$@"'
        prefix = [*(["unshare", "--mount"] if hide_linux else []), "sh", "-c", script, self.system / "bin"]
        return subprocess.run(
            [*prefix, *command],
            env=self.environment(),
            cwd=self.home,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
        )

    def run(self, *args):
        """Run the command line, which must do nothing that fails on macOS."""
        result = self.execute(sys.executable, "-m", "elasticluster", *args, hide_linux=os.geteuid() == 0)
        assert self.take_violations() == [], result.stderr
        return result

    def ok(self, *args):
        result = self.run(*args)
        assert result.returncode == 0, f"{args}: {result.returncode}\n{result.stdout}\n{result.stderr}"
        return result.stdout

    def take_violations(self):
        """Return the Linux-only paths and commands that were used since the last call."""
        log = self.system / "violations"
        lines = log.read_text().splitlines()
        log.write_text("")
        return lines


@contextlib.contextmanager
def simulate_mac(home: Path) -> Iterator[Mac]:
    with tempfile.TemporaryDirectory(dir="/tmp") as name:
        system = Path(name)
        temporary = Path(f"{name}/".ljust(_TMPDIR_LENGTH, "T"))
        for directory in (temporary, system / "locales"):
            directory.mkdir()
        for locale in ("en_US.UTF-8", "UTF-8"):
            (system / "locales" / locale).symlink_to("/usr/lib/locale/C.utf8")
        install_tools(system / "bin")
        install_ioreg(system / "bin", str(uuid.uuid4()).upper())
        (system / "violations").touch()
        yield Mac(home, system, temporary)
        assert not (system / "violations").read_text()  # of background processes


def pin_as_released(repository, host_name):
    """Write the file that 2.0 leaves on a Mac, and return its owner."""
    digest = hashlib.sha256(repository.place.encode()).hexdigest()[:8]
    Path(repository.place, f".owner-{digest}").write_text(f"me@{host_name}/{digest}\n")
    return f"me@{host_name}/{digest}"


@contextlib.contextmanager
def mount_exfat(directory: Path) -> Iterator[Path]:
    """Yield a new file system that ignores case, as a Mac's does by default."""

    def run(*command):
        path = {"PATH": f"{os.environ['PATH']}:/usr/sbin:/sbin"}
        return subprocess.run(command, env=path, capture_output=True, text=True, check=True).stdout.strip()

    image, volume = directory / "exfat.img", directory / "volume"
    volume.mkdir()
    with image.open("wb") as file:
        file.truncate(2**25)
    run("mkfs.exfat", image)
    with contextlib.ExitStack() as stack:
        device = run("losetup", "--find", "--show", image)
        stack.callback(run, "losetup", "--detach", device)
        run("mount.exfat-fuse", "-o", "umask=077", device, volume)
        stack.callback(run, "umount", "--lazy", volume)
        yield volume
