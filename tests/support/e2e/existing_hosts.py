"""Containers that stand in for servers which ElastiCluster did not create."""

import subprocess
import uuid
from dataclasses import dataclass

from docker.models.containers import Container
from tests.support.e2e.custom_playbook import wait_for

from elasticluster.providers.docker.node import FUSE

INIT = r"""
for file in hostname hosts resolv.conf; do  # make them ordinary files, as on a server
  cp /etc/$file /tmp/file && umount /etc/$file && { [ -s /etc/$file ] || cp /tmp/file /etc/$file; }
done
if ! id admin; then
  rm /etc/systemd/system/elasticluster-* /etc/systemd/system/*.wants/elasticluster-*
  ssh-keygen -A
  useradd --create-home --shell /bin/bash --password '*' admin
  echo 'admin ALL=(ALL) NOPASSWD:ALL' >/etc/sudoers.d/admin
  install -d -o admin /home/admin/.ssh && echo "$KEY" >/home/admin/.ssh/authorized_keys
fi
mount --bind /tmp /tmp; umount -R /sys/fs/cgroup; mount -t cgroup2 cgroup2 /sys/fs/cgroup && exec /sbin/init
"""
SNAPSHOT = r"""
cat /proc/sys/kernel/hostname
find /etc /usr/local -type f ! -name '*-' -exec sha256sum {} + -o -type l -printf '%p -> %l\n' | sort
systemctl list-units --plain --no-legend --state=running | cut -d' ' -f1 |
  grep -v '^session-\|^user@\|^systemd-\|^dbus'
"""


@dataclass
class Server:
    container: Container
    address: str

    def run(self, command):
        """Run a shell command as root, without SSH."""
        status, output = self.container.exec_run(["sh", "-c", command])
        assert status == 0, output.decode()
        return output.decode()

    def snapshot(self):
        """Return the host name, the settings and the running services."""
        return set(self.run(SNAPSHOT).splitlines())

    def is_claimed(self):
        return self.container.exec_run(["test", "-e", "/var/lib/elasticluster-host"]).exit_code == 0

    def boot(self):
        self.container.start()
        wait_for(lambda: self.container.exec_run(["systemctl", "is-active", "ssh"]).exit_code == 0)


class Lab:
    """A network of servers that accept one key."""

    def __init__(self, engine, directory):
        self.key = directory / "key"
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", self.key], check=True)
        self._engine = engine
        self._network = engine.networks.create(f"test-{uuid.uuid4().hex[:8]}", driver="bridge")
        self._containers = []

    def add(self, name, image, home=None):
        """Start a server. `home` is a directory to mount on /home, as a site's file server would be."""
        container = self._engine.containers.create(
            image,
            entrypoint=["/bin/sh", "-c", INIT],
            hostname=name,
            network=self._network.name,
            environment={"container": "docker", "KEY": self.key.with_suffix(".pub").read_text().strip()},
            tmpfs={"/run": "mode=755", "/run/lock": "mode=1777"},
            cap_add=["SYS_ADMIN", "NET_ADMIN", "SYS_PTRACE", "SYS_NICE"],
            security_opt=["seccomp=unconfined", "apparmor=unconfined"],
            devices=[f"{FUSE}:{FUSE}:rwm"] if FUSE.exists() else [],
            volumes=[f"{home}:/home"] if home else [],
            cgroupns="private",
            stop_signal="SIGRTMIN+3",
        )
        self._containers.append(container)
        Server(container, "").boot()
        container.reload()
        networks = container.attrs["NetworkSettings"]["Networks"]
        return Server(container, networks[self._network.name]["IPAddress"])

    def close(self):
        for container in self._containers:
            container.remove(force=True, v=True)
        self._network.remove()


def build_config(key, frontend, compute, groups=("slurm_master", "slurm_worker"), count=1, setup=""):
    """Return a configuration whose template is called `lab`."""
    return f"""
[cloud/lab]
provider=ssh

[login/lab]
image_user=admin
user_key_private={key}

[setup/lab]
frontend_groups={groups[0]}
compute_groups={groups[1]}
{setup}

[cluster/lab]
cloud=lab
login=lab
setup=lab
frontend_nodes=1
compute_nodes={count}
ssh_probe_timeout=30

[cluster/lab/frontend]
hosts={frontend}

[cluster/lab/compute]
hosts={compute}
"""
