"""A site whose cluster has a managed autoscaler and a bucket.

The installer, the store server and the bucket program really run on the machines. The autoscaler's rounds run
in this process, because the cloud is in its memory.
"""

import contextlib
import io
import json
import os
import shutil
import subprocess
import sys
import sysconfig
import tarfile
from importlib.resources import files
from pathlib import Path

from tests.simulation.frontends import ManagedProvider
from tests.simulation.memory_cloud import MemoryProvider
from tests.support.paths import ROOT
from tests.support.released.simulated_site import Site

from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._frontend import bundle
from elasticluster.cluster._installation.settings import ServiceSettings
from elasticluster.cluster._managed import rounds, service
from elasticluster.cluster._usage.collect import save_usage
from elasticluster.model import InstanceState
from elasticluster.providers.ansible_provider import AnsibleSetupProvider
from elasticluster.setup import demand, usage
from elasticluster.state.store import DiskStore

# These are the releases' paths, so they are not imported.
HOME = "/var/lib/elasticluster-autoscaler"
UNIT = "elasticluster-autoscaler.service"
CURRENT = "/opt/elasticluster/current"
BUCKETS = "/usr/local/libexec/elasticluster-storage/buckets"

PROVIDER = f"{ManagedProvider.__module__}:ManagedProvider"
PACKAGES = "lib/python3/site-packages"
# A virtual environment takes its interpreter and its dependencies from the tests.
VENV_PYTHON = f"""#!/bin/sh
case $* in *"-m pip "* | *"-m compileall "*) exit ;; *".service verify") echo {{}} && exit ;; esac
[ "$1" != -I ] || shift
export PYTHONPATH="${{0%/bin/*}}/{PACKAGES}:/dependencies" LD_LIBRARY_PATH=/python/lib
exec /python/bin/python{sysconfig.get_python_version()} -PS "$@"
"""
PYTHON = f"""case $* in
  "-I -m venv "*) mkdir -p "$4/bin" "$4/{PACKAGES}" && cp /venv-python "$4/bin/python" ;;
  "-I -c import ensurepip"*) ;;
  *) exec /usr/bin/python3 "$@" ;;
esac"""
RCLONE = """case $* in *copyto*) [ ! -e /.read-only-bucket ] || { echo AccessDenied; exit 1; } ;; esac"""


def extract_package(commit, directory):
    """Return a commit's package, or None if the checkout has no history."""
    git = ["git", "-C", ROOT, "archive", f"{commit}:src", "elasticluster"]
    with contextlib.suppress(OSError, subprocess.CalledProcessError):
        archive = subprocess.run(git, capture_output=True, check=True).stdout
        with tarfile.open(fileobj=io.BytesIO(archive)) as tar:
            tar.extraction_filter = getattr(tarfile, "data_filter", None)
            tar.extractall(directory)  # noqa: S202 - our own source
        # The frontend cannot cache bytecode on its read-only mount.
        importer = [sys.executable, "-E", "-c", "import elasticluster.state.server"]
        subprocess.run(importer, cwd=directory, check=True)
        return directory / "elasticluster"
    return None


class ManagedSite(Site):
    """Every command for a node runs on its machine, except for the scheduler's scripts."""

    def __init__(self, world, patch):
        super().__init__(world, patch)
        world.config["cloud/test"]["provider"] = PROVIDER
        patch.setattr(bundle, "EXTRAS", {PROVIDER: bundle.EXTRAS["ec2_boto"]})
        self.frontend = self.machine("frontend001")
        self.frontend.install({"python3": PYTHON})
        self.frontend.write({"/venv-python": VENV_PYTHON}, "755")
        self.frontend.mount(sys.base_prefix, "/python")
        self.frontend.mount(sysconfig.get_path("purelib"), "/dependencies")
        self._storage = self.frontend.root / HOME[1:] / "storage"

        self._bucket_key = {"service": "s3", "id": "AKIARESULTS", "secret": os.urandom(20).hex()}
        self.bucket_key = self.home / "bucket.key"
        self.bucket_key.write_text(
            "aws_access_key_id={id}\naws_secret_access_key={secret}\n".format(**self._bucket_key)
        )
        self.placeholders[self._bucket_key["secret"]] = "$PASSWORD"

        self._set_state = MemoryProvider.service.set_state
        patch.setattr(MemoryProvider.service, "set_state", self._switch_instance)
        patch.setattr(AnsibleSetupProvider, "setup", self._set_up)
        for owner, name in [
            (usage, "report_jobs"),
            *((demand, name) for name in ("query_demand", "close_nodes", "reopen_nodes")),
        ]:
            patch.setattr(owner, name, _without_connection(getattr(owner, name)))

    def read_remote_record(self):
        return DiskStore(self._storage).load("a")

    def read_served_record(self):
        """Return the record as the frontend's own software reads it."""
        server = f"{CURRENT}/bin/python -m elasticluster.state.server {HOME}/storage"
        reply = self.frontend.output(server, '{"do": "read"}\n').splitlines()[-1]
        return json.loads(reply)["document"]["cluster"]

    def scale(self, after):
        """Run a round on the frontend's files with the imported version, and return the workers' names."""
        self.now += after
        assert self.frontend.exists(f"/var/units/active/{UNIT}")
        self.frontend.write({f"/var/units/active/{UNIT}": f"{os.getpid()}\n"})
        settings = ServiceSettings(**json.loads(self.frontend.read(f"{HOME}/service.json")))
        cluster = service.load_cluster(self._storage, settings)
        rounds.ManagedLoop(cluster).step()
        save_usage(Handle.of(cluster))
        self._date_heartbeat()
        return [node.name for node in self.read_remote_record().of_kind("compute")]

    @contextlib.contextmanager
    def undoing_changes(self):
        """Afterwards, restore the client's storage, as if it had not connected."""
        storage = self.world.storage()
        backup = shutil.copytree(storage, storage.with_name("backup"))
        yield
        shutil.rmtree(storage)
        backup.rename(storage)

    def save(self, path, **observations):
        """Leave out the software, which is in Git, and decode the frontend's record to hide its secrets."""
        self.placeholders[self.frontend.read(f"{HOME}/key")] = "$PRIVATE_KEY"
        self.placeholders[self.read_remote_record().autoscaler.public_key] = "$AUTHORIZED_KEY"
        assert not (self._storage / "a.journal").exists()
        remote = json.loads((self._storage / "a.json").read_text())
        for file in (self._storage / "a.json", *self._storage.glob("*.lock")):  # locks name this program
            file.unlink()
        super().save(path, remote_record=remote, **observations)

    def restore(self, path, package):
        """Recreate a sample, with `package` as the frontend's software."""
        sample = super().restore(path)
        self.frontend.write({f"{HOME}/storage/a.json": json.dumps(sample["remote_record"])}, "600")
        cluster = sample["remote_record"]["cluster"]
        identity = cluster["autoscaler"]["identity"]["name"]
        MemoryProvider.service.identities[identity] = next(iter(self.instances.values())).tags
        software = f"/opt/elasticluster/{cluster['autoscaler']['version']}"
        self.frontend.mount(package.parent, "/released")
        self.frontend.output(
            f"python3 -I -m venv {software} && ln -s /released/elasticluster {software}/{PACKAGES} && "
            f"ln -s {Path(software).name} {CURRENT}"
        )
        for machine in self.machines.values():
            machine.install({"rclone": RCLONE})
        self._date_heartbeat()
        return sample

    def _date_heartbeat(self):
        os.utime(self.frontend.root / "run/elasticluster-heartbeat", (self.now, self.now))

    def _runs_on_machine(self, command):
        return True

    def _set_up(self, job, tell):
        """Do what the storage role does, in addition to the simulated setup."""
        program = files("elasticluster") / "playbooks/roles/elasticluster_storage/files/buckets.py"
        bucket = {"service": "s3", "path": "results", "mount": "/results", "access": "rw"}
        settings = {"buckets": [bucket], "endpoint": "", "region": "", "key": self._bucket_key}
        for node in job.cluster.nodes:
            machine = self.machine(node.name)
            if not machine.exists(BUCKETS):
                machine.install({"rclone": RCLONE})
                machine.write({BUCKETS: program.read_text()}, "755")
                machine.output(f"{BUCKETS} apply", json.dumps(settings))
        return self.world.nodes.setup(job, tell)

    def _switch_instance(self, instance_id, state):
        before = self.instances.get(instance_id)
        self._set_state(instance_id, state)
        if before.tags.kind == "frontend" and before.state is not state:
            if state is InstanceState.RUNNING:
                self.frontend.boot()
            elif before.state is InstanceState.RUNNING:
                self.frontend.power_off()


def _without_connection(simulated):
    return lambda settings, cluster, _ask, *args: simulated(settings, cluster, lambda *_: "", *args)
