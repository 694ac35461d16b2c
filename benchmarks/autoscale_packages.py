"""Time a job's wait on a local cluster with `common_packages`, for its own worker image and for `bake`.

The two take turns. Each turn starts a new cluster, and times a job for its first worker and one for a later
worker, as autoscale_latency.py does. Only the workers get the packages, which shortens the starts.
"""

from __future__ import annotations

import argparse
import sys
from collections import defaultdict

from autoscale_latency import LocalCluster, Sample, compute_median, list_shares, print_sample
from measurement import HERE, context, new_user, verdict, write

GOAL = 1.2
WORKERS = ("first", "later")


def judge(samples: dict[str, list[Sample]]) -> bool:
    median = {name: compute_median(items) for name, items in samples.items()}
    print(f"own image, first / bake, later: {median['own image, first'] / median['bake, later']:.2f}")
    met = [
        verdict(f"{worker} worker / bake", median[f"own image, {worker}"] / median[f"bake, {worker}"], GOAL)
        for worker in WORKERS
    ]
    installed = sum(sample["installed"] for items in samples.values() for sample in items)
    return all([*met, verdict("workers that installed a package", installed, 0)])


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--repeats", type=int, default=3, help="clusters per median (3)")
    parser.add_argument("--image", default="debian-13", help="the base image (debian-13)")
    parser.add_argument("--packages", default="samtools,r-base-core", help="(samtools,r-base-core)")
    options = parser.parse_args()
    if options.repeats < 1:
        parser.error("expected --repeats >= 1")
    result, setup = context(), f"compute_var_common_packages={options.packages}"
    samples: dict[str, list[Sample]] = defaultdict(list)
    with new_user() as home:
        own = LocalCluster(HERE.parent, home / "own", options.image, setup=setup, cluster="bake_workers=yes")
        baked = LocalCluster(HERE.parent, home / "baked", options.image, setup=setup)
        with baked.bake():  # its images have another owner, so the other cluster does not use them
            for share in list_shares(options.repeats):
                for name, cluster in (("own image", own), ("bake", baked)):
                    with cluster.start():
                        for worker, sample in zip(
                            WORKERS, cluster.time_by_autoscaler([share] * 2), strict=True
                        ):
                            samples[f"{name}, {worker}"].append(sample)
                            print_sample(f"{name}, {worker}", sample)
    settings = {"image": options.image, "packages": options.packages}
    write("autoscale_packages", {**result, **settings, "seconds": samples})
    return 0 if judge(samples) else 1


if __name__ == "__main__":
    sys.exit(main())
