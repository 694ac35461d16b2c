"""Commands that prepare volumes on the node they are attached to."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass
from importlib.resources import files

from elasticluster._util.remote import RemoteCommand, isolate
from elasticluster._util.replies import decode_lines
from elasticluster.engine.operation import Operation
from elasticluster.engine.ssh_targets import build_ssh_target
from elasticluster.exceptions import ReadinessError
from elasticluster.model import NodeRecord, Volume

BLANK, VERIFIED, FORMATTED = "blank", "verified", "formatted"
"""Values of a volume's state tag.

Older volumes may be tagged ``formatting``. That tag was set before the disk was inspected, so it does not
prove that the disk was empty.
"""

_FORMAT_TIMEOUT = 900
_COMMAND_TIMEOUT = 60


@dataclass(frozen=True, slots=True)
class VolumeServer:
    """The node that a cluster's volumes are attached to."""

    operation: Operation
    node: NodeRecord

    def format(self, volume: Volume, *, just_created: bool) -> None:
        """Create a file system on the volume if it does not have one.

        Once the volume is found to be empty, it is tagged as verified, and only then does ``mkfs`` run. The
        tag ensures that the only data ever overwritten is left over from an interrupted format.
        """
        if volume.state == FORMATTED:
            return
        provider = self.operation.context.provider
        if volume.state != VERIFIED:
            # An unwritten disk may read as random bytes, especially if it is encrypted.
            is_unwritten = volume.state == BLANK and (just_created or volume.encrypted)
            self._run_format_step(volume, "check-signatures" if is_unwritten else "check-zeros")
            provider.mark_volume(volume, VERIFIED)
        self._run_format_step(volume, "format")
        provider.mark_volume(volume, FORMATTED)

    def wait_for_size(self, volume: Volume, size: int) -> None:
        self._run_script("wait-for-size", str(size), *volume.devices)

    def make_writable(self, mount: str) -> None:
        """Make a new, empty directory writable by all users, like ``/tmp``."""
        untouched = ["-maxdepth", "0", "-empty", "-user", "root", "-perm", "755"]
        self._run("find", mount, *untouched, "-exec", "chmod", "1777", "{}", "+")

    def has_local_files(self, mount: str) -> bool:
        """Return whether mounting a volume on a directory would hide files."""
        script = 'mountpoint -q "$0" || [ -z "$(ls -A "$0" 2>/dev/null)" ] || echo not-empty'
        output = self._run("sh", "-c", script, mount)
        return bool(decode_lines("not-empty", output, node=self.node.name, request=f"the listing of {mount}"))

    def sync(self) -> None:
        with suppress(ReadinessError):  # the file system's journal covers an unreachable node
            self._run("sync")

    def _run_format_step(self, volume: Volume, step: str) -> None:
        try:
            self._run_script("format-volume", volume.uuid, str(volume.size), step, *volume.devices)
        except ReadinessError as error:
            raise ReadinessError(
                f"Volume '{volume.name}' was not formatted: {error.message}",
                hint=f"Inspect the disk on {self.node.name}, or rename the volume in `volumes` to get a new "
                "one. Then run the command again.",
            ) from error

    def _run_script(self, name: str, *arguments: str) -> None:
        script = files("elasticluster.engine.volumes").joinpath(f"{name}.sh").read_text(encoding="utf-8")
        self._run("sh", "-c", script, name, *arguments, timeout=_FORMAT_TIMEOUT)

    def _run(self, *command: str, timeout: float = _COMMAND_TIMEOUT) -> str:
        """Run a command as root and return its output."""
        cluster, context = self.operation.cluster, self.operation.context
        target = build_ssh_target(cluster, self.node, context.store.key_pair(cluster))
        return context.prober.output(target, RemoteCommand(isolate(command), root=True), timeout)
