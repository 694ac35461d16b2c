"""A class that release 2.1.0 started gets its security updates, as ``docs/updates.md`` describes."""

import csv
import json
import shlex
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
from tests.support.e2e.certificates import HOST_CERTIFICATES, write_certificate
from tests.support.e2e.course import stop_server
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.hub_image import hub_image
from tests.support.e2e.pebble import find_free_port
from tests.support.e2e.student import Student
from tests.support.fork_server import run_cli
from tests.support.released.managed_site import extract_package

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered]

RELEASE = "753f52fc"  # 2.1.0
OUTDATE_CADDY = """
version=$(/opt/jupyterhub-caddy/bin/caddy version | grep -oE '[0-9.]+' | head -n 1)
micromamba install --quiet --yes --channel conda-forge --prefix /opt/jupyterhub-caddy "caddy<$version"
"""
OUTDATE = """
/opt/jupyterhub/bin/pip install --quiet tornado==6.4.1
systemctl restart jupyterhub jupyterhub-https

mkdir -p /tmp/fixed/DEBIAN /srv/apt/dists/lab-security/main/binary-all && cd /srv/apt
for version in 1 2; do
  printf 'Package: fixed\\nVersion: %s\\nArchitecture: all\\nMaintainer: x\\nDescription: x\\n' $version |
    tee /tmp/fixed/DEBIAN/control >dists/lab-security/main/binary-all/Packages
  dpkg-deb --build /tmp/fixed $version.deb
done
printf 'Filename: 2.deb\\nSize: %s\\nSHA256: %.64s\\n' $(stat -c %s 2.deb) $(sha256sum <2.deb | tr -d -) \\
  >>dists/lab-security/main/binary-all/Packages
dpkg --install 1.deb
echo 'deb [trusted=yes arch=all] copy:/srv/apt lab-security main' >/etc/apt/sources.list.d/lab.list
apt-get -qq update
"""
# This release can be installed and imported, but the hub cannot start with it.
PUBLISH_BROKEN_RELEASE = """
mkdir -p /srv/wheels/jupyterhub_systemdspawner-1.99.dist-info && cd /srv/wheels
touch systemdspawner.py && cd *.dist-info && touch RECORD
printf 'Metadata-Version: 2.1\\nName: jupyterhub-systemdspawner\\nVersion: 1.99\\n' >METADATA
printf 'Wheel-Version: 1.0\\nRoot-Is-Purelib: true\\nTag: py3-none-any\\n' >WHEEL
cd .. && python3 -m zipfile -c jupyterhub_systemdspawner-1.99-py3-none-any.whl *.dist-info *.py
printf '[global]\\nfind-links=/srv/wheels\\n' >/opt/jupyterhub/pip.conf
"""
# A week passes, in which the hub is left alone. Its last start cannot be backdated, so the wait is shortened.
MAKE_UPDATE_DUE = """
touch -c -d '8 days ago' /opt/jupyterhub/pyvenv.cfg /var/lib/jupyterhub-update/*
sed -i 's/QUIET_SECONDS = 600/QUIET_SECONDS = 0/' /etc/jupyterhub/update.py
"""
UPDATE = (
    "systemctl start jupyterhub-update || :; journalctl --sync; journalctl -u jupyterhub-update -o cat -n 20"
)
COUNT_USERS = """python3 -c "
import sqlite3
database = sqlite3.connect('/var/lib/jupyterhub/jupyterhub.sqlite')
print(*database.execute('SELECT count(*) FROM users').fetchone())"
"""
HEALTH = "http://127.0.0.1:8000/hub/health"
VERSIONS = "/opt/jupyterhub/bin/pip freeze --local; /opt/jupyterhub-caddy/bin/caddy version"


class Course:
    def __init__(self, teacher):
        self.teacher, self.release = teacher, teacher.home / "release"

    def create(self, image):
        self.release.mkdir()
        if not extract_package(RELEASE, self.release):
            pytest.skip("the checkout has no history")
        home, port = self.teacher.home, find_free_port()
        (home / "roster.csv").write_text("Name,Email\nAda Lovelace,ada@example.org\n")
        certificate, key = write_certificate(home / "hub", "127.0.0.1")
        settings = [
            f"global_var_common_guests={home}/roster.csv",
            f"global_var_common_ca_certificate={HOST_CERTIFICATES}",
            f"frontend_var_jupyterhub_certificate={certificate}",
            f"frontend_var_jupyterhub_key_file={key}",
            f"frontend_var_jupyterhub_https_port={port}",
            *(f"open_ports={port}", "image_cache_gb=0", "scale_down_after=1h"),
            *("global_var_slurm_accounting=no", "global_var_slurm_mpi=no"),
            "global_var_slurm_user_limits={}",  # they need accounting
        ]
        options = ["--name=lab", "--system=classroom", f"--image={image}"]
        self.run_release("init", "docker", *options, *(f"--set={setting}" for setting in settings))
        self.run_release("start", "lab")

    def run_release(self, *args):
        environment = self.teacher.environment() | {"PYTHONPATH": str(self.release)}
        result = run_cli(args, env=environment, timeout=2400)
        assert result.returncode == 0, result.stdout + result.stderr
        return result.stdout

    def run(self, script):
        return self.teacher.ssh(f"sudo sh -ec {shlex.quote(script)}", "lab").strip()

    def update(self, update_id):
        self.teacher.ok("config", "set", "lab", f"global_var_common_update_id={update_id}")
        result = self.teacher.run("setup", "lab", timeout=2400)
        return result.returncode, " ".join((result.stdout + result.stderr).split())

    def read_notes(self):
        status = json.loads(self.teacher.run("status", "lab", "--json").stdout)
        return " ".join(note for system in status["systems"] for note in system["notes"])

    def log_in(self, handout):
        (login,) = csv.DictReader(handout.removeprefix("\ufeff").splitlines())
        student = Student(login["url"], "ada", str(self.teacher.home / "hub.crt"), timeout=600)
        assert student.log_in(login["password"]) == 302
        return student

    def update_during_logins(self, handout):
        """Run the automatic update while a student keeps logging in, and return its log.

        No login may fail, and the hub's service must stay up, because logins would wait for its restart.
        """
        state = "systemctl show --property=InvocationID jupyterhub"
        before = self.run(state)
        with ThreadPoolExecutor(1) as pool:
            log = pool.submit(self.run, UPDATE)
            while not log.done():
                home = self.log_in(handout).request("GET", "/hub/home", allow_redirects=False)
                assert home.status_code == 200
                time.sleep(0.5)
        assert self.run(state) == before
        return log.result()


@pytest.fixture(scope="module")
def course(new_user, engine):
    course = Course(new_user("updates"))
    try:
        course.create(hub_image(engine.api))
        yield course
    finally:
        course.teacher.run("stop", "--yes", "--force", "lab")


def test_outdated_hub_is_upgraded_and_keeps_its_passwords_and_database(course):
    course.run(OUTDATE_CADDY + OUTDATE)
    course.run(f"curl --retry 300 --retry-delay 1 --retry-all-errors -sf --noproxy '*' {HEALTH}")
    handout, outdated = course.run_release("handout", "lab", "ada", "--csv"), course.run(VERSIONS)
    course.log_in(handout)
    course.run("test ! -e /etc/jupyterhub/elasticluster_hub")  # this is 2.1.0's hub
    assert "pending security updates" in course.read_notes()

    code, output = course.update("first")

    assert code == 0, output
    assert "stopped its notebook servers" in output
    tornado, caddy = "tornado==6.4.1", outdated.splitlines()[-1]
    assert {tornado, caddy} <= {*outdated.splitlines()} - {*course.run(VERSIONS).splitlines()}
    assert course.run("dpkg-query --show fixed").split() == ["fixed", "2"]
    assert "pending security updates" not in course.read_notes()
    assert course.run(COUNT_USERS) == "1"
    (student := course.log_in(handout)).start_kernel()
    assert student.run("print(6 * 7)").endswith("42")


def test_next_setup_upgrades_nothing_and_a_broken_release_is_rolled_back(course):
    course.run(f"{PUBLISH_BROKEN_RELEASE} touch /run/reboot-required")
    process = "systemctl show --property=InvocationID jupyterhub"
    before, versions = course.run(process), course.run(VERSIONS)
    assert course.update("first")[0] == 0
    assert course.run(process) == before
    handout = course.teacher.ok("handout", "lab", "ada", "--csv")
    student = course.log_in(handout)

    code, output = course.update("second")

    assert code
    assert "keeps its previous version: jupyterhub.service exited" in output
    assert "stopped the notebook servers" in output
    assert "To finish the update, reboot frontend001" in output
    assert course.run(VERSIONS) == versions
    assert not course.run("find /opt -maxdepth 1 -name 'jupyterhub*.*'")
    course.log_in(handout)
    student.start_kernel()
    course.run("rm /opt/jupyterhub/pip.conf")
    assert course.update("second")[0] == 0


def test_hub_updates_itself_while_no_server_runs_and_no_login_fails_or_waits_for_a_restart(course):
    handout = course.teacher.ok("handout", "lab", "ada", "--csv")
    course.run("systemctl is-enabled jupyterhub-update.timer && systemctl stop jupyterhub-update.timer")
    # The second has a newer major version, and the hub does not need the third.
    outdated = ["tornado==6.4.1", "Send2Trash==1.8.3", "tabulate==0.8.9"]
    course.run(f"/opt/jupyterhub/bin/pip install --quiet {' '.join(outdated)}")
    (student := course.log_in(handout)).start_kernel()
    course.run(MAKE_UPDATE_DUE)
    course.run(UPDATE)
    assert {*outdated} <= {*course.run(VERSIONS).splitlines()}
    assert student.run("print(6 * 7)").endswith("42")

    stop_server(student, "ada")
    course.run(OUTDATE_CADDY)
    caddy = course.run(VERSIONS).splitlines()[-1]
    assert "JupyterHub was updated" in course.update_during_logins(handout)
    assert {*outdated, caddy} - {*course.run(VERSIONS).splitlines()} == {"tornado==6.4.1", caddy}
    student.start_kernel()
    assert student.run("print(6 * 7)").endswith("42")
    stop_server(student, "ada")
    assert course.run(UPDATE).count("JupyterHub was updated") == 1


def test_failed_automatic_update_is_rolled_back_and_reported_until_it_is_turned_off(course):
    versions = course.run(VERSIONS)
    course.run(PUBLISH_BROKEN_RELEASE + MAKE_UPDATE_DUE)
    log = course.update_during_logins(course.teacher.ok("handout", "lab", "ada", "--csv"))
    assert "keeps its previous version: the new version exited: ImportError" in log
    course.run("rm /opt/jupyterhub/pip.conf")
    assert course.run(VERSIONS) == versions
    assert "automatic update failed" in course.read_notes()
    course.teacher.ok("config", "set", "lab", "frontend_var_jupyterhub_auto_update=no")
    course.teacher.ok("setup", "lab", timeout=2400)
    assert "jupyterhub-update" not in course.run("systemctl list-timers --all; ls /etc/systemd/system")
    assert "automatic update" not in course.read_notes()


def test_reboots_keep_the_frontend_and_an_elastic_worker(course, engine):
    def list_containers():
        (uuid,) = course.teacher.uuids()
        found = engine.containers.list(all=True, filters={"name": f"lab-{uuid[:8]}"})
        return {container.name.rpartition("-")[2]: container for container in found}

    def has_rebooted(node):
        check = "test -e /run/elasticluster-rebooted && systemctl is-active ssh munge"
        return containers[node].exec_run(["sh", "-c", check]).exit_code == 0

    assert "needs a reboot" in course.read_notes()
    course.teacher.ok("pause", "--yes", "lab")
    course.teacher.ok("resume", "lab", timeout=2400)  # gives an older container the files for rebooting
    assert "needs a reboot" not in course.read_notes()
    assert course.teacher.ssh("echo kept >file; srun hostname", "lab").strip() == "compute001"
    containers = list_containers()

    course.run("scontrol reboot compute001")
    wait_for(lambda: has_rebooted("compute001"), 600)
    wait_for(lambda: course.run("sinfo --noheader --nodes=compute001 --format=%T") == "idle", 600)
    course.teacher.run("ssh", "lab", "--", "sudo reboot")
    wait_for(lambda: has_rebooted("frontend001"), 600)

    wait_for(lambda: course.teacher.run("status", "lab").returncode == 0, 600)
    assert course.teacher.ssh("srun cat file", "lab").strip() == "kept"
    assert list_containers() == containers
