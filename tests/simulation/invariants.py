"""What must hold for every command, judged from its output and from the cloud before and after it."""

import os
import re
from dataclasses import dataclass, replace

from tests.simulation.memory_cloud import MemoryProvider, is_builder
from tests.simulation.world import KILLED, Result

from elasticluster.model import InstanceState

WORKER_IMAGE = " (worker image)"
ENDS_JOBS = {"stop", "pause", "gc", "--force", "--no-setup", "with"}
DELETES_HOME = {"stop", "gc", "--discard-data"}
REMOVES_NODES = {"stop", "gc", "remove-node", "--remove", "autoscale", "--on"}


@dataclass
class Snapshot:
    """Cloud resources by ID, and the stored clusters by name."""

    instances: dict
    volumes: dict
    images: dict
    records: dict

    @classmethod
    def take(cls, world):
        provider = world.provider()
        instances = [item for item in provider.list_instances() if item.state is not InstanceState.TERMINATED]
        return cls(
            instances={instance.id: instance for instance in instances},
            volumes={volume.id: volume for volume in provider.list_volumes()},
            images=list_image_names(world),
            records={name: read_authoritative(world, record) for name, record in world.records().items()},
        )

    @property
    def ids(self):
        return {*self.instances, *self.volumes, *self.images}

    @property
    def running(self):
        return {key for key, instance in self.instances.items() if instance.state is InstanceState.RUNNING}

    def find_node(self, instance_id):
        nodes = (node for record in self.records.values() for node in record.nodes)
        return next((node for node in nodes if node.instance_id == instance_id), None)


def read_authoritative(world, record):
    """Return the frontend's record if it has one, with the kept runs, which only the client stores."""
    frontend = world.frontends and world.frontends.find(record)
    return replace(world.frontends.record(frontend), kept_runs=record.kept_runs) if frontend else record


def _is_from_builder(image):
    is_shelved = image.name.endswith("-shelved")
    return not is_shelved and image.properties.get("elasticluster.node", "").startswith("image-builder-")


def list_image_names(world):
    """Return all images; where snapshots inherit our tags, without relying on the provider's judgment."""
    if world.kind == "fake":
        images = MemoryProvider.service.images()
        return {image.id: image.name + WORKER_IMAGE * _is_from_builder(image) for image in images}
    if world.kind == "openstack":
        project = world.cloud.project
        return {image.id: image.name for image in project.connect().image.images(owner=project.id)}
    return {image.id: image.id for image in world.provider().list_images()}


@dataclass
class Step:
    """One command and its effects. `prints` is False for an API call, whose caller does the reporting."""

    words: set
    result: Result
    before: Snapshot
    after: Snapshot
    prints: bool = True

    def check(self, nodes):
        assert self.result.code != os.EX_SOFTWARE, "internal error"
        assert "Unexpected error" not in self.result.output, "internal error"  # `run` has its own exit code
        self._check_deleted_instances(nodes.homes)
        self._check_deleted_storage()
        self._check_ended_jobs(nodes.jobs)
        self._check_hints()
        self._check_maximum()

    def check_unchanged(self):
        if "to read the cluster's record" in self.result.output:  # only then could it judge the request
            assert self.after.running == self.before.running, "a rejected command left the frontend running"
            return
        assert self.after.ids == self.before.ids, "a rejected command or dry run changed the cloud"
        assert self.after.records == self.before.records, "a rejected command or dry run changed a record"

    def _reports(self, text):
        return not self.prints or self.result.code == KILLED or text in self.result.output.lower()

    def _was_leaving(self, instance_id):
        """Return whether an earlier, interrupted command has already announced this removal."""
        node = self.before.find_node(instance_id)
        return node is not None and not node.staying

    def _check_deleted_instances(self, homes):
        for key in self.before.instances.keys() - self.after.instances.keys():
            cluster, node = self.before.instances[key].tags.name, self.before.find_node(key)
            if "bake" in cluster or is_builder(self.before.instances[key]):  # see `worker_images.py`
                continue
            if "gc" in self.words:
                assert node is None, f"gc deleted {key} of a stored cluster"
                continue
            if self.words & {"run", "with"} and cluster not in ("a", "b"):  # the data model judges these
                continue
            if "run" in self.words and node and node.kind in self.before.records[cluster].elastic:
                continue  # the cluster scales during a run, whose name stands for it
            assert cluster in self.words, f"deleted {key} of another cluster"
            if not self._was_leaving(key):
                assert self.words & REMOVES_NODES, f"deleted {key} without being asked"
                assert key not in homes or self.words & DELETES_HOME, "deleted /home"
            if node and not self.words & {"stop", "run"}:
                assert self._reports(node.name), f"did not report deleting {node.name}"

    def _check_deleted_storage(self):
        for key in self.before.volumes.keys() - self.after.volumes.keys():
            volume = self.before.volumes[key]
            assert {"volumes", "--remove", volume.name} <= self.words, f"deleted volume {volume.name}"
            assert not volume.instance, "deleted an attached volume"
        names = [volume.name for volume in self.after.volumes.values()]
        assert len(names) == len({*names}), "duplicated a volume"
        for key in self.before.images.keys() - self.after.images.keys():
            if self.before.images[key].endswith("-shelved"):
                assert "bake" not in self.words, "deleted the disk of a paused node"
            elif not self.before.images[key].endswith(WORKER_IMAGE):  # see `worker_images.py`
                assert self.words & {"bake", "gc"}, f"deleted image {key}"
                assert self._reports(key), f"did not report deleting image {key}"

    def _check_ended_jobs(self, jobs):
        for key in jobs & self.before.running - self.after.running:
            if not self._was_leaving(key):
                assert self.words & ENDS_JOBS, f"ended the job on {key}"
                assert self._reports("job"), "did not report ending jobs"

    def _check_maximum(self):
        nodes = (instance for instance in self.after.instances.values() if not is_builder(instance))
        tags = [(instance.tags.uuid, instance.tags.kind) for instance in nodes]
        for record in self.after.records.values():
            for kind, limits in record.elastic.items():
                assert tags.count((record.uuid, kind)) <= limits.maximum, f"too many {kind} instances"

    def _check_hints(self):
        for line in self.result.output.splitlines():
            if re.search(r"elasticluster (stop [ab]\b|gc .*--owner)", line):
                assert re.search("destroy|delet", line, re.IGNORECASE), (
                    "a hint deletes data without saying so"
                )
