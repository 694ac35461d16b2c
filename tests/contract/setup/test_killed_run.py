"""What is left of Ansible after the command that runs it is killed."""

import os
import subprocess
import sys
from pathlib import Path

import pytest
from tests.support.e2e.custom_playbook import wait_for
from tests.support.setup.local_settings import own

from elasticluster.engine.events import ignore
from elasticluster.setup.runner import configure_nodes

pytestmark = pytest.mark.integration

# Like a worker of Ansible, it leaves the process group and creates its temporary directory when it needs it.
LATE_WORKER = """
import os, signal, sys, time
command = os.getppid()
if not os.fork():
    os.setsid()
    os.kill(command, signal.SIGKILL)
    time.sleep(1)
    os.makedirs(os.environ["ANSIBLE_LOCAL_TEMP"])
    with open(os.environ["REPORT"] + ".new", "w") as report:
        report.write(os.environ["ANSIBLE_LOCAL_TEMP"])
    os.rename(report.name, os.environ["REPORT"])
"""

ORPHANED_AT_FORK = """
import os, time

def wait_for_parent_to_exit(parent=os.getpid()):
    while os.getppid() == parent:
        time.sleep(0.01)

os.register_at_fork(after_in_child=wait_for_parent_to_exit)
import elasticluster.setup.callback.elasticluster_events
print("parent" if os.fork() else "worker")
"""


def test_temporary_directory_is_deleted_only_after_the_last_worker_has_exited(job, tmp_path):
    program, playbook, report = tmp_path / "ansible", tmp_path / "mine.yml", tmp_path / "report"
    program.write_text(f"#!{sys.executable}{LATE_WORKER}")
    program.chmod(0o700)
    playbook.write_text("[]")
    if not (command := os.fork()):
        try:
            os.environ["REPORT"] = str(report)
            configure_nodes(own(playbook, command=(str(program),)), job, ignore)
        finally:
            os._exit(1)
    os.waitpid(command, 0)
    wait_for(report.exists)
    wait_for(lambda: not Path(report.read_text()).parent.exists(), 30)


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux ends a process when its parent exits")
def test_worker_exits_if_ansible_ends_while_forking_it():
    assert subprocess.check_output([sys.executable, "-c", ORPHANED_AT_FORK], text=True) == "parent\n"
