"""Measure the autoscaler on the frontend of a Slurm cluster on a test cloud: idle, and while workers join.

Memory is the proportional set size of all its processes, including Ansible and SSH. The idle figures
are extrapolated to an hour from a whole number of rounds.
"""

from __future__ import annotations

import argparse
import json
import sys
import time

from measurement import context, new_user, verdict, write
from tests.support.e2e.managed import NAME, ManagedCluster, managed_cluster

from elasticluster.cluster._frontend import layout
from elasticluster.engine.managed.placement import SERVICE_MEMORY_MB

CGROUP = f"/sys/fs/cgroup/system.slice/{layout.UNIT}"
MEMORY = f"for pid in $(cat {CGROUP}/cgroup.procs); do grep -s ^Pss: /proc/$pid/smaps_rollup; done; :"


def read_memory(cluster: ManagedCluster) -> int:
    return sum(map(int, cluster.root(MEMORY).split()[1::3])) // 1024


def read_counters(cluster: ManagedCluster, rounds: int) -> tuple[float, int, float]:
    """Wait for more rounds to end; return the time, the cloud calls and the service's CPU seconds so far."""

    def count_rounds() -> int:
        report = cluster.root(f"cat {layout.STORAGE}/*.autoscaler 2>/dev/null || echo '{{}}'")
        return json.loads(report).get("finished", 0)

    last = count_rounds() + rounds
    cluster.wait_for(lambda: count_rounds() >= last, timeout=60 * rounds + 60)
    return (
        time.monotonic(),
        cluster.cloud.calls(),
        int(cluster.root(f"cat {CGROUP}/cpu.stat").split()[1]) / 1e6,
    )


def measure(cluster: ManagedCluster, rounds: int) -> dict[str, float]:
    cluster.ok("start", NAME)
    before, after = read_counters(cluster, 2), read_counters(cluster, rounds)
    seconds, calls, cpu = (new - old for old, new in zip(before, after, strict=True))
    samples = [read_memory(cluster)]
    cluster.shell("sbatch --nodes=2 --wrap true")
    deadline = time.monotonic() + 600
    while "Removed" not in cluster.read_log():
        if time.monotonic() > deadline:
            sys.exit(f"The autoscaler did not add and remove the workers:\n{cluster.read_log()}")
        samples.append(read_memory(cluster))
        time.sleep(0.3)
    return {
        "idle_memory_mb": samples[0],
        "peak_memory_mb_adding_two_workers": max(samples),
        "calls_per_idle_round": round(calls / rounds, 2),
        "calls_per_idle_hour": round(calls / seconds * 3600),
        "cpu_seconds_per_idle_hour": round(cpu / seconds * 3600),
        "disk_mb": int(cluster.root("du -sm /opt/elasticluster").split()[0]),
    }


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("clouds", nargs="*", default=["ec2", "google", "openstack"], help="(all three)")
    parser.add_argument("--rounds", type=int, default=8, help="idle rounds to observe (8)")
    options = parser.parse_args()
    if options.rounds < 1 or {*options.clouds} - {"ec2", "google", "openstack"}:
        parser.error("expected --rounds >= 1, and clouds among ec2, google and openstack")
    result, figures = context(), {}
    for cloud in options.clouds:
        with new_user() as home, managed_cluster(cloud, home) as cluster:
            figures[cloud] = measure(cluster, options.rounds)
            cluster.ok("stop", "--yes", NAME)
        print(cloud, json.dumps(figures[cloud]), flush=True)
    write("managed", {**result, "rounds": options.rounds, "clouds": figures})
    peak = max(item["peak_memory_mb_adding_two_workers"] for item in figures.values())
    return 0 if verdict("peak memory in MB", peak, SERVICE_MEMORY_MB) else 1


if __name__ == "__main__":
    sys.exit(main())
