"""A template for executors, and a researcher's own Python environment."""

import subprocess
import sys

from tests.support.docs.blocks import claiming
from tests.support.e2e.certificates import HOST_CERTIFICATES
from tests.support.e2e.images import slurm_image
from tests.support.paths import ROOT

import elasticluster

TEMPLATE = """
[cloud/local]
provider=docker
[login/local]
image_user=debian
[setup/lab]
frontend_groups=slurm_master
compute_groups=slurm_worker
global_var_slurm_mpi=no
global_var_slurm_accounting=no
global_var_common_login_tools=no
global_var_common_ca_certificate={certificates}
{setup}
[cluster/lab]
cloud=local
login=local
setup=lab
image_id={image}
flavor=2cpu-4ram
frontend_nodes=1
{cluster}
"""
ELASTIC = "compute_nodes=0\ncompute_nodes_max=1\nscale_down_after=1m\n"
LEFTOVERS = (
    "squeue --noheader; pgrep --full '[.]elasticluster-environments/'; ls .cache/elasticluster/executors"
)


def configure(user, engine, cluster, setup=""):
    user.configure(
        TEMPLATE.format(
            image=slurm_image(engine.api), cluster=cluster, setup=setup, certificates=HOST_CERTIFICATES
        )
    )


def load(user, monkeypatch):
    monkeypatch.setenv("HOME", str(user.home))
    return elasticluster.load("lab")


def install(directory, *packages):
    """Create a virtual environment with the wheel and these packages, and return its interpreter."""
    uv, environment = [sys.executable, "-m", "uv", "--quiet"], directory / "environment"
    python = f"--python={sys.executable}"
    subprocess.run([*uv, "build", "--wheel", python, f"--out-dir={directory}"], cwd=ROOT, check=True)
    subprocess.run([*uv, "venv", python, environment], check=True)
    (wheel,) = directory.glob("*.whl")
    options = [f"--python={environment}", "--constraint=requirements-dev.txt"]
    subprocess.run([*uv, "pip", "install", *options, f"{wheel}[executor]", *packages], cwd=ROOT, check=True)
    return environment / "bin/python"


def run_python(user, python, *arguments):
    """Run a program in the user's directory ``work``, and return its output. A warning is an error."""
    command = [
        "timeout",
        "--signal=ABRT",
        "1200",
        python,
        "-Xfaulthandler",
        "-Werror::UserWarning",
        *arguments,
    ]
    options = {"cwd": user.home / "work", "env": user.environment()}
    done = subprocess.run(command, capture_output=True, text=True, check=False, **options)
    assert done.returncode == 0, done.stdout + done.stderr
    assert "Traceback" not in done.stderr
    return done.stdout


def write_guide_files(user):
    (user.home / "work").mkdir()
    for block in claiming("file", pages=[ROOT / "docs/functions.md"]):
        (user.home / "work" / block.argument).write_text(block.text)
