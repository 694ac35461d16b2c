"""A directory that acts as a node, so that node-side scripts run unmodified and at their real paths.

Each command runs in a chroot with its own mount, process, network and host name namespaces. The local host's
programs are mounted read-only, except for the stand-ins in `PROGRAMS`. Every account has the UID 0.
"""

import os
import stat
import subprocess
import time
import uuid
from pathlib import Path

ENTER = """#!/bin/sh
[ ! -e "${0%/*}/.off" ] || { echo "Connection timed out" >&2; exit 255; }
exec unshare --map-root-user --mount --uts --net --pid --fork sh -ec '
cd "${0%/*}"
mount --rbind -o ro /usr .usr
for link in .mounts/*; do [ ! -e "$link" ] || mount --rbind -o ro "$link" "${link#*/}"; done
mount --rbind /dev dev
mount -t proc proc proc
mount --bind .boot_id proc/sys/kernel/random/boot_id
hostname -F etc/hostname
exec env -i HOME=/home/admin PATH=/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin chroot . sh -c "$1"' "$0" "$1"
"""
SYSTEMCTL = r"""
set -f
verb= units=
for word; do
  case $word in -*) ;; *) if [ "$verb" ]; then units="$units $word"; else verb=$word; fi ;; esac
done
for unit in $units; do
  case $verb in
    enable) : >/var/units/enabled/$unit ;;
    disable)
      rm -f /var/units/enabled/$unit
      case $* in *--now*) rm -f /var/units/active/$unit ;; esac ;;
    start) : >>/var/units/active/$unit ;;
    restart) : >/var/units/active/$unit ;;
    stop) rm -f /var/units/active/$unit ;;
    is-active) [ -e /var/units/active/$unit ] || exit 3 ;;
    list-unit-files) find /var/units/enabled -name $unit -printf '%f enabled\n' ;;
    show) case $* in
      *=MainPID*) [ -e /var/units/active/$unit ] && { grep . /var/units/active/$unit || echo 1; } || echo 0 ;;
      *) find /var/units/active -name $unit -printf 'Id=%f\nActiveState=active\n\n' ;;
    esac ;;
  esac
done
"""
PROGRAMS = {
    "systemctl": SYSTEMCTL,
    "date": "exec /bin/date -d @$(cat /.now) +%s",
    "ip": 'echo "2: eth0 inet $(cat /.address)/24 scope global eth0"',
    "runuser": 'shift 3; exec "$@"',
    "useradd": 'while [ $# -gt 2 ]; do shift; done; echo "$2:x:0:0::$1:/usr/sbin/nologin" >>/etc/passwd',
    "journalctl": "",
    "nft": "",
    "sync": "",
    "wall": "",
}
BASE = {
    "/etc/passwd": "admin:x:0:0::/home/admin:/bin/sh\n",
    "/etc/group": "admin:x:0:\n",
    "/etc/os-release": 'ID=debian\nVERSION_ID=13\nPRETTY_NAME="Debian 13"\n',
}
DIRECTORIES = (
    *(".mounts", ".usr", "dev", "proc", "tmp", "home/admin", "lib/systemd", "usr/local/sbin", "var/lib"),
    *("etc/systemd/system", "run/systemd/system", "var/units/active", "var/units/enabled"),
)


def read_tree(root, *directories):
    """Return the mode of each file and directory, and the text of each file, by path from `root`."""
    tree = {}
    for path in sorted(path for name in directories for path in (root / name).rglob("*")):
        text = {} if path.is_dir() else {"text": path.read_text()}
        tree[f"/{path.relative_to(root)}"] = {"mode": f"{stat.S_IMODE(path.stat().st_mode):o}", **text}
    return tree


def write_tree(root, tree):
    for name, entry in tree.items():
        path = root / name.lstrip("/")
        path.parent.mkdir(parents=True, exist_ok=True)
        if "text" in entry:
            path.write_text(entry["text"])
        else:
            path.mkdir(exist_ok=True)
        path.chmod(int(entry["mode"], 8))


class Machine:
    def __init__(self, root, address):
        self.root, self.shell = root, root / ".enter"
        for name in DIRECTORIES:
            (root / name).mkdir(parents=True)
        for path in Path("/usr").iterdir():
            if path.name != "local":
                (root / "usr" / path.name).symlink_to(f"/.usr/{path.name}")
        for name in ("bin", "sbin", "lib64"):
            (root / name).symlink_to(f"usr/{name}")
        for path in Path("/usr/lib").iterdir():
            if path.name != "systemd":
                (root / "lib" / path.name).symlink_to(path)
        self.write(
            {**BASE, "/etc/hostname": f"{root.name}\n", "/.address": address, "/.boot_id": str(uuid.uuid4())}
        )
        self.install(PROGRAMS)
        self.write({self.shell.name: ENTER}, "755")

    def install(self, programs):
        """Add stand-ins, given their shell code by name."""
        self.write(
            {f"/usr/local/sbin/{name}": f"#!/bin/sh\n{text}\n" for name, text in programs.items()}, "755"
        )

    def mount(self, source, path):
        """Make a local directory readable at `path`."""
        (self.root / path.lstrip("/")).mkdir()
        (self.root / ".mounts" / path.lstrip("/")).symlink_to(source)

    def write(self, files, mode="644"):
        write_tree(self.root, {name: {"mode": mode, "text": text} for name, text in files.items()})

    def read(self, path):
        return (self.root / path.lstrip("/")).read_text()

    def exists(self, path):
        return os.path.lexists(self.root / path.lstrip("/"))

    def list_files(self):
        return read_tree(self.root, "etc", "home", "lib/systemd", "run", "usr/local/libexec", "var")

    def power_off(self):
        self.output("rm -rf /run/* /var/units/active/*; mkdir -p /run/systemd/system; : >/.off")

    def boot(self):
        (self.root / ".off").unlink()
        self.output("cp -R /var/units/enabled/. /var/units/active")

    def run(self, command, stdin=""):
        self.write({"/.now": f"{time.time():.0f}"})
        return subprocess.run([self.shell, command], input=stdin.encode(), capture_output=True, check=False)

    def output(self, command, stdin=""):
        result = self.run(command, stdin)
        assert result.returncode == 0, result.stderr.decode()
        return result.stdout.decode()
