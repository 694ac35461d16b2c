"""A class that logs in through OpenID Connect, and runs its notebook servers as jobs on elastic workers."""

import csv
import json
import re
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from urllib.parse import urlsplit

import pytest
import requests
from tests.support.e2e import openid_provider
from tests.support.e2e.activity import Coordinator
from tests.support.e2e.browser import browser
from tests.support.e2e.certificates import HOST_CERTIFICATES, write_certificate
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.hub_image import hub_image
from tests.support.e2e.nodes import container
from tests.support.e2e.pebble import find_free_port
from tests.support.e2e.student import Student

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered]

DOMAIN = "hub.example.org"  # the browser and `sign_in` map it to the loopback address
NAMES = ["ada", "alan", *(f"student{number}" for number in range(1, 9))]
HUB = "frontend_var_jupyterhub"
SETTINGS = [
    *("image_cache_gb=0", "scale_down_after=1h", "global_var_slurm_mpi=no", "compute_var_slurm_cpus=5"),
    *("gpu_nodes=0", "gpu_nodes_max=1", "gpu_groups=slurm_worker,jupyterhub_worker"),
    *("gpu_var_slurm_gpus=1", "gpu_var_slurm_gpu_devices=/dev/null"),
    "global_var_slurm_user_limits={cpu: 1}",
    'global_var_slurm_conf={AccountingStoreFlags: "job_comment,job_env,job_script"}',
    f"{HUB}_profiles={{small: --partition=compute --time=2:00:00, gpu: --gres=gpu:1 --time=1:00:00}}",
]
DESCRIBE_SOCKETS = """
import ipykernel, json, os, psutil
connection = json.loads(ipykernel.get_connection_info())
ports = {socket.laddr.port for socket in psutil.Process().net_connections("tcp") if socket.status == "LISTEN"}
ports.discard(get_ipython().kernel.iopub_thread._pipe_port)  # only receives the output of forked children
print(json.dumps([connection["transport"], [*ports], os.path.dirname(connection["ip"]), os.uname().nodename]))
"""
READ_TOKEN = """
import json, os
token = json.load(open(f".local/share/jupyter/runtime/jpserver-{os.getppid()}.json"))["token"]
"""  # noqa: S105 - a cell


class Course:
    """The cluster `physics`, whose frontend also runs the OpenID provider."""

    def __init__(self, teacher, port, provider_port, engine):
        self.teacher, self.home, self.ports = teacher, teacher.home, (port, provider_port)
        self.url, self.issuer = (f"https://127.0.0.1:{number}" for number in self.ports)
        self.public_url, self.certificate = f"https://{DOMAIN}:{port}", str(self.home / "hub.crt")
        self.engine, self.started, self.students = engine, "", {}

    def create(self, image):
        self.write_roster(NAMES)
        certificate, key = write_certificate(self.home / "hub", "127.0.0.1")
        (self.home / "ca.pem").write_text(Path(HOST_CERTIFICATES).read_text() + certificate.read_text())
        settings = [
            *(f"global_var_common_guests={self.home}/roster.csv", "open_ports={},{}".format(*self.ports)),
            f"global_var_common_ca_certificate={self.home}/ca.pem",
            *(
                f"{HUB}_certificate={certificate}",
                f"{HUB}_key_file={key}",
                f"{HUB}_https_port={self.ports[0]}",
            ),
            *SETTINGS,
        ]
        options = ["--name=physics", "--system=classroom", f"--image={image}"]
        self.run("init", "docker", *options, *(f"--set={setting}" for setting in settings))
        self.run("config", "set", "physics", f"{HUB}_domain={DOMAIN}")
        self.run("start", "physics")

    def set_issuer(self, issuer):
        self.run(
            *("config", "set", "physics", f"{HUB}_oidc_issuer={issuer}"),
            *(f"{HUB}_oidc_client_id={openid_provider.CLIENT_ID}", f"{HUB}_oidc_client_secret=-"),
            stdin=openid_provider.CLIENT_SECRET,
        )

    def write_roster(self, names):
        rows = "".join(f"{name},{name}@example.org\n" for name in names)
        (self.home / "roster.csv").write_text(f"Name,Email\n{rows}")

    def start_provider(self):
        self.teacher.ok("cp", openid_provider.__file__, "physics:provider.py")
        self.ssh(f"/opt/jupyterhub/bin/pip install --quiet --target=provider {openid_provider.REQUIREMENTS}")
        self.ssh(
            "sudo systemd-run --unit=provider --setenv=PYTHONPATH=$PWD/provider python3 $PWD/provider.py "
            f"{self.ports[1]} {self.public_url}/hub/oauth_callback /etc/jupyterhub/https/custom"
        )
        wait_for(lambda: self.ssh(f"curl --silent --fail {self.issuer}/jwks || :"))

    def run(self, *args, **options):
        result = self.teacher.run(*map(str, args), timeout=2400, **options)
        assert result.returncode == 0, result.stdout + result.stderr
        return " ".join((result.stdout + result.stderr).split())

    def ssh(self, command):
        return self.teacher.ssh(command, "physics").strip()

    def list_jobs(self, user=""):
        """Return the workers of the jobs that have not ended, by user."""
        lines = self.ssh("squeue --noheader --states=PENDING,RUNNING --format=%u:%N").split()
        return {name: node for name, node in (line.split(":") for line in lines) if user in ("", name)}

    def list_workers(self):
        (uuid,) = self.teacher.uuids()
        containers = self.engine.containers.list(filters={"name": f"physics-{uuid[:8]}-"}, sparse=True)
        named = {container.attrs["Names"][0].rpartition("-")[2]: container for container in containers}
        return {name: container for name, container in named.items() if name != "frontend001"}

    def add_identity(self, subject, **claims):
        with requests.Session() as session:
            session.trust_env = False
            session.put(
                f"{self.issuer}/users/{subject}", json=claims, verify=self.certificate
            ).raise_for_status()

    def sign_in(self, name, **claims):
        """Return a session, and the hub's reply to the provider's redirect."""
        self.add_identity(name, **(claims or {"email": f"{name}@example.org", "email_verified": True}))
        student = Student(self.url, name, self.certificate, timeout=600)
        form = student.request("GET", "/hub/oauth_login", allow_redirects=False).headers["Location"]
        callback = student.session.post(form, {"sub": name}, allow_redirects=False).headers["Location"]
        assert callback.startswith(self.public_url)
        return student, student.request("GET", callback.removeprefix(self.public_url), allow_redirects=False)

    def read_password(self, name):
        (login,) = csv.DictReader(self.teacher.ok("handout", "physics", name, "--csv").splitlines())
        return login["password"]

    def get_student(self, name):
        if name not in self.students:
            self.students[name], reply = self.sign_in(name)
            assert reply.status_code == 302, reply.text
        return self.students[name]


@pytest.fixture(scope="module")
def course(new_user, engine):
    course = Course(new_user("profiles"), find_free_port(), find_free_port(), engine)
    try:
        course.create(hub_image(engine.api))
        yield course
    finally:
        course.teacher.run("stop", "--yes", "--force", "physics")


def choose(student, profile):
    assert f'value="{profile}"' in student.request("GET", "/hub/spawn").text
    student.request("POST", "/hub/spawn", data={"profile": profile}, allow_redirects=False).raise_for_status()


def follow_progress(student):
    """Yield the messages that the waiting page shows, and fail if the server does not start."""
    with student.request("GET", f"/hub/api/users/{student.user}/server/progress", stream=True) as reply:
        for line in filter(None, reply.iter_lines(chunk_size=1)):
            event = json.loads(line.removeprefix(b"data: "))
            assert not event.get("failed"), event
            yield event["message"]


def start(student, profile):
    choose(student, profile)
    return [*follow_progress(student)]


def run_cell(student, code):
    student.start_kernel()
    return student.run(code)


def has_server(student):
    student.request("GET", "/hub/home")
    return bool(student.request("GET", f"/hub/api/users/{student.user}").json()["servers"])


def stop(student):
    student.request("GET", "/hub/home")
    student.request("DELETE", f"/hub/api/users/{student.user}/server").raise_for_status()
    wait_for(lambda: not has_server(student), 300)


def wait_for_hub(course):
    wait_for(lambda: course.ssh("curl -sf http://127.0.0.1:8000/hub/health && echo up || :"), 300)


def assert_kernel_is_private(course, student):
    transport, ports, directory, node = json.loads(run_cell(student, DESCRIBE_SOCKETS))
    assert (transport, ports) == ("ipc", [])
    assert re.fullmatch(r"/(run|tmp)/jupyter-\w+", directory), "it must be local, and short for every user"
    run = container(course.engine, course.teacher, node).exec_run
    assert b"-ipc-5" in run(["ls", directory], user=student.user).output
    assert b"Permission denied" in run(["ls", f"{directory}/."], user="student1").output


def test_students_password_sessions_and_tokens_last_until_the_provider_has_worked_for_them(course):
    def log_in(name):
        user, password = Student(course.url, name, course.certificate), course.read_password(name)
        assert user.log_in(password) == 302
        user.request("GET", "/hub/home")
        token = user.request("POST", f"/hub/api/users/{name}/tokens", json={}).json()["token"]
        return user, token, password

    def list_access(user, token, password):
        script = Student(course.url, user.user, course.certificate).session
        return [
            script.get(f"{course.url}/hub/api/user", headers={"Authorization": f"token {token}"}).ok,
            user.request("GET", "/hub/home", allow_redirects=False).status_code == 200,
            course.ssh(f"sudo jupyterhub-password {user.user} || :") == password,
        ]

    student, teacher = log_in("ada"), log_in("teacher")
    assert list_access(*student) == [True] * 3
    course.start_provider()
    course.set_issuer(f"{course.issuer}/mistyped")
    failed = course.teacher.run("setup", "physics", timeout=2400)
    assert failed.returncode != 0
    assert "jupyterhub_oidc_issuer" in failed.stderr
    assert list_access(*student) == [True] * 3

    course.set_issuer(course.issuer)
    course.started = course.run("setup", "physics")
    assert "keep their passwords" in course.started
    assert course.sign_in("ada", email="ada@example.org", email_verified=False)[1].status_code == 403
    assert re.search("ada could not sign in.*Trust Email", course.run("status", "physics"))
    assert list_access(*student) == [True] * 3
    assert Student(course.url, "ada", course.certificate).log_in(student[2]) == 302

    student[0].request("POST", "/hub/api/users/ada/server").raise_for_status()
    student[0].start_kernel()
    student[0].run("answer = 42")
    ada = course.get_student("ada")
    assert list_access(*student) == [False] * 3
    ada.start_server()
    ada.kernel = student[0].kernel
    assert ada.run("print(answer)") == "42"
    stop(ada)
    assert Student(course.url, "ada", course.certificate).log_in(student[2]) == 403
    assert list_access(*teacher) == [True] * 3
    assert "could not sign in" not in course.run("status", "physics")


def test_wrong_secret_is_named_in_the_status(course):
    course.ssh("sudo sed -i 1s/^/wrong/ /etc/jupyterhub/oidc-secret")
    reply = course.sign_in("alan")[1]
    course.ssh("sudo sed -i 1s/^wrong// /etc/jupyterhub/oidc-secret")
    assert (reply.status_code, "rejected the hub" in reply.text) == (502, True)
    assert "jupyterhub_oidc_client_secret" in course.run("status", "physics")


def test_setup_prints_the_callback_and_warns_while_the_provider_is_down(course):
    assert f"{course.public_url}/hub/oauth_callback" in course.started
    course.ssh("sudo systemctl stop provider")
    assert "Students cannot log in" in course.run("setup", "physics")
    assert "students cannot log in" in course.run("status", "physics")
    course.start_provider()
    assert "cannot log in" not in course.run("status", "physics")


@pytest.mark.parametrize(
    ("claims", "message"),
    [
        ({"email": "stranger@example.org", "email_verified": True}, "is not on the roster"),
        ({"email": "ada@example.org", "email_verified": False}, "has not verified"),
        ({"email": "ada@example.org"}, "did not say whether"),
    ],
)
def test_unlisted_and_unverified_addresses_are_refused(course, claims, message):
    student, reply = course.sign_in("ada", **claims)
    assert (reply.status_code, message in reply.text) == (403, True)
    assert student.request("GET", "/hub/home", allow_redirects=False).status_code == 302


def test_teacher_has_a_password_and_students_have_none(course):
    slip = course.run("handout", "physics", "ada")
    assert "Sign in: with 127.0.0.1, as ada@example.org" in slip
    assert "Password" not in slip
    unused = course.ssh("sudo cat /etc/jupyterhub/passwords/ada")
    assert Student(course.url, "ada", course.certificate).log_in(unused) == 403
    assert "Change password" not in course.get_student("ada").request("GET", "/hub/home").text
    assert Student(course.url, "teacher", course.certificate).log_in(course.read_password("teacher")) == 302


def test_client_secret_is_readable_only_by_root(course):
    search = "sudo grep -rlF -f /etc/jupyterhub/oidc-secret /etc /var/log /var/lib/jupyterhub"
    assert course.ssh(f"{search} | xargs sudo stat -c '%n %U %a'") == "/etc/jupyterhub/oidc-secret root 600"
    assert openid_provider.CLIENT_SECRET not in course.started + course.run("config", "show", "physics")


def test_ten_students_get_their_servers_from_one_batch_of_workers(course):
    assert not course.list_workers()
    students = [*map(course.get_student, NAMES)]
    with ThreadPoolExecutor(len(students)) as pool:
        pages = [*pool.map(lambda student: start(student, "small"), students)]
    assert all(any("to boot" in text and "compute001, compute002" in text for text in page) for page in pages)
    assert sorted(course.list_jobs().values()) == ["compute001"] * 5 + ["compute002"] * 5
    code = "import os, sys; print(os.getcwd(), sys.executable, os.environ['SLURM_JOB_USER'])"
    assert run_cell(students[0], code) == "/home/ada /opt/jupyterhub-python/bin/python ada"


def test_token_is_hidden_and_classmates_cannot_reach_a_server(course):
    ada, alan = course.get_student("ada"), course.get_student("alan")
    code = READ_TOKEN + "print(token, *map(os.getenv, ['SLURM_JOB_ID', 'SLURMD_NODENAME']))"
    token, job, node = run_cell(ada, code).split()
    for inherited in (ada.run("!env"), ada.type_in_terminal("env")):  # by a job that she submits there
        assert f"SLURM_JOB_ID={job}" in inherited
        assert token not in inherited
        assert "SLURM_MEM_PER_" not in inherited
    assert ada.run("!srun printenv SLURM_JOB_ID") == job
    records = course.ssh(
        f"sudo sacct -j {job} --env-vars; sudo sacct -j {job} --batch-script; sudo sacct -Pj {job} -o ALL; "
        f"scontrol show job {job}; ps -efww; ssh {node} ps -efww"
    )
    assert "start_server.py" in records
    assert token not in records
    sealed = re.search(r"MUNGE:\S+:", records)[0]
    assert "Unauthorized" in course.ssh(f"echo {sealed} | sudo -u alan unmunge 2>&1 || :")

    assert alan.request("GET", "/user/ada/lab").status_code == 403
    port = re.search(r"Comment=port=(\d+)", records)[1]
    request = f"http://{node}:{port}/user/ada/api/contents"
    code = f"import requests; print(requests.get({request!r}, headers=dict(Authorization='token ' + token)))"
    replies = [run_cell(student, READ_TOKEN + code) for student in (ada, alan)]
    assert replies == ["<Response [200]>", "<Response [403]>"]
    assert_kernel_is_private(course, ada)
    assert "8002" in course.ssh("sudo nft list ruleset")


def test_servers_survive_while_slurm_is_down_and_no_job_is_orphaned(course):
    ada, leaving = course.get_student("ada"), course.get_student("student8")
    (crashing := course.get_student("student6")).start_kernel()
    staying = {*course.list_jobs()} - {leaving.user, crashing.user}
    course.ssh("sudo systemctl stop slurmctld")
    try:
        crashing.run("import os, time; time.sleep(2); os.kill(os.getppid(), 9)", wait=False)
        wait_for(lambda: not has_server(crashing))  # or the hub would forward to whoever takes the port
        stop(leaving)
        choose(leaving, "small")
        with pytest.raises(AssertionError, match="Could not submit your job"):
            [*follow_progress(leaving)]
        assert run_cell(ada, "print(6 * 7)") == "42"
    finally:
        course.ssh("sudo systemctl start slurmctld")
    wait_for(lambda: {*course.list_jobs()} == staying, 300)
    assert has_server(ada)
    start(leaving, "small")


def test_removed_student_loses_their_job_session_and_login(course):
    removed, before = course.get_student("student7"), {*course.list_jobs()}
    course.write_roster(name for name in NAMES if name != removed.user)
    assert "log in differently" not in course.run("setup", "physics")
    assert before - {*course.list_jobs()} == {removed.user}
    assert removed.request("GET", "/hub/home", allow_redirects=False).status_code == 302
    assert course.sign_in(removed.user)[1].status_code == 403


@pytest.mark.parametrize("verb", ["kill --signal=KILL", "restart"])
def test_crash_or_restart_of_the_hub_leaves_no_job_and_students_start_again(course, verb):
    course.ssh(f"sudo systemctl {verb} jupyterhub")
    wait_for(lambda: not course.list_jobs(), 300)
    wait_for_hub(course)
    ada = course.get_student("ada")
    wait_for(lambda: not has_server(ada))
    start(ada, "small")
    assert [*course.list_jobs()] == ["ada"]


def test_page_names_the_users_limit_and_the_server_starts_once_it_allows(course):
    job = course.ssh("sudo -iu alan sbatch --parsable --partition=compute --wrap 'sleep 3600'")
    wait_for(lambda: course.list_jobs("alan")["alan"])
    choose(alan := course.get_student("alan"), "small")
    messages = follow_progress(alan)
    next(text for text in messages if "your limits (QOSMaxCpuPerUserLimit)" in text)
    course.ssh(f"sudo scancel {job}")
    assert "ready" in [*messages][-1]
    stop(alan)


def test_student_starts_again_after_their_worker_is_lost(course):
    ada = course.get_student("ada")
    course.list_workers()[course.list_jobs()["ada"]].remove(force=True)
    wait_for(lambda: not (has_server(ada) or course.list_jobs()), 600)
    start(ada, "small")
    assert run_cell(ada, "print(6 * 7)") == "42"
    stop(ada)


def test_gpu_profile_starts_the_gpu_kind(course):
    start(ada := course.get_student("ada"), "gpu")
    code = "import os; print(os.environ['SLURMD_NODENAME'], os.environ['SLURM_GPUS_ON_NODE'])"
    assert run_cell(ada, code) == "gpu001 1"


def test_student_who_gives_up_waiting_leaves_no_job_and_gets_the_frontend_by_default(course):
    choose(alan := course.get_student("alan"), "gpu")
    next(text for text in follow_progress(alan) if "Waiting for a worker to become free" in text)
    stop(alan)
    assert not course.list_jobs("alan")
    alan.request("POST", "/hub/api/users/alan/server").raise_for_status()
    [*follow_progress(alan)]
    assert run_cell(alan, "import os; print(os.uname().nodename)") == "frontend001"
    assert_kernel_is_private(course, alan)
    stop(alan)


def test_pause_leaves_no_running_or_waiting_job(course):
    choose(alan := course.get_student("alan"), "gpu")
    wait_for(lambda: course.list_jobs() == {"ada": "gpu001", "alan": ""})
    course.run("pause", "--yes", "physics")
    course.run("resume", "physics")
    course.start_provider()
    wait_for(lambda: not course.list_jobs(), 300)
    assert not has_server(course.get_student("ada"))
    start(alan, "small")
    stop(alan)


@contextmanager
def run_cell_in_browser(course, profile, worker):
    """Keep the tab open afterward."""
    course.add_identity("lovelace", email="Ada@example.org", email_verified=True)
    cell = {"cell_type": "code", "source": "!echo runs on $(hostname)", "metadata": {}, "outputs": []}
    metadata = {"kernelspec": {"name": "python3", "display_name": "Python 3"}}
    notebook = {"cells": [{**cell, "execution_count": None}], "metadata": metadata}
    text = json.dumps({**notebook, "nbformat": 4, "nbformat_minor": 4})
    course.teacher.ok("ssh", "physics", "--", "sudo -iu ada tee task.ipynb", stdin=text)

    options = (
        "--no-proxy-server",
        "--ignore-certificate-errors",
        f"--host-resolver-rules=MAP {DOMAIN} 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
    )
    with browser(course.home / f"browser-{time.monotonic_ns()}", *options) as window:
        window.go(f"{course.public_url}/hub/user-redirect/lab/tree/task.ipynb")
        window.click("//*[@id='provider_login']")
        window.wait_for_text("Authorize")
        window.run("document.querySelector('input[name=sub]').value = 'lovelace'")
        window.click("//button[text()='Authorize']")
        window.wait_for_text("small: 1 CPU, for up to 2 hours")
        window.click(f"//input[@value='{profile}']")
        window.click("//button[text()='Start']")
        window.wait_for_text("Waiting for a worker to boot", 300)
        window.wait_for_text("task.ipynb", 900)
        window.wait_for_kernel()
        window.click("//*[@data-command='notebook:run-cell-and-select-next']")
        window.wait_for_text(f"runs on {worker}", 300)
        assert urlsplit(window.run("return location.href")).path.startswith("/user/ada/")
        yield


@pytest.mark.requires("browser")
def test_student_signs_in_runs_a_cell_on_a_new_worker_that_leaves_before_the_cluster_pauses(course):
    course.run(
        "config", "set", "physics", "scale_down_after=1m", "pause_when_idle=3m", f"{HUB}_idle_minutes=2"
    )
    frontend = Coordinator(course.engine, course.teacher)
    course.run("start", "physics")
    wait_for(lambda: not course.list_workers(), 600)
    with run_cell_in_browser(course, "small", "compute001"):
        wait_for(lambda: not course.list_workers(), 900)  # although the tab stays open
        assert frontend.run("sacct -nXP --user=ada --format=State | tail -1") == "COMPLETED\n"
        frontend.wait_for_power_off()
