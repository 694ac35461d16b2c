"""Time the first setup of a local JupyterHub and Slurm cluster with 300 guests, against one with 3.

The guests have the limits of the `classroom` template.
The software is installed beforehand, so that its installation does not hide the cost of the accounts.
"""

from __future__ import annotations

import argparse
import ssl
import statistics
import sys

from measurement import context, new_user, quiet, run, verdict, write

CLI = (sys.executable, "-m", "elasticluster")
SIZES, GOAL = (3, 300), 1.5
CONFIGURATION = """
[cloud/class]
provider=docker

[login/class]
image_user=debian

[setup/class]
frontend_groups=slurm_master,jupyterhub
compute_groups=slurm_worker
frontend_var_jupyterhub_https=yes
frontend_var_common_ca_certificate={certificates}
global_var_common_packages=libpam-systemd
global_var_slurm_mpi=no
global_var_common_guests={guests}
global_var_common_user_processes=1000
global_var_slurm_user_limits={{cpu: 2, time: 2h}}

[cluster/class]
cloud=class
login=class
setup=class
image_id={image}
flavor=2cpu-4ram
frontend_nodes=1
compute_nodes=1
"""


def time_setup(guests: int) -> float:
    try:
        quiet(*CLI, "start", "class", "--no-setup")
        seconds = run(*CLI, "setup", "class").wall_seconds
        if quiet(*CLI, "handout", "class").count("Password:") != guests:
            sys.exit(f"The handout does not list {guests} guests.")
        return seconds
    finally:
        quiet(*CLI, "stop", "--yes", "--force", "class")


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--repeats", type=int, default=3, help="runs per median (3)")
    parser.add_argument("--image", help="an image that already has the software (default: bake one)")
    options = parser.parse_args()
    if options.repeats < 1:
        parser.error("expected --repeats >= 1")
    result, times = context(), {size: list[float]() for size in SIZES}
    values = {
        "image": options.image or "debian-13",
        "certificates": ssl.get_default_verify_paths().cafile or "",
    }
    with new_user() as home:
        (config := home / ".elasticluster/config").parent.mkdir()
        config.write_text(CONFIGURATION.format(guests=0, **values))
        try:
            if not options.image:
                quiet(*CLI, "bake", "class")
            for guests in SIZES * options.repeats:
                config.write_text(CONFIGURATION.format(guests=guests, **values))
                times[guests].append(time_setup(guests))
                print(f"{guests:3} guests: {times[guests][-1]:.1f} s", flush=True)
        finally:
            if not options.image:
                quiet(*CLI, "bake", "class", "--remove")
    few, many = map(statistics.median, times.values())
    write("classroom", {**result, "repeats": options.repeats, "seconds": times})
    return 0 if verdict("setup with 300 guests / with 3", many / few, GOAL) else 1


if __name__ == "__main__":
    sys.exit(main())
