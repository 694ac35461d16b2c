"""JupyterHub's pages in a real browser: who keeps access, and what students and teachers are told."""

import json
import re
import shlex
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import pytest
import requests
from tests.support.e2e.browser import browser
from tests.support.e2e.course import Course, fill, shows, stop_server
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.hub_image import hub_image
from tests.support.e2e.student import Student

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered, pytest.mark.requires("browser")]

HUB = "frontend_var_jupyterhub"
SETTINGS = [
    *("compute_nodes_max=1", "global_var_common_users={grace: 2001}", f"{HUB}_teachers=grace"),
    f"{HUB}_teacher_visits=yes",
    f"{HUB}_profiles={{whole: --exclusive --time=1:00:00, short: --time=1}}",
]
NEW_PASSWORD = "analytical engine"  # noqa: S105 - a student chooses it
WATCH_SOCKET = """
const url = location.origin.replace("http", "ws") + "/user/ada/api/kernels/%s/channels";
window.socket = new WebSocket(url);
"""
OPEN, CLOSED = 1, 3
RECONFIGURE = """
import json, pathlib
extension = {"name": "own", "version": "1", "jupyterlab": {"_build": {"load": "own.js"}}}
kernel = {"argv": ["python", "-m", "ipykernel", "-f", "{connection_file}"], "display_name": "Own"}
for name, text in {
    "/tmp/linked/jupyter_server_config.py": "c.ServerApp.tornado_settings = {'headers': {'X-Own': 'yes'}}",
    "/tmp/linked/labconfig/page_config.json": json.dumps({"ownSetting": "yes"}),
    ".local/share/jupyter/labextensions/own/package.json": json.dumps(extension),
    ".local/share/jupyter/kernels/own/kernel.json": json.dumps(kernel),
}.items():
    pathlib.Path(name).parent.mkdir(parents=True, exist_ok=True)
    pathlib.Path(name).write_text(text)
!rm -rf .jupyter && ln -s /tmp/linked .jupyter
"""


@pytest.fixture(scope="module")
def course(new_user, engine):
    course = Course(new_user("pages"))
    try:
        course.create(hub_image(engine.api), *SETTINGS)
        yield course
    finally:
        course.teacher.run("stop", "--yes", "--force", course.name)


class Window:
    """A browser that is logged in to the hub."""

    def __init__(self, course, window):
        self.course, self.browser, self.url = course, window, course.read_login("ada")["url"]

    def __getattr__(self, name):
        return getattr(self.browser, name)

    def visit(self, path):
        self.go(self.url + path)

    def log_in(self, name, path="hub/home"):
        self.visit("hub/logout")
        self.visit(path)
        self.wait_for_text("Sign in")
        fill(self, username_input=name, password_input=read_password(self.course, name))
        self.click("//*[@id='login_submit']")

    def log_in_at_home(self, name):
        self.log_in(name)
        self.wait_for_text("My Server")

    def start_server(self, profile):
        self.visit("hub/spawn")
        self.click(f"//input[@value='{profile}']")
        self.click("//button[text()='Start']")

    def check_page(self, text, name, seconds=60):
        """Wait for a text, check that the page fits a phone, and keep screenshots."""
        self.wait_for_text(text, seconds)
        for width in (375, 1200):
            self.emulate(width, 750)
            self.save_screenshot(self.course.home / f"{name}-{width}.png")
            path, needed = self.run("return [location.pathname, document.documentElement.scrollWidth]")
            assert needed <= width or path.startswith("/user/")  # JupyterLab has its own layout


@pytest.fixture(scope="module")
def window(course, tmp_path_factory):
    options = (
        *("--no-proxy-server", "--ignore-certificate-errors"),
        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
    )
    with browser(tmp_path_factory.mktemp("browser"), *options) as window:
        yield Window(course, window)


def read_password(course, name):
    return course.ssh(f"sudo jupyterhub-password {name}")


def connect(course, name, password=""):
    student = Student(course.read_login("ada")["url"], name, str(course.certificate), timeout=60)
    return student, student.log_in(password or read_password(course, name))


def start_on_frontend(course, name):
    student, _ = connect(course, name)
    student.request("GET", "/hub/home")
    student.request("POST", f"/hub/api/users/{name}/server")
    student.start_kernel()
    return student


def create_token(student):
    student.request("GET", "/hub/home")
    return student.request("POST", f"/hub/api/users/{student.user}/tokens", json={}).json()["token"]


def is_valid(course, url, token):
    with requests.Session() as script:
        script.trust_env = False
        headers = {"Authorization": f"token {token}"}
        return script.get(f"{url}/hub/api/user", headers=headers, verify=course.certificate).ok


@contextmanager
def expect_closed_sockets(student, seconds=10):
    """The kernel's and a terminal's sockets must close soon after the block."""
    terminal = student.request("POST", f"/user/{student.user}/api/terminals", json={}).json()["name"]
    student.timeout = seconds
    with student.keep_open() as kernel, student.keep_open(f"terminals/websocket/{terminal}") as shell:
        yield
        kernel()
        shell()
    student.timeout = 60


def test_logout_cuts_off_an_open_notebook_but_neither_its_computation_nor_other_browsers(course, window):
    laptop = start_on_frontend(course, "ada")
    laptop.run("import subprocess; child = subprocess.Popen(['sleep', '3600'])")
    window.log_in("ada", "user/ada/lab")
    window.wait_for_text("Launcher")
    window.run(WATCH_SOCKET % laptop.kernel)
    wait_for(lambda: window.run("return socket.readyState") == OPEN)

    notebook = window.open_tab()
    window.visit("hub/home")
    window.click("//*[@id='logout']")
    window.wait_for_text("Sign in")
    window.switch_to(notebook)
    wait_for(lambda: window.run("return socket.readyState") == CLOSED, 15)
    window.check_page("You are logged out", "logged-out", 15)
    assert laptop.run("print(child.poll())") == "None"

    window.open_tab()
    window.log_in("ada", "user/ada/lab")
    window.wait_for_text("Launcher")
    window.visit("hub/home")
    window.switch_to(notebook)
    wait_for(lambda: not shows(window, "You are logged out"), 30)


@pytest.mark.parametrize("event", ["logout without the hub's cookie", "another user's login"])
def test_session_also_ends_without_a_regular_logout(course, event):
    student = start_on_frontend(course, "ada")
    with expect_closed_sockets(student):
        student.session.cookies.clear("127.0.0.1", "/hub/")
        if event.startswith("logout"):
            student.request("GET", "/hub/logout")
        else:
            student.user = "alan"
            assert student.log_in(read_password(course, "alan")) == 302
    assert student.request("GET", "/user/ada/api/kernels").status_code == 403


def test_logout_after_a_restart_of_the_browser_ends_the_earlier_session(course):
    student = start_on_frontend(course, "ada")
    student.session.cookies.clear_session_cookies()
    student.request("GET", "/hub/logout")
    assert "/hub/login" in student.request("GET", "/user/ada/lab").url


@pytest.mark.parametrize("restarts_browser", [False, True])
def test_cookies_that_were_copied_before_a_logout_stay_invalid_after_the_next_login(course, restarts_browser):
    student = start_on_frontend(course, "ada")
    copy = Student(student.url, "ada", str(course.certificate))
    cookies, copy.kernel = student.session.cookies.copy(), student.kernel

    def list_statuses():
        copy.session.cookies = cookies.copy()
        paths = ("/hub/home", "/user/ada/api/kernels")
        return [copy.request("GET", path, allow_redirects=False).status_code for path in paths]

    assert list_statuses() == [200, 200]
    if restarts_browser:
        student.session.cookies.clear_session_cookies()
    with expect_closed_sockets(copy):
        student.request("GET", "/hub/logout")
    assert list_statuses() == [302, 403]
    assert student.log_in(read_password(course, "ada")) == 302
    assert list_statuses() == [302, 403]


def test_password_change_cuts_off_other_browsers_and_survives_a_double_click_and_a_reload(course, window):
    other = start_on_frontend(course, "ada")
    other.run("answer = 42")
    window.log_in_at_home("ada")
    window.visit("hub/password")
    fill(window, current=read_password(course, "ada"), new=NEW_PASSWORD, repeated=NEW_PASSWORD)
    with expect_closed_sockets(other):
        window.run("change.click(); setTimeout(() => change.click(), 100)")
        window.check_page("has been changed", "password-changed")
    assert other.request("GET", "/user/ada/api/kernels").status_code == 403
    window.run("location.reload()")
    window.wait_for_text("has been changed", 15)

    assert other.log_in(NEW_PASSWORD) == 302
    other.start_server()
    assert other.run("print(answer)") == "42"
    other.request("GET", "/hub/password")
    form = {"current": NEW_PASSWORD, "new": NEW_PASSWORD * 2, "repeated": NEW_PASSWORD * 2}
    with ThreadPoolExecutor(2) as pool:
        replies = pool.map(lambda _: other.request("POST", "/hub/password", data=form).text, range(2))
    assert ["has been changed" in reply for reply in replies] == [True] * 2
    course.read_login("ada", "reset-password")


def test_password_form_stays_after_too_many_attempts_and_after_it_has_expired(course, window):
    window.log_in_at_home("alan")
    window.visit("hub/password")

    def submit(**fields):
        fill(window, current="wrong", new=NEW_PASSWORD, repeated=NEW_PASSWORD, **fields)
        window.run("document.querySelector('[role=alert]')?.remove(); change.click()")
        wait_for(lambda: shows(window, "is wrong") or shows(window, "again in") or shows(window, "expired"))

    for _ in range(6):
        submit()
    window.check_page("Too many wrong passwords", "password-throttled")
    window.run("document.querySelector('[name=_xsrf]').value = 'outdated'")
    submit()
    assert [shows(window, text) for text in ("form had expired", "Current password")] == [True] * 2
    course.read_login("alan", "reset-password")


def test_lock_revokes_tokens_for_good_and_stops_the_server(course):
    student = start_on_frontend(course, "alan")
    token = create_token(student)
    assert is_valid(course, student.url, token)
    with expect_closed_sockets(student, 30):
        course.ssh("sudo usermod --expiredate 1 alan")
    course.ssh("sudo usermod --expiredate -1 alan")
    assert not is_valid(course, student.url, token)
    assert student.request("GET", "/hub/home", allow_redirects=False).status_code == 302
    student, _ = connect(course, "alan")
    wait_for(lambda: 'id="stop"' not in student.request("GET", "/hub/home").text, 60)


def test_user_cannot_reconfigure_their_servers_pages_but_keeps_their_kernels_and_settings(course):
    student = start_on_frontend(course, "alan")
    assert student.run(RECONFIGURE) == ""
    stop_server(student, "alan")
    student = start_on_frontend(course, "alan")
    page = student.request("GET", "/user/alan/lab")
    assert ("X-Own" in page.headers, "ownSetting" in page.text, "own.js" in page.text) == (False,) * 3
    assert student.request("GET", "/user/alan/lab/extensions/own/package.json").status_code == 404
    assert "own" in student.request("GET", "/user/alan/api/kernelspecs").json()["kernelspecs"]
    path, theme = "lab/api/settings/@jupyterlab/apputils-extension:themes", {"theme": "JupyterLab Dark"}
    student.request("PUT", f"/user/alan/{path}", json={"raw": json.dumps(theme)}).raise_for_status()
    assert "Dark" in student.run(
        "!cat ~/.jupyter/lab/user-settings/*/*/themes*; rm -r ~/.jupyter /tmp/linked"
    )


def test_student_at_another_users_address_or_the_admin_page_is_led_to_their_own_server(course, window):
    start_on_frontend(course, "alan")
    window.log_in("ada", "user/alan/lab")
    window.check_page("belongs to another user", "other-user")
    window.visit("user/grace/lab")  # her server is not running
    window.wait_for_text("belongs to another user", 15)
    window.visit("hub/admin")
    window.check_page("only for teachers", "not-a-teacher")
    window.click("//a[text()='Go to my server']")
    window.wait_for_text("Where do you want to run", 15)


def test_sudo_granted_since_the_last_setup_is_refused_too(course):
    course.ssh("echo 'grace ALL=(ALL) ALL' | sudo tee /etc/sudoers.d/grace")
    try:
        assert connect(course, "grace")[1] == 403
    finally:
        course.ssh("sudo rm /etc/sudoers.d/grace")
    assert connect(course, "grace")[1] == 302


def test_account_with_sudo_is_refused_and_the_advice_gives_a_teachers_account(course, window):
    teacher = connect(course, "grace")[0]
    teacher.user, teacher.kernel = "alan", start_on_frontend(course, "alan").kernel
    consent = teacher.request("GET", "/user/alan/lab")
    form = {"scopes": re.findall(r'name="scopes"[^>]*value="([^"]*)"', consent.text)}
    teacher.request("POST", consent.url.removeprefix(teacher.url), data=form).raise_for_status()
    course.run("config", "unset", course.name, f"{HUB}_teacher_visits")

    window.log_in("debian")
    window.check_page("may use sudo", "sudo")
    commands = re.findall("(?m)elasticluster (.*?)(?: &&|$)", window.run("return document.body.innerText"))
    with expect_closed_sockets(teacher, 45):  # the setup also ends her visit
        outputs = [course.run(*shlex.split(command)) for command in commands]
    password = read_password(course, "teacher")
    assert password in outputs[-1]
    assert connect(course, "teacher", password)[0].request("GET", "/hub/admin").ok
    assert teacher.request("GET", "/user/alan/lab").status_code == 403


def test_student_learns_why_they_wait_and_why_their_start_failed_and_can_use_the_frontend(course, window):
    course.ssh("sbatch --job-name=blocker --exclusive --wrap 'sleep 3600'")
    wait_for(lambda: course.ssh("squeue --noheader --states=RUNNING --name=blocker"), 600)
    window.log_in_at_home("ada")
    window.start_server("whole")
    window.check_page("compute.nodes_max=1", "waiting", 180)
    course.ssh("sudo scancel --user=ada")
    window.check_page("was cancelled", "cancelled")
    assert not shows(window, "starting up")

    window.start_server("whole")
    window.wait_for_text("Job ")
    window.click("//*[@id='use-frontend']")
    window.wait_for_text("Launcher")
    assert not course.ssh("squeue --noheader --user=ada")
    window.visit("hub/home")
    stop_server(connect(course, "ada")[0], "ada")


def test_admin_page_offers_only_controls_that_work_and_stops_a_waiting_student(course, window):
    student, _ = connect(course, "ada")
    student.request("GET", "/hub/spawn")
    student.request("POST", "/hub/spawn", data={"profile": "whole"})
    wait_for(lambda: course.ssh("squeue --noheader --user=ada"))
    window.log_in("grace", "hub/admin")
    window.check_page("Server is pending", "admin")
    useless = ("Shutdown Hub", "Manage Groups", "Add Users", "Edit User", "Access Server")
    assert [text for text in useless if shows(window, text)] == []
    window.click("//tr[.//span[text()='ada']]//button[text()='Stop Server']")
    wait_for(lambda: not (course.ssh("squeue --noheader --user=ada") or shows(window, "pending")), 60)


def test_student_is_warned_before_the_time_limit_and_told_the_reason_afterward(course, window):
    course.ssh("scancel --name=blocker")
    window.log_in_at_home("ada")
    window.start_server("whole")
    window.wait_for_text("Launcher", 300)
    assert not shows(window, "time limit")
    window.visit("hub/home")
    window.click("//*[@id='stop']")
    window.wait_for_text("Start My Server")

    window.start_server("short")
    window.check_page("reaches its time limit in about", "time-limit", 300)
    wait_for(lambda: shows(window, "has reached its time limit"), 240)  # a reload would leave JupyterLab
    window.read_errors()  # or they would cause one
    window.check_page("has reached its time limit", "time-limit-reached")
    wait_for(lambda: window.visit("hub/home") or shows(window, "time limit"), 60)  # the hub has to ask Slurm
    for path in ("user/ada/lab", "hub/home", "hub/spawn"):
        window.visit(path)
        window.check_page("reached its time limit", f"after-{path.rpartition('/')[2]}")
