"""A week of teaching with the classroom template, in a real browser and with packages from PyPI."""

import json
import time

import pytest
from tests.support.e2e.course import ROSTER, Course, fill, shows, stop_server
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.hub_image import hub_image
from tests.support.e2e.student import Student

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered]

OWN_PASSWORD = "difference engine"  # noqa: S105 - a student chooses it
SIMULATION = """\
import os, cowsay, tomli_w, toolz
print("simulated with toolz", toolz.__version__, "on", os.uname().nodename)
"""
CELLS = {  # each with its expected output
    "import toolz, tomli_w; print('the class has', toolz.__version__)": "the class has 0.12.1",
    "!pip install --quiet cowsay toolz==1.0.0\nimport cowsay; print('got', cowsay.__name__)": "got cowsay",
    "!sbatch --wait --output=job.out --wrap 'python simulate.py' && cat job.out": "toolz 1.0.0 on compute001",
}
# When a container starts, Chromium aborts its requests, and JupyterLab covers the page with a dialog.
DISMISS_DIALOGS = "setInterval(() => document.querySelector('.jp-Dialog .jp-mod-reject')?.click(), 500)"


@pytest.fixture(scope="module")
def course(new_user, engine):
    course = Course(new_user("week"))
    try:
        course.create(hub_image(engine.api))
        yield course
    finally:
        course.teacher.run("stop", "--yes", "--force", "physics")


def write_assignment(directory):
    cells = [
        {"cell_type": "code", "source": cell, "metadata": {}, "outputs": [], "execution_count": None}
        for cell in CELLS
    ]
    metadata = {"kernelspec": {"name": "python3", "display_name": "Python 3"}}
    notebook = {"cells": cells, "metadata": metadata, "nbformat": 4, "nbformat_minor": 4}
    directory.mkdir(exist_ok=True)
    (directory / "task.ipynb").write_text(json.dumps(notebook))
    (directory / "simulate.py").write_text(SIMULATION)
    (directory / "data.csv").write_text("g,9.18\n")


def solve_assignment(course):
    with course.open_lab("Ada@example.org") as (window, url):
        window.go(f"{url}user/ada/lab/tree/week1/task.ipynb")
        window.wait_for_kernel()
        window.run(DISMISS_DIALOGS)
        for text in CELLS.values():
            window.click("//*[@data-command='notebook:run-cell-and-select-next']")
            wait_for(lambda: shows(window, text), 900)  # noqa: B023 - used at once
        window.click("//*[@data-jp-item-name='save']")
        wait_for(lambda: "on compute001" in course.ssh("sudo cat ~ada/week1/task.ipynb"))

        window.go(f"{url}hub/home")
        window.click("//a[text()='Change password']")
        window.wait_for_text("Current password")
        fill(window, current=course.read_login("ada")["password"], new=OWN_PASSWORD, repeated=OWN_PASSWORD)
        window.click("//*[@id='change']")
        wait_for(lambda: shows(window, "has been changed"))


def visit_as_assistant(course):
    with course.open_lab("grace") as (window, url):
        window.go(f"{url}hub/home")
        window.click("//a[text()='Admin']")
        window.wait_for_text("emmy")
        window.go(f"{url}user/ada/lab/tree/week1/task.ipynb")
        window.click("//button[text()='Authorize']")
        wait_for(lambda: shows(window, "toolz 1.0.0 on compute001"), 300)
        window.go(f"{url}hub/admin")
        window.click("//tr[.//span[text()='ada']]//button[contains(., 'Stop Server')]")
        wait_for(lambda: not course.ssh("pgrep -u ada python || :"))


@pytest.mark.requires("browser")
def test_week_of_teaching(course):
    # Without its version, toolz stays as it is on the frontend, and later workers must get the same.
    course.change(
        "global_var_jupyterhub_packages=toolz,tomli-w",
        "global_var_common_users={grace: 2001, linus: 2002}",
        "frontend_var_jupyterhub_teachers=grace,linus",
        "frontend_var_jupyterhub_teacher_visits=yes",
    )
    write_assignment(week := course.home / "week1")
    assert "Received files (2 of 2): ada, alan" in course.run("cp", "--each-guest", week, "physics:")
    solve_assignment(course)
    job = "srun python -c 'import toolz; print(toolz.__version__)'"
    assert course.ssh(job) == "0.12.1"

    (week / "data.csv").write_text("g,9.81\n")
    (course.home / "roster.csv").write_text(f"{ROSTER}Emmy Noether,emmy@example.org\n")
    course.run("setup", "physics")
    assert "Received files (3 of 3)" in course.run("cp", "--each-guest", week, "physics:")
    visit_as_assistant(course)

    course.run("pause", "--yes", "physics")
    course.run("resume", "physics")
    with course.open_lab("emmy") as (window, url):
        window.go(f"{url}user/emmy/lab/tree/week1/data.csv")
        window.wait_for_text("data.csv")
    course.log_in("ada", OWN_PASSWORD)

    course.ssh("sudo -iu alan mv week1 'Week 1'")
    work = course.home / "submissions"
    assert "nothing to collect (1 of 3): alan" in course.run("cp", "--each-guest", "physics:week1", work)
    assert sorted(path.name for path in work.glob("[!.]*")) == ["ada", "emmy"]
    assert "on compute001" in (work / "ada/week1/task.ipynb").read_text()
    assert {path.read_text() for path in work.glob("*/week1/data.csv")} == {"g,9.81\n"}


def test_cell_terminal_login_and_job_have_the_same_python_and_commands(course):
    student = course.log_in("alan")
    student.start_kernel()
    student.run("!pip install --quiet cowsay pygments==2.18.0")
    query = "python -c 'import sys; print(sys.executable)' && pygmentize -V && cowsay -t moo"
    course.ssh(f"cat >/tmp/query <<'END'\n{query}\nEND")
    student.run("!cp /tmp/query query")
    outputs = [
        student.run(f"!{query}"),
        terminal := student.type_in_terminal("sh query"),
        course.ssh("sudo -iu alan sh query"),
        student.run("!srun sh query"),
        student.run("!sbatch --wait --export=NONE --output=out --wrap 'sh query' && cat out"),
    ]
    python = student.run("import sys; print(sys.executable)")
    for output in outputs:
        assert [text in output for text in (python, "version 2.18.0", "| moo |")] == [True] * 3, output
    assert course.ssh("command -v python") == python
    assert course.ssh("sudo -i command -v python3") == "/usr/bin/python3"
    assert "pip install NAME" in terminal
    assert "sudo" not in terminal


def test_late_students_job_runs_within_the_templates_limits_and_a_larger_one_is_rejected(course):
    student = course.log_in("emmy")
    student.start_kernel()
    job = """!srun --quiet bash -c 'ulimit -Hu; squeue --noheader --jobs=$SLURM_JOB_ID --format="%u %l"'"""
    assert student.run(job).split() == ["1000", "emmy", "2:00:00"]
    for option, limit in (("--ntasks=3", "QOSMaxCpuPerUserLimit"), ("--time=121", "QOSMaxWallDuration")):
        reply = student.run(f"!sbatch {option} --wrap true")
        assert [text in reply for text in (limit, "user's size and/or time limits")] == [True] * 2, reply
    assert course.ssh("squeue --noheader --user=emmy --states=pending") == ""
    course.ssh("sbatch --test-only --time=121 --wrap true")  # the login user is exempt


def test_server_starts_although_its_user_has_broken_their_packages(course):
    student = course.log_in("alan")
    student.start_kernel()
    student.run("import site; open(site.getusersitepackages() + '/tornado.py', 'w').write('1 / 0')")
    stop_server(student, "alan")
    student.start_server()
    assert "ZeroDivisionError" in student.type_in_terminal("python -c 'import tornado'; rm -r .local/lib")


def test_only_teachers_open_servers_and_only_those_of_students(course):
    visitors = {name: course.log_in(name) for name in ("alan", "grace", "linus")}
    for visitor in visitors.values():
        visitor.start_server()

    def list_users(name):
        visitors[name].request("GET", "/hub/home")
        reply = visitors[name].request("GET", "/hub/api/users")
        return reply.ok and {user["name"] for user in reply.json()} - {name}

    def may_open(name, owner):
        return visitors[name].request("GET", f"/user/{owner}/lab").status_code != 403

    assert list_users("grace") == {"ada", "alan", "emmy"}
    assert not list_users("alan")
    pairs = [(name, owner) for name in visitors for owner in visitors if name != owner]
    assert [pair for pair in pairs if may_open(*pair)] == [("grace", "alan"), ("linus", "alan")]
    stop_server(visitors["grace"], "alan")

    hub = course.ssh("systemctl show --property=MainPID jupyterhub")
    course.change("frontend_var_jupyterhub_teachers=grace")
    assert not list_users("linus")
    assert course.ssh("systemctl show --property=MainPID jupyterhub") == hub


def test_chosen_password_is_never_shown_and_a_reset_replaces_it(course):
    generated = course.read_login("alan", "reset-password")["password"]
    student, other_browser = course.log_in("alan"), course.log_in("alan")

    def choose(current, new, repeated=OWN_PASSWORD):
        student.request("GET", "/hub/password")
        form = {"current": current, "new": new, "repeated": repeated}
        return student.request("POST", "/hub/password", data=form).status_code

    invalid = [("wrong", OWN_PASSWORD), (generated, "short", "short"), (generated, "another password")]
    assert [choose(*form) for form in invalid] == [400] * 3
    assert choose(generated, OWN_PASSWORD) == 200
    for session, status in ((student, 200), (other_browser, 302)):
        assert session.request("GET", "/hub/home", allow_redirects=False).status_code == status
    assert other_browser.log_in(generated) == 403
    assert other_browser.log_in(OWN_PASSWORD) == 302
    assert "Password: (chosen by the user)" in course.run("handout", "physics", "alan")
    assert "cannot be shown" in course.ssh("sudo -u alan jupyterhub-password 2>&1 || :")
    assert OWN_PASSWORD not in course.ssh(
        "sudo cat /etc/jupyterhub/passwords/alan; sudo journalctl -u 'jupyter*'"
    )

    assert course.read_login("alan@example.org", "reset-password")["user"] == "alan"
    assert Student(student.url, "alan", str(course.certificate)).log_in(OWN_PASSWORD) == 403
    course.log_in("alan")


def test_link_pulls_a_git_repository(course):
    course.ssh(
        "rm -rf /tmp/notes && git init -q /tmp/notes && cd /tmp/notes && echo hello >README && git add . && "
        "git -c user.name=Teacher -c user.email=teacher@example.org commit -qm Notes && sudo chown -R alan ."
    )
    student = course.log_in("alan")
    student.start_server()
    student.request("GET", "/user/alan/git-pull/api", params={"repo": "file:///tmp/notes"})
    assert student.request("GET", "/user/alan/api/contents/notes/README").json()["content"] == "hello\n"


def test_student_with_a_full_disk_logs_in_and_frees_space(course):
    course.read_login("alan", "reset-password")  # stops his server
    course.ssh("sudo mount -t tmpfs -o size=1M,nr_inodes=4,uid=$(id -u alan),mode=700 none ~alan")
    try:
        course.ssh("sudo -iu alan sh -c 'mkdir runs; touch runs/log; cat /dev/zero >runs/output; :'")
        student = course.log_in("alan")
        student.start_kernel()
        assert student.run("open('answer', 'w')") == "OSError"
        student.request("DELETE", "/user/alan/api/contents/runs").raise_for_status()
        assert student.run("print(open('answer', 'wb', 0).write(bytes(900_000)))") == "900000"
    finally:
        course.read_login("alan", "reset-password")
        course.ssh("sudo umount --lazy ~alan")


def test_idle_server_stops_despite_an_open_tab_and_a_computing_one_does_not(course):
    course.change("frontend_var_jupyterhub_idle_minutes=1")
    busy, idle = course.log_in("grace"), course.log_in("alan")
    busy.start_kernel()
    busy.run("import time; time.sleep(3600)", wait=False)
    idle.start_kernel()

    def has_stopped():
        for path in ("contents", "kernels", "sessions", "terminals"):
            idle.request("GET", f"/user/alan/api/{path}")
        time.sleep(5)
        return not idle.request("GET", "/hub/api/users/alan").json()["servers"]

    wait_for(has_stopped, 300)
    assert busy.request("GET", f"/user/grace/api/kernels/{busy.kernel}").json()["execution_state"] == "busy"
    assert "Kernel shutdown" not in course.ssh("sudo journalctl -u jupyter-$(id -u alan) -n 5")
    idle.start_kernel()
    assert idle.run("print(6 * 7)") == "42"
