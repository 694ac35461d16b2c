"""A class of thirty uses JupyterHub over HTTPS, on an elastic cluster with a certificate from Pebble."""

import contextlib
import csv
import hashlib
import json
import os
import socket
import ssl
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from urllib.error import HTTPError

import pytest
from tests.support.e2e.activity import Coordinator
from tests.support.e2e.browser import browser
from tests.support.e2e.certificates import write_certificate
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.hub_image import hub_image
from tests.support.e2e.pebble import find_free_port, run_pebble
from tests.support.e2e.student import Student

import elasticluster

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered, pytest.mark.requires("pebble")]

DOMAIN = "hub.class.test"
ROSTER = [
    "José;García;jg@a.example",
    "Jose;Garcia;jg@b.example",
    "明;李;",
    "=1+{{ 2 }};Eve;admin@a.example",
    *(f"Kim;Lee;kim{number}@a.example" for number in range(26)),
]
CELLS = ["print('six times seven is', 6 * 7)", "!srun sh -c 'echo $(id -un) on $(hostname) in $PWD'"]
NOTEBOOK = {
    "cells": [
        {"cell_type": "code", "source": cell, "metadata": {}, "outputs": [], "execution_count": None}
        for cell in CELLS
    ],
    "metadata": {"kernelspec": {"name": "python3", "display_name": "Python 3"}},
    "nbformat": 4,
    "nbformat_minor": 4,
}


class Classroom:
    """The cluster, as its teacher sees it."""

    def __init__(self, teacher, pebble, port):
        self.teacher, self.pebble, self.port = teacher, pebble, port
        self.output = ""

    def write_roster(self, rows):
        text = "\r\n".join(["Physics 101;;", "Vorname;Nachname;E-Mail", ";;", *rows])
        (self.teacher.home / "roster.csv").write_text(text, encoding="utf-16")

    def change(self, command):
        result = self.teacher.run(command, "physics", timeout=2400)
        self.output = " ".join((result.stdout + result.stderr).split())
        assert result.returncode == 0, result.stdout + result.stderr

    def edit(self, old, new):
        path = self.teacher.home / ".elasticluster/config.d/physics.conf"
        path.write_text(path.read_text().replace(old, new))

    def ssh(self, command):
        return self.teacher.ssh(command, "physics").strip()

    def read_handout(self, command="handout", *users):
        text = self.teacher.ok(command, "physics", *users, "--csv").removeprefix("\ufeff")
        return {row["user"]: row for row in csv.DictReader(text.splitlines())}

    def list_accounts(self):
        """Return the name in the roster and the UID of each guest."""
        uids = dict(line.split(":") for line in self.ssh("cut -d: -f1,3 /etc/passwd").split())
        return {user: (row["name"], uids[user]) for user, row in self.read_handout().items()}

    def connect(self, user):
        return Student(f"https://{DOMAIN}:{self.port}", user, str(self.pebble.root))


@pytest.fixture(scope="module")
def classroom(new_user, engine, gateway):
    teacher, port, resolve = new_user("classroom"), find_free_port(), socket.getaddrinfo
    with run_pebble(teacher.home, gateway, port) as pebble, pytest.MonkeyPatch.context() as patch:
        patch.setattr(
            socket, "getaddrinfo", lambda host, *args: resolve("127.0.0.1" if host == DOMAIN else host, *args)
        )
        room = Classroom(teacher, pebble, port)
        room.write_roster(ROSTER)
        settings = [
            f"global_var_common_guests={teacher.home}/roster.csv",
            f"frontend_var_common_ca_certificate={pebble.certificate}",
            f"frontend_var_jupyterhub_acme_directory={pebble.directory}",
            f"frontend_var_jupyterhub_domain={DOMAIN}",
            f"frontend_var_jupyterhub_https_port={port}",
            *(f"open_ports={port}", "volumes=class-test:1:/home", "pause_when_idle=10h", "image_cache_gb=0"),
            *("global_var_slurm_accounting=no", "global_var_slurm_mpi=no", "scale_down_after=1h"),
            "global_var_slurm_user_limits={}",  # they need accounting
        ]
        options = ["--name=physics", "--system=classroom", f"--image={hub_image(engine.api)}"]
        teacher.ok("init", "docker", *options, *(f"--set={setting}" for setting in settings))
        try:
            room.change("start")
            yield room
        finally:
            teacher.run("stop", "--yes", "--force", "physics")
            teacher.run("volumes", "--remove", "class-test", "--yes")


def read_fingerprint(port):
    certificate = ssl.PEM_cert_to_DER_cert(ssl.get_server_certificate(("127.0.0.1", port)))
    return hashlib.sha256(certificate).digest().hex(":").upper()


def test_wrong_dns_only_warns_and_the_next_setup_gets_the_certificate(classroom):
    assert f"{DOMAIN} has no certificate yet" in classroom.output
    assert "127.0.0.2" in classroom.output  # the cause, as the ACME server reported it
    before, accounts = classroom.read_handout(), classroom.list_accounts()
    assert len(before) == 30
    assert before["admin2"]["name"] == "'=1+{{ 2 }} Eve"
    assert before["jg"]["url"] == f"https://127.0.0.1:{classroom.port}/"
    assert before["jg"]["fingerprint"] == read_fingerprint(classroom.port)

    classroom.pebble.point(DOMAIN, "127.0.0.1")
    classroom.write_roster(["Jo;Gee;jg@0.example", *reversed(ROSTER[:-1])])  # one joins, one leaves
    classroom.change("setup")
    assert "no certificate" not in classroom.output
    assert "Locked user kim25" in classroom.output
    after = classroom.read_handout()
    assert (after["jg3"]["url"], after["jg3"]["fingerprint"]) == (f"https://{DOMAIN}:{classroom.port}/", "")
    assert classroom.connect("kim25").log_in(before.pop("kim25")["password"]) == 403
    assert all(after[user]["password"] == row["password"] for user, row in before.items())
    del accounts["kim25"]
    assert classroom.list_accounts() == {**accounts, "jg3": ("Jo Gee", "20031")}


def shows(window, text):
    try:
        return text in window.run("return document.title + document.body.innerText")
    except HTTPError:  # the page is being redirected
        return False


@pytest.mark.requires("browser")
def test_browser_runs_a_cell_and_a_job_on_an_elastic_worker(classroom, engine, tmp_path):
    login = classroom.read_handout()["jg2"]
    command = "sudo -iu jg2 tee first.ipynb"
    classroom.teacher.ok("ssh", "physics", "--", command, stdin=json.dumps(NOTEBOOK))
    resolver = f"--host-resolver-rules=MAP {DOMAIN} 127.0.0.1"
    with browser(tmp_path, resolver, "--no-proxy-server", authority=classroom.pebble.root) as window:
        window.go(login["url"])
        window.wait_for_text("handout")
        window.run(f"username_input.value = 'jg2'; password_input.value = '{login['password']}'")
        window.click("//*[@id='login_submit']")
        wait_for(lambda: shows(window, "JupyterLab"), 600)
        window.go(f"{login['url']}user/jg2/lab/tree/first.ipynb")
        window.wait_for_kernel()
        for text in ("six times seven is 42", "jg2 on compute001 in /home/jg2"):
            window.click("//*[@data-command='notebook:run-cell-and-select-next']")
            wait_for(lambda: shows(window, text), 900)  # noqa: B023 - used at once

        Coordinator(engine, classroom.teacher).wait_until_quiet()  # with the tab still open


def test_cluster_stays_on_while_a_student_works_and_pauses_despite_their_open_tab(classroom, engine):
    student, frontend = classroom.connect("jg2"), Coordinator(engine, classroom.teacher)
    student.log_in(classroom.read_handout()["jg2"]["password"])
    student.start_kernel()
    student.run("pass")
    classroom.edit("pause_when_idle=10h", "pause_when_idle=1m")
    classroom.teacher.ok("resume", "physics", "--no-setup")

    def save():
        file = {"type": "file", "format": "text", "content": "answer"}
        student.request("PUT", "/user/jg2/api/contents/answer.txt", json=file).raise_for_status()

    def watch():
        for path in ("contents", "kernels", "sessions", "terminals", "kernelspecs", "me"):
            student.request("GET", f"/user/jg2/api/{path}")
        student.reconnect()
        classroom.teacher.run("status", "physics")

    frontend.assert_kept_on_by(lambda: student.run("sum(range(1000))"))
    frontend.assert_kept_on_by(save)
    frontend.wait_until_idle(meanwhile=watch)
    classroom.edit("pause_when_idle=1m", "pause_when_idle=10h")
    frontend.wait_for_power_off()
    classroom.change("resume")


def test_busy_kernel_counts_as_activity(classroom, engine):
    student, frontend = classroom.connect("jg2"), Coordinator(engine, classroom.teacher)
    student.log_in(classroom.read_handout()["jg2"]["password"])
    student.start_kernel()
    student.run("import time; time.sleep(3600)", wait=False)
    for _ in range(3):  # starting the kernel and the cell explains only the first two
        frontend.wait_for_activity("notebooks")


def test_student_reaches_nothing_private(classroom):
    student = classroom.connect("jg2")
    student.log_in(classroom.read_handout()["jg2"]["password"])
    student.start_kernel()
    for command in (
        *("ls /home/jg", "ls /home/debian", "jupyterhub-password jg", "sudo -n true"),
        *("cat /home/.elasticluster/guests.json", "cat /run/jupyterhub-https/key"),
    ):
        assert student.run(f"!{command} >/dev/null 2>&1 || echo denied") == "denied", command
    assert student.request("GET", "/user/jg/api/contents").status_code in (403, 404, 424)
    assert classroom.ssh("ss -Hltn sport = 2019") == ""  # Caddy's administration port


def test_failed_logins_slow_down_one_user_and_a_reset_ends_their_sessions(classroom, monkeypatch):
    logins, student = classroom.read_handout(), classroom.connect("jg2")
    assert student.log_in(logins["jg2"]["password"]) == 302
    assert 429 in [classroom.connect("jg2").log_in("wrong") for _ in range(9)]
    assert classroom.connect("JG").log_in(logins["jg"]["password"]) == 302

    password = classroom.read_handout("reset-password", "jg2")["jg2"]["password"]
    monkeypatch.setenv("HOME", str(classroom.teacher.home))
    cluster = elasticluster.load("physics")
    assert [login.password for login in cluster.handout("jg2").users] == [password]
    assert cluster.reset_password("kim0").users[0].password != logins["kim0"]["password"]
    assert student.request("GET", "/hub/home", allow_redirects=False).status_code == 302
    assert classroom.connect("jg2").log_in(logins["jg2"]["password"]) == 403
    assert student.log_in(password) == 302
    assert classroom.teacher.run("reset-password", "physics", "jg2", "nobody").returncode == 2
    assert classroom.read_handout()["jg2"]["password"] == password

    logs = classroom.ssh("sudo journalctl").encode()
    for directory, _, names in os.walk(classroom.teacher.home):
        for path in filter(Path.is_file, (Path(directory, name) for name in names)):
            with contextlib.suppress(FileNotFoundError):  # the autoscaler's temporary files come and go
                logs += path.read_bytes()
    assert not [
        text for text in (password, *(row["password"] for row in logins.values())) if text.encode() in logs
    ]


def test_thirty_students_log_in_at_once_and_run_a_cell(classroom):
    def attend(login):
        student = classroom.connect(login["user"])
        assert student.log_in(login["password"]) == 302
        student.start_kernel()
        return student.run("import getpass; print(getpass.getuser())")

    logins = classroom.read_handout()
    with ThreadPoolExecutor(30) as pool:
        results = [pool.submit(attend, login) for login in logins.values()]
    errors = classroom.ssh("sudo journalctl -o cat -u jupyterhub | grep -A30 '^\\[[EW]' | tail -n 300")
    assert [result.exception() or result.result() for result in results] == [*logins], errors
    assert len(logins) == 30


def test_password_and_certificate_survive_pause_and_resume_without_the_roster(classroom):
    logins = classroom.read_handout()
    (classroom.teacher.home / "roster.csv").unlink()
    classroom.teacher.ok("pause", "--yes", "physics")
    classroom.change("resume")
    assert classroom.read_handout() == logins
    student = classroom.connect("jg")
    assert student.log_in(logins["jg"]["password"]) == 302
    student.start_kernel()
    assert student.run("print(6 * 7)") == "42"


def test_new_cluster_on_the_same_volume_keeps_the_accounts_and_serves_certificate_files(classroom):
    accounts = classroom.list_accounts()
    classroom.teacher.ok("stop", "--yes", "--force", "physics")
    classroom.write_roster([ROSTER[1], "Jay;Gee;jg@c.example"])
    certificate, key = write_certificate(classroom.teacher.home / "own", "127.0.0.1")
    files = f"frontend_var_jupyterhub_certificate={certificate}\nfrontend_var_jupyterhub_key_file={key}"
    classroom.edit(f"frontend_var_jupyterhub_domain={DOMAIN}", files)
    classroom.change("start")
    kept, added = classroom.list_accounts().items()
    assert kept == ("jg2", accounts["jg2"])
    assert added[0] not in accounts
    assert added[1][1] > max(uid for _, uid in accounts.values())
    login = classroom.read_handout()["jg2"]
    assert Student(login["url"], "jg2", str(certificate)).log_in(login["password"]) == 302

    classroom.edit("jupyterhub_https=yes", "jupyterhub_https=no")
    classroom.change("setup")
    assert classroom.ssh(f"ss -Hltn sport = {classroom.port}") == ""
