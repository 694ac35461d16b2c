"""Time a Slurm job from `sbatch` to its start, on a baked local cluster that has no workers.

The checkout and the baseline run one after the other, using the same installed dependencies. Each first adds
one worker, so that the size of its kind is known. Each job is submitted after the autoscaler has removed the
previous worker. The delays are spread evenly over the 15-second poll, so the median waits for half of it.
"""

from __future__ import annotations

import argparse
import contextlib
import statistics
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from pathlib import Path

from measurement import HERE, context, new_user, quiet, verdict, write
from setup_cost import export_commit

CLUSTER = "latency"
POLL_SECONDS = 15
TIMEOUT = 600  # seconds
CONFIGURATION = """
[cloud/latency]
provider=docker

[login/latency]
image_user=debian

[setup/latency]
provider=ansible
frontend_groups=slurm_master
compute_groups=slurm_worker
global_var_slurm_mpi=no

[cluster/latency]
cloud=latency
login=latency
setup=latency
image_id={image}
flavor=1cpu-2ram
frontend_nodes=1
compute_nodes=0
compute_nodes_max=1
scale_down_after=1s
"""
# Prints the times of the submission and of the job's first command. Containers share one clock.
SUBMIT = f"""
rm -f started; sleep {{delay}}; date +%s.%N; sbatch --quiet --output=started --wrap 'date +%s.%N' &&
timeout {TIMEOUT} sh -c 'until test -s started; do sleep 0.5; done' && cat started
"""


@contextlib.contextmanager
def start_cluster(command: Sequence[str]) -> Iterator[None]:
    with contextlib.ExitStack() as stack:
        for undo in (["bake", "--remove"], ["stop", "--yes", "--force"]):
            stack.callback(subprocess.run, [*command, *undo, CLUSTER], capture_output=True, check=False)
        for action in (["bake"], ["start"], ["resize", "--add", "1:compute"]):
            quiet(*command, *action, CLUSTER)
        yield


def wait_for_removal(autoscaler: subprocess.Popen[bytes], log: Path, count: int) -> None:
    deadline = time.monotonic() + TIMEOUT
    while log.read_text().count("Removed compute001") < count:
        if autoscaler.poll() is not None or time.monotonic() > deadline:
            sys.exit(f"The autoscaler did not remove the idle worker:\n{log.read_text()}")
        time.sleep(0.1)


def measure(tree: Path, home: Path, options: argparse.Namespace) -> Iterator[float]:
    """Yield one version's latencies, in seconds."""
    home.mkdir()
    config, log = home / "config", home / "autoscale.log"
    config.write_text(CONFIGURATION.format(image=options.image))
    command = ["env", f"HOME={home}", f"PYTHONPATH={tree}/src", "PYTHONUNBUFFERED=1", sys.executable]
    command += ["-m", "elasticluster", "-c", str(config), "-s", str(home / "storage")]
    with (
        start_cluster(command),
        log.open("wb") as output,
        subprocess.Popen([*command, "autoscale", CLUSTER], stdout=output, stderr=output) as autoscaler,
    ):
        try:
            ssh = ["ssh", "-F", str(home / "ssh_config"), CLUSTER]
            quiet(*command, "ssh-config", CLUSTER, "--output", ssh[2])
            for number in range(options.repeats):
                wait_for_removal(autoscaler, log, number + 1)
                delay = POLL_SECONDS * (number + 0.5) / options.repeats
                submitted, started = map(float, quiet(*ssh, SUBMIT.format(delay=delay)).split())
                yield round(started - submitted, 2)
        finally:
            autoscaler.terminate()


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--compare", metavar="COMMIT", default="dc28b0ab", help="the baseline (dc28b0ab)")
    parser.add_argument("--repeats", type=int, default=3, help="jobs per median (3)")
    parser.add_argument("--image", default="debian-13", help="the image to bake from (debian-13)")
    options = parser.parse_args()
    if options.repeats < 1:
        parser.error("expected --repeats >= 1")
    result = context()
    with new_user() as home:
        trees = {"checkout": HERE.parent, options.compare: export_commit(options.compare, home / "tree")}
        samples: dict[str, list[float]] = {name: [] for name in trees}
        for number, (name, tree) in enumerate(trees.items()):
            for seconds in measure(tree, home / str(number), options):
                samples[name].append(seconds)
                print(f"{name:10} {seconds:6.2f} s", flush=True)
    write("autoscale_latency", {**result, "image": options.image, "seconds": samples})
    new, old = map(statistics.median, samples.values())
    return 0 if verdict(f"sbatch to job start / {options.compare}", new / old, 0.5) else 1


if __name__ == "__main__":
    sys.exit(main())
