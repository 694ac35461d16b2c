"""A class from the classroom template, with JupyterHub on a loopback port."""

import csv
import json
import time
from contextlib import contextmanager
from urllib.error import HTTPError

from tests.support.e2e.browser import browser
from tests.support.e2e.certificates import HOST_CERTIFICATES, write_certificate
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.pebble import find_free_port
from tests.support.e2e.student import Student

ROSTER = "Name,Email\nAda Lovelace,ada@example.org\nAlan Turing,alan@example.org\n"


class Course:
    """The cluster, as its teacher sees it."""

    name = "physics"

    def __init__(self, teacher):
        self.teacher, self.home = teacher, teacher.home
        self.certificate = teacher.home / "hub.crt"

    def create(self, image, *more_settings):
        (self.home / "roster.csv").write_text(ROSTER)
        certificate, key = write_certificate(self.home / "hub", "127.0.0.1")
        port = find_free_port()
        settings = [
            f"global_var_common_guests={self.home}/roster.csv",
            f"global_var_common_ca_certificate={HOST_CERTIFICATES}",
            "global_var_jupyterhub_packages=toolz==0.12.1",
            f"frontend_var_jupyterhub_certificate={certificate}",
            f"frontend_var_jupyterhub_key_file={key}",
            f"frontend_var_jupyterhub_https_port={port}",
            *(f"open_ports={port}", "image_cache_gb=0", "scale_down_after=1h"),
            "global_var_slurm_mpi=no",
            *more_settings,
        ]
        options = [f"--name={self.name}", "--system=classroom", f"--image={image}"]
        self.run("init", "docker", *options, *(f"--set={setting}" for setting in settings))
        assert "common_user_disk" not in self.run("start", self.name)  # containers have no quotas

    def run(self, *args):
        result = self.teacher.run(*map(str, args), timeout=2400)
        assert result.returncode == 0, result.stdout + result.stderr
        return " ".join((result.stdout + result.stderr).split())

    def change(self, *settings):
        self.run("config", "set", self.name, *settings)
        self.run("setup", self.name)

    def ssh(self, command):
        return self.teacher.ssh(command, self.name).strip()

    def read_login(self, user, command="handout"):
        (login,) = csv.DictReader(self.teacher.ok(command, self.name, user, "--csv").splitlines())
        return login

    def log_in(self, user, password=""):
        login = self.read_login(user)
        student = Student(login["url"], user, str(self.certificate), timeout=600)
        assert student.log_in(password or login["password"]) == 302
        return student

    @contextmanager
    def open_lab(self, name):
        """Log in with a user name or an address, and yield the browser and the hub's URL."""
        login, profile = self.read_login(name), self.home / f"browser-{time.monotonic_ns()}"
        with browser(profile, "--no-proxy-server", "--ignore-certificate-errors") as window:
            window.go(login["url"])
            window.wait_for_text("handout")
            fill(window, username_input=name, password_input=login["password"])
            window.click("//*[@id='login_submit']")
            wait_for(lambda: shows(window, "Launcher") or shows(window, "Kernel"), 600)
            yield window, login["url"]


def fill(window, **fields):
    for name, text in fields.items():
        window.run(f"document.getElementById({json.dumps(name)}).value = {json.dumps(text)}")


def shows(window, text):
    try:
        return text in window.run("return document.body.innerText")
    except HTTPError:  # the page is being redirected
        return False


def stop_server(visitor, user):
    visitor.request("GET", "/hub/home")
    visitor.request("DELETE", f"/hub/api/users/{user}/server").raise_for_status()
    wait_for(lambda: not visitor.request("GET", f"/hub/api/users/{user}").json()["servers"])
