"""A queue for one array job, which stays queued until its state has been queried."""

import json
import os
import re
import sys
from pathlib import Path

from elasticluster.playbooks.nodelib import report, run

QUEUE = Path("/var/spool/toy/job.json")


def describe():
    report(directives=["#TOY"], prologue="export ELASTICLUSTER_TASK=$TOY_TASK ELASTICLUSTER_TASKS=$TOY_TASKS")


def submit(script):
    QUEUE.parent.mkdir(parents=True, exist_ok=True)
    with QUEUE.open("x") as file:
        json.dump({"script": script, "directory": str(Path.cwd()), "queried": False}, file)
    report(id=41)


def state(job_id):
    if job_id != "41" or not QUEUE.exists():
        report(state="finished")
        return
    job = json.loads(QUEUE.read_text())
    if not job["queried"]:
        QUEUE.write_text(json.dumps({**job, "queried": True}))
        report(state="queued", reason="the toy is busy", nodes_down=False, jobs=1)
        return
    os.chdir(job["directory"])
    count = int(re.search(r"(?m)^#TOY --tasks (\d+)", Path(job["script"]).read_text())[1])
    for task in range(1, count + 1):
        run("env", f"TOY_TASK={task}", f"TOY_TASKS={count}", job["script"], timeout=120)
    QUEUE.unlink()
    report(state="running")


def cancel(_job_id):
    QUEUE.unlink()
    report()


def list_jobs():
    report(directories=[json.loads(QUEUE.read_text())["directory"]] if QUEUE.exists() else [])


VERBS = {"describe": describe, "submit": submit, "state": state, "cancel": cancel, "list": list_jobs}
VERBS[sys.argv[1]](*sys.argv[2:])
