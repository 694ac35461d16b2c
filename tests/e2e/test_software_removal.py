"""A student who has every kind of access drops the course."""

import csv
import json
import shlex
import time

import pytest
from tests.support.e2e import slurm_template
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.hub_image import hub_image

pytestmark = [pytest.mark.e2e, pytest.mark.full]

GROUPS = "frontend_groups=slurm_master,jupyterhub\ncompute_groups=slurm_worker"
SETUP = """
global_var_slurm_accounting=no
global_var_slurm_mpi=no
global_var_common_login_tools=no
global_var_common_guests={roster}
global_var_common_users={{grace: 2001, boss: 2002}}
global_var_common_admins=boss
frontend_var_common_packages=cron,at
frontend_var_jupyterhub_teachers=grace
"""
ROSTER = "Name,Email,Status\nAda King,ada@example.org,Enrolled\nAlan Kay,alan@example.org,{status}\n"
# Each kind of access appends its name to a file, so that the file shows whether any still works.
ACCESS = r"""
cd; export XDG_RUNTIME_DIR=/run/user/$(id -u)
echo essay >essay.txt
printf '#!/bin/sh\ntrap "" TERM HUP\nwhile echo $1 >>~/alive; do sleep 1; done\n' >loop; chmod +x loop
echo '* * * * * echo cron >>alive' | crontab -
echo '* * * * * echo scrontab >>alive' | scrontab -
for minutes in $(seq 0 30); do echo 'echo at >>alive' | at now + $minutes minutes; done
mkdir -p .config/systemd/user .ssh
printf '[Service]\nExecStart=%%h/loop service\nRestart=always\n[Install]\nWantedBy=default.target\n' \
  >.config/systemd/user/loop.service
systemctl --user enable --now loop
setsid ./loop detached >/dev/null 2>&1 </dev/null &
ssh-keygen -qt ed25519 -N '' -f .ssh/id_ed25519; cp .ssh/id_ed25519.pub .ssh/authorized_keys
ssh -fn compute001 ./loop ssh >/dev/null 2>&1
until grep -qs scrontab alive; do sleep 1; done
sbatch --job-name=array --array=1-3 --exclusive --wrap 'exec ./loop job'
sbatch --job-name=queued --exclusive --wrap 'exec ./loop queued'
"""
KINDS = {"cron", "scrontab", "at", "service", "detached", "ssh", "job"}
# Logs in with the password on standard input, starts the server, and prints the credentials as headers.
HUB_LOGIN = """
import json, sys, requests
session, hub = requests.Session(), "http://127.0.0.1:8000/hub"
session.trust_env = False
session.get(f"{hub}/login")
xsrf = lambda: {"_xsrf": session.cookies.get("_xsrf", path="/hub/")}
form = {"username": "alan", "password": input(), **xsrf()}
if session.post(f"{hub}/login", data=form, allow_redirects=False).status_code != 302:
    sys.exit("refused")
session.get(f"{hub}/home")
token = session.post(f"{hub}/api/users/alan/tokens", params=xsrf()).json()["token"]
session.post(f"{hub}/api/users/alan/server", params=xsrf()).raise_for_status()
cookies = "; ".join(map("=".join, session.cookies.items()))
print(json.dumps([{"Authorization": f"token {token}"}, {"Cookie": cookies}]))
"""
GET_STATUS = """
import json, sys, requests
url, headers = "http://127.0.0.1:8000" + sys.argv[1], json.load(sys.stdin)
print(requests.get(url, headers=headers, allow_redirects=False, proxies={"http": ""}).status_code)
"""
PYTHON = "/opt/jupyterhub/bin/python"


@pytest.fixture
def teacher(new_user, engine):
    user = new_user("removal")
    (user.home / "roster.csv").write_text(ROSTER.format(status="Enrolled"))
    setup = SETUP.format(roster=user.home / "roster.csv")
    cluster = "compute_nodes=1\n[cluster/slurm/frontend]\nflavor=1cpu-2ram"
    slurm_template.configure(user, hub_image(engine.api), setup=setup, cluster=cluster, groups=GROUPS)
    try:
        user.ok("start", "slurm", timeout=1200)
        yield user
    finally:
        user.run("stop", "--yes", "--force", "slurm")


def run_python(teacher, script, stdin, *args):
    return teacher.run("ssh", "slurm", "--", shlex.join([PYTHON, "-c", script, *args]), stdin=stdin)


def get_status(teacher, headers, path):
    return run_python(teacher, GET_STATUS, json.dumps(headers), path).stdout.strip()


def read_passwords(teacher, *users):
    rows = csv.DictReader(teacher.ok("handout", "slurm", *users, "--csv").splitlines())
    return {row["user"]: row["password"] for row in rows}


def read_signs_of_life(teacher):
    return teacher.ssh("sudo cat ~alan/alive").split()


def give_access(teacher):
    """Return Alan's password, and the headers with his token and his session."""
    teacher.ssh("sudo loginctl enable-linger alan; sudo systemctl start cron atd user@$(id -u alan)")
    teacher.ok("ssh", "slurm", "--", "sudo -u alan timeout 300 sh -e", stdin=ACCESS)
    wait_for(lambda: {*read_signs_of_life(teacher)} == KINDS, 180)
    password = read_passwords(teacher)["alan"]
    token, session = json.loads(run_python(teacher, HUB_LOGIN, password).stdout)
    wait_for(lambda: get_status(teacher, token, "/user/alan/api/contents") == "200", 300)
    assert get_status(teacher, session, "/hub/home") == "200"
    teacher.ssh("sudo -iu ada sbatch --wrap 'echo finished >result.txt'")
    return password, token, session


def drop_student(teacher):
    (teacher.home / "roster.csv").write_text(ROSTER.format(status="Dropped"))
    result = teacher.run("setup", "slurm", timeout=1200)
    output = " ".join((result.stdout + result.stderr).split())
    assert result.returncode == 0, output
    for text in ("Locked user", "scrontab of", "queued jobs of", "running jobs of", "processes of"):
        assert f"{text} alan" in output


def check_access_has_ended(teacher, password, token, session):
    signs = read_signs_of_life(teacher)
    time.sleep(120)  # cron, at and scrontab would each have started twice
    assert "refused" in run_python(teacher, HUB_LOGIN, password).stderr
    assert get_status(teacher, token, "/hub/api/user") == "403"
    assert get_status(teacher, session, "/hub/home") == "302"
    assert teacher.ssh("sudo ssh -i ~alan/.ssh/id_ed25519 alan@compute001 echo in || :") == ""
    for node in ("frontend001", "compute001"):
        assert teacher.ok("ssh", "slurm", "-n", node, "--", "pgrep -au alan || :") == ""
    jobs = teacher.ssh("squeue -h -u alan -o '%j %T %r'").splitlines()
    assert sorted(jobs) == ["array PENDING JobHeldUser", "queued PENDING JobHeldUser"]
    assert read_signs_of_life(teacher) == signs
    assert "queued" not in signs
    assert teacher.ssh("sudo cat ~alan/essay.txt ~ada/result.txt") == "essay\nfinished\n"
    assert "echo scrontab" in teacher.ssh("sudo scrontab -u alan -l")


def test_nothing_of_a_student_who_has_dropped_the_course_runs_or_can_start(teacher):
    assert [*read_passwords(teacher)] == ["ada", "alan"]
    assert [*read_passwords(teacher, "grace", "boss")] == ["grace", "boss"]
    credentials = give_access(teacher)
    drop_student(teacher)
    check_access_has_ended(teacher, *credentials)
