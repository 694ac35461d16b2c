"""Twenty job scripts, and the commands that job guides teach, on one cluster with `hpc` and `conda`."""

import os
import re
import shlex
import shutil
import subprocess
from pathlib import Path

import pytest
from tests.support.e2e.alerts import ntfy_topic, read_topic, wait_for
from tests.support.e2e.conda import CONDA_SETTINGS
from tests.support.e2e.guide_scripts import FILES, PREPARE, SCRIPTS
from tests.support.e2e.images import hpc_image
from tests.support.e2e.nodes import container

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered, pytest.mark.requires("micromamba")]

# Slurm is told that the nodes have the size of a small cloud instance. The jobs use little of it.
CONFIGURATION = """
[cloud/local]
provider=docker
[login/local]
image_user=debian
[setup/lab]
frontend_groups=slurm_master,hpc,conda
compute_groups=slurm_worker,hpc,conda
global_var_common_login_tools=no
global_var_slurm_cpus=8
global_var_slurm_memory_mb=34000
{conda}
[cluster/lab]
cloud=local
login=local
setup=lab
image_id={image}
flavor=2cpu-4ram
frontend_nodes=1
compute_nodes=1
notify_url={url}
"""


@pytest.fixture(scope="module")
def topic(engine, user, gateway, tmp_path_factory):
    with ntfy_topic(gateway, tmp_path_factory.mktemp("ntfy")) as url:
        user.configure(CONFIGURATION.format(image=hpc_image(engine.api), url=url, conda=CONDA_SETTINGS))
        try:
            user.ok("start", "lab", timeout=1800)
            yield url
        finally:
            user.run("stop", "--yes", "--force", "lab")


@pytest.fixture(scope="module")
def run(user, topic):
    """Return a function that runs a script's text, with `FILES` in its directory."""
    inputs = user.home / "inputs"
    inputs.mkdir()
    for name, text in FILES.items():
        (inputs / name).write_text(text)

    def run_script(name, text):
        script, results = user.home / f"{name}.sh", user.home / "results" / name
        script.write_text(text)
        shutil.rmtree(results, ignore_errors=True)
        return user.run("run", "--on", "lab", str(script), f"--upload={inputs}", f"--results={results}")

    done = run_script("prepare", PREPARE)
    assert done.returncode == 0, done.stdout + done.stderr
    return run_script


@pytest.mark.parametrize("name", SCRIPTS)
def test_script_runs_or_names_the_setting_to_add(run, name):
    script = SCRIPTS[name]
    done = run(name, script.text)
    assert done.returncode == (255 if script.rejected else 0), done.stdout + done.stderr
    assert script.expected in (done.stderr if script.rejected else done.stdout), done.stdout + done.stderr


def test_mpirun_on_a_hyperthreaded_worker_gets_advice_that_works(run):
    text = "#SBATCH --ntasks=2\nHWLOC_SYNTHETIC='core:1 pu:2' mpirun {} ~/ranks"
    done = run("hyperthreads", text.format(""))
    advice = re.search(r"Add `(.*?)` to the `mpirun` command", done.stderr)
    assert advice, done.stdout + done.stderr
    assert "ranks: 2," in run("hyperthreads", text.format(advice[1])).stdout


def test_job_mail_arrives_at_notify_url(run, topic):
    run("mail", "#SBATCH --mail-type=FAIL --job-name=doomed\nexit 3")
    wait_for(lambda: any("Name=doomed Failed" in item["message"] for item in read_topic(topic)))


def mount_small_disk(node, image):
    """Mount a file system on the node's /mnt. A container may not use a loop device, so the host does it."""

    def run_as_root(*command):
        return subprocess.check_output([*(["sudo", "-n"] if os.geteuid() else []), *command], text=True)

    run_as_root("mkfs.ext4", "-q", image, "16M")
    device = run_as_root("losetup", "--find", "--show", image).strip()
    try:
        number = Path(device).stat().st_rdev
        mount = f"mknod /dev/small b {os.major(number)} {os.minor(number)} && mount /dev/small /mnt"
        run_as_root("nsenter", f"--target={node.attrs['State']['Pid']}", "--mount", "sh", "-c", mount)
    finally:
        run_as_root("losetup", "--detach", device)  # takes effect once it is unmounted


def test_filling_disk_is_reported_at_notify_url(user, engine, topic, tmp_path):
    mount_small_disk(container(engine, user, "frontend001"), tmp_path / "disk")
    user.ssh("yes | sudo dd of=/mnt/ballast || true", "lab")
    wait_for(lambda: any(re.search(r"/mnt is \d+% full", item["message"]) for item in read_topic(topic)))


def test_seff_shows_the_memory_that_a_job_used(user, topic):
    program = "python3 -c 'import time; data = b\"x\" * 200 * 2**20; time.sleep(10)'"
    job = user.ssh(f"sbatch --wait --parsable --mem=1G --wrap={shlex.quote(program)}", "lab").strip()
    report = wait_for(
        lambda: re.search("(?s)COMPLETED.*Utilized: (2\\d\\d).*", user.ssh(f"seff {job}", "lab"))
    )
    assert "% of 1.00 GB" in report[0]


def test_scrontab_runs_its_job(user, topic):
    user.ssh("echo '* * * * * touch ~/tick' >table && scrontab table", "lab")
    wait_for(lambda: user.ssh("ls tick || true", "lab"))
    user.ssh("scrontab -r", "lab")


def test_rejected_task_gets_advice_that_works_when_copied(user, run):
    text = "sbatch --wait --partition=atesting --wrap='touch ran' && ls ran"
    done = run("driver", f"#SBATCH --mem=1G\n{text}")
    commands = re.findall(r"`elasticluster (.*?)`", done.stderr)
    assert (done.returncode, len(commands)) == (1, 2), done.stderr
    for command in commands:
        user.ok(*shlex.split(command), timeout=1800)
    assert run("driver", f"#SBATCH --mem=1G\n{text}").stdout.endswith("ran\n")
    assert run("partition", SCRIPTS["partition-and-qos"].text).returncode == 0
