"""A research group shares a Slurm cluster with JupyterHub, and its members come and go."""

import json
import ssl
import subprocess

import pytest
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.images import slurm_image

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered]

CONFIGURATION = """
[cloud/local]
provider=docker

[login/local]
image_user=debian

[setup/slurm]
frontend_groups=slurm_master,jupyterhub
compute_groups=slurm_worker
global_var_slurm_accounting=no
global_var_slurm_mpi=no
global_var_common_login_tools=no
frontend_var_common_ca_certificate={certificates}
global_var_common_users={users}
global_var_common_user_keys={keys}
global_var_common_groups={{lab: {{gid: 3000, members: [{members}]}}}}
global_var_common_admins={admins}

[cluster/slurm]
cloud=local
login=local
setup=slurm
image_id={image}
flavor=1cpu-2ram
frontend_nodes=1
compute_nodes=0
{limits}
"""
# Logs in with the password on standard input, starts the user's server, and prints the credentials.
HUB_LOGIN = """
import json, sys, requests
session, hub, password = requests.Session(), "http://127.0.0.1:8000/hub", input()
session.trust_env = False
session.get(f"{hub}/login")
xsrf = lambda: {"_xsrf": session.cookies.get("_xsrf", path="/hub/")}
form = {"username": "bob", "password": password, **xsrf()}
if session.post(f"{hub}/login", data=form, allow_redirects=False).status_code != 302:
    sys.exit("refused")
session.get(f"{hub}/home")
token = session.post(f"{hub}/api/users/bob/tokens", params=xsrf()).json()["token"]
session.post(f"{hub}/api/users/bob/server", params=xsrf()).raise_for_status()
cookies = "; ".join(map("=".join, session.cookies.items()))
print(json.dumps([f"Authorization: token {token}", f"Cookie: {cookies}"]))
"""
JOB_THAT_WAITS = "until [ -e /home/lab/go ]; do sleep 0.2; done; echo finished"


class Lab:
    """The cluster, as its owner and its users see it."""

    def __init__(self, owner, image):
        self.owner, self.image, self.home = owner, image, owner.home
        for name in ("alice", "laptop", "bob", "own"):
            subprocess.run(["ssh-keygen", "-qt", "ed25519", "-N", "", "-f", self.home / name], check=True)

    def read_key(self, name):
        return (self.home / f"{name}.pub").read_text().strip()

    def configure(self, users, keys, members="", admins="", limits=""):
        keys = {user: [*map(self.read_key, names)] for user, names in keys.items()}
        values = {"users": json.dumps(users), "keys": json.dumps(keys), "members": members, "admins": admins}
        certificates = ssl.get_default_verify_paths().cafile or ""  # the host may be behind a TLS proxy
        self.owner.configure(
            CONFIGURATION.format(image=self.image, certificates=certificates, limits=limits, **values)
        )

    def change(self, *command):
        """Run a command that changes the cluster, and return what it reported."""
        result = self.owner.run(*command, "slurm", timeout=2400)
        assert result.returncode == 0, result.stdout + result.stderr
        self.owner.ok("ssh-config", "slurm", "--output", str(self.home / "ssh.conf"))
        return result.stdout + result.stderr

    def build_ssh(self, user, key="", node="frontend001"):
        options = ["-F", self.home / "ssh.conf", "-oBatchMode=yes", "-i", self.home / (key or user)]
        return ["ssh", *options, "-l", user, f"slurm-{node}"]

    def run(self, user, command, stdin="", **login):
        argv = [*self.build_ssh(user, **login), command]
        return subprocess.run(argv, input=stdin, capture_output=True, text=True, timeout=300, check=False)

    def ok(self, user, command, **options):
        result = self.run(user, command, **options)
        assert result.returncode == 0, result.stdout + result.stderr
        return result.stdout.strip()

    def can_log_in(self, user, **login):
        return self.run(user, "true", **login).returncode == 0

    def read_banner(self):
        argv = [*self.build_ssh("alice"), "-tt"]
        return subprocess.run(argv, input="exit\n", capture_output=True, text=True, check=True).stdout

    def log_in_to_hub(self, password):
        self.ok("alice", "cat >login.py", stdin=HUB_LOGIN)
        return self.run("alice", "/opt/jupyterhub/bin/python login.py", stdin=password)

    def get_status(self, header, path):
        command = f"curl -s --noproxy '*' -H @- -o /dev/null -w '%{{http_code}}' http://127.0.0.1:8000{path}"
        return self.ok("alice", command, stdin=header)


@pytest.fixture
def lab(new_user, engine):
    owner = new_user("sharing")
    yield Lab(owner, slurm_image(engine.api))
    owner.run("stop", "--yes", "--force", "slurm")


def test_users_can_share_files_and_be_removed_and_added_again(lab):
    start_with_two_users(lab)
    share_files_on_a_new_worker(lab)
    remove_bob(lab)
    reject_reuse_of_his_uid(lab)
    add_bob_again(lab)


def start_with_two_users(lab):
    keys = {"alice": ["alice", "laptop"], "bob": ["bob"]}
    lab.configure({"alice": 2001, "bob": 2002}, keys, "alice, bob", "alice", limits="lifetime=5h")
    lab.change("start")
    assert lab.ok("alice", "sudo -n id -un", key="laptop") == "root"
    assert lab.run("bob", "sudo -n true").returncode == 1
    lab.ok("bob", "mkdir -p .ssh && cat >>.ssh/authorized_keys", stdin=lab.read_key("own"))

    banner = lab.read_banner()
    for text in ("Debian GNU/Linux comes with", "between nodes: /home.", "common_packages", "lifetime ends"):
        assert text in banner
    assert lab.ok("alice", "bash -lc 'echo only this'") == "only this"
    lab.owner.ok("extend", "slurm", "1h")
    before, after = (text.partition("powers off at ")[2][:16] for text in (banner, lab.read_banner()))
    assert before < after


def share_files_on_a_new_worker(lab):
    lab.change("resize", "--add", "1:compute")
    lab.ok("alice", "srun sh -c 'echo alice on $(hostname) >/home/lab/notes'")
    lab.ok("bob", "srun sh -c 'echo bob >>/home/lab/notes'")
    assert lab.ok("alice", "srun cat /home/lab/notes") == "alice on compute001\nbob"
    assert lab.owner.run("ssh", "slurm", "--", "cat /home/lab/notes").returncode == 1
    assert lab.can_log_in("bob", key="own", node="compute001")


def remove_bob(lab):
    password = lab.ok("bob", "jupyterhub-password")
    token, cookie = json.loads(lab.log_in_to_hub(password).stdout)
    wait_for(lambda: lab.get_status(token, "/user/bob/api/contents") == "200", 300)
    assert lab.get_status(cookie, "/hub/home") == "200"
    lab.ok("bob", f"sbatch -o running.out --wrap '{JOB_THAT_WAITS}'")
    wait_for(lambda: lab.ok("bob", "squeue -h -t running"))
    lab.ok("bob", "sbatch -o queued.out --export=NONE --wrap 'echo $(id -Gn) on $(hostname)'")

    with subprocess.Popen(
        [*lab.build_ssh("bob"), "-T"], stdin=subprocess.PIPE, stdout=subprocess.PIPE
    ) as shell:
        shell.stdin.write(b"echo open\n")
        shell.stdin.flush()
        assert b"open\n" in shell.stdout
        lab.configure({"alice": 2001}, {"alice": ["alice"]})
        assert "Locked user bob on compute001, frontend001." in lab.change("setup")
        assert shell.wait(60) == 255

    assert not lab.can_log_in("alice", key="laptop")
    assert lab.run("alice", "sudo -n true").returncode == 1
    assert lab.ok("alice", "id -Gn") == "alice"
    assert "No power-off is scheduled" in lab.read_banner()
    assert "refused" in lab.log_in_to_hub(password).stderr
    assert lab.get_status(token, "/hub/api/user") == "403"
    assert lab.get_status(cookie, "/hub/home") == "302"
    wait_for(lambda: lab.run("alice", "pgrep -u bob jupyterhub").returncode == 1)

    assert "Locked" not in lab.change("resize", "--add", "1:compute")
    for node in ("frontend001", "compute001", "compute002"):
        assert not lab.can_log_in("bob", key="own", node=node)
        assert lab.ok("alice", "id -u bob", node=node) == "2002"
    assert lab.ok("alice", "squeue -h -u bob -o %r") == "JobHeldUser"
    assert "CANCELLED" in lab.owner.ssh("sudo cat ~bob/running.out")
    assert lab.ok("alice", "srun id -Gn") == "alice"


def reject_reuse_of_his_uid(lab):
    lab.configure({"alice": 2001, "carol": 2002}, {"alice": ["alice"]})
    for command in (["setup"], ["resize", "--add", "1:compute"]):
        result = lab.owner.run(*command, "slurm")
        assert result.returncode
        assert "UID 2002 of 'carol' belongs to the removed user 'bob'" in " ".join(result.stderr.split())


def add_bob_again(lab):
    lab.configure({"alice": 2001, "bob": 2002}, {"alice": ["alice"]}, "bob")
    assert "Unlocked user bob on compute001, compute002, frontend001." in lab.change("setup")
    for node in ("frontend001", "compute001", "compute002"):
        assert lab.can_log_in("bob", key="own", node=node)
    assert not lab.can_log_in("bob", key="bob")
    lab.ok("bob", "scontrol release $(squeue -h -u bob -o %i)", key="own")
    wait_for(lambda: " on compute00" in lab.owner.ssh("sudo cat ~bob/queued.out || :"))
    assert lab.ok("bob", "srun tail -1 /home/lab/notes", key="own") == "bob"
    assert lab.log_in_to_hub(lab.ok("bob", "jupyterhub-password", key="own")).returncode == 0
