#!/usr/bin/python3
"""Fake MATLAB Parallel Server commands, selected by program name. State lives in the shared /home.

Rejects usage that MathWorks does not document: unknown options, steps out of order, unresolvable hosts
and duplicate worker names on a host. Nodes listed in the `busy` directory are running a task.
"""

import json
import os
import pwd
import shutil
import socket
import subprocess
import sys
from pathlib import Path

STATE = Path("/home/.matlab")
SERVICES, MANAGERS, WORKERS = (STATE / name for name in ("services", "managers", "workers"))
BUSY, STOPPING = (STATE / name for name in ("busy", "stopping"))
OPTIONS = {  # name -> whether a value follows
    "startjobmanager": {"-name": True},
    "startworker": {
        "-jobmanagerhost": True,
        "-jobmanager": True,
        "-remotehost": True,
        "-name": True,
        "-num": True,
    },
    "stopworker": {"-all": False, "-remotehost": True, "-onidle": False},
    "mjs": {"-mjsdef": True},
}
HERE = socket.gethostname()


def options(command, words):
    """Parse options into a dict; exit on an unknown option."""
    found, words = {}, [*words]
    while words:
        name = words.pop(0)
        if name not in OPTIONS[command]:
            sys.exit(f"unknown option {name}")
        found[name] = words.pop(0) if OPTIONS[command][name] else "yes"
    return found


def definition(path):
    """Source the definition file in a shell and return its settings."""
    script = '. "$0"; for name in HOSTNAME MJSUSER CHECKPOINTBASE LOGBASE; do eval "echo \\$$name"; done'
    done = subprocess.run(["sh", "-c", script, path], capture_output=True, text=True, check=True)
    return done.stdout.splitlines()


def need(condition, why):
    if not condition:
        sys.exit(why)


def mjs(verb, *words):
    host, user, checkpoints, logs = definition(options("mjs", words)["-mjsdef"])
    need(host == HERE and socket.gethostbyname(host), f"{host} has no address")
    owner = pwd.getpwnam(user).pw_uid
    need(Path(checkpoints).stat().st_uid == Path(logs).stat().st_uid == owner, f"{user} cannot write")
    for folder in (SERVICES, MANAGERS, WORKERS, BUSY, STOPPING):
        folder.mkdir(parents=True, exist_ok=True)
    BUSY.chmod(0o777)
    kept = Path(checkpoints, "workers")
    if verb == "start":
        need(not (SERVICES / host).exists(), "mjs is running")
        (SERVICES / host).write_text(os.environ.get("MLM_LICENSE_FILE", ""))
        if kept.exists():
            shutil.copytree(kept, WORKERS / host)
    else:
        (SERVICES / host).unlink()
        shutil.rmtree(kept, ignore_errors=True)
        if (WORKERS / host).exists():
            shutil.move(WORKERS / host, kept)


def startjobmanager(*words):
    need((SERVICES / HERE).exists(), "mjs is not running")
    (MANAGERS / HERE).touch(exist_ok=False)
    (MANAGERS / HERE).write_text(options("startjobmanager", words)["-name"])


def startworker(*words):
    given = options("startworker", words)
    host = given["-remotehost"]
    need((SERVICES / host).exists(), f"mjs is not running on {host}")
    manager = MANAGERS / given["-jobmanagerhost"]
    need(manager.exists() and manager.read_text() == given["-jobmanager"], "there is no such job manager")
    need(
        (SERVICES / host).read_text() == "27000@license.example.org:/opt/100% mine/a.lic",
        "License checkout failed",
    )
    for number in range(int(given["-num"])):
        (WORKERS / host).mkdir(exist_ok=True)
        (WORKERS / host / f"{given['-name']}_{number + 1}").touch(exist_ok=False)


def stopworker(*words):
    given = options("stopworker", words)
    host = given["-remotehost"]
    need("-all" in given and (WORKERS / host).exists(), f"no worker on {host}")
    if "-onidle" in given and (BUSY / host).exists():
        (STOPPING / host).touch()  # once its task has ended
    else:
        shutil.rmtree(WORKERS / host)


def resize(verb):
    need(verb == "status" and (SERVICES / HERE).exists(), "mjs is not running")
    workers = []
    for host in sorted(WORKERS.iterdir()):
        is_busy = (BUSY / host.name).exists()
        if is_busy or not (STOPPING / host.name).exists():
            workers += [{"host": host.name, "secondsIdle": 0 if is_busy else 9} for _ in host.iterdir()]
    managers = [{"name": manager.read_text(), "workers": workers} for manager in MANAGERS.iterdir()]
    sys.stdout.write(json.dumps({"jobManagers": managers}))


if __name__ == "__main__":
    commands = (mjs, startjobmanager, startworker, stopworker, resize)
    {command.__name__: command for command in commands}[Path(sys.argv[0]).name](*sys.argv[1:])
