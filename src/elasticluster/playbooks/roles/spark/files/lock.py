# ruff: noqa: INP001 - runs on nodes
"""Kill the drivers that locked users have submitted in cluster mode, because these run as ``spark``.

Any other driver is one of the user's own processes, and its application ends with it. Spark cannot hold a
driver, so this includes those that are waiting. Only a log of the owner's shows whose a driver is, so the
drivers that are in nobody's log are reported.

usage: lock.py USER...
"""

from __future__ import annotations

import functools
import os
import pwd
import sys
from collections.abc import Iterator

from elasticluster.playbooks.nodelib import Result, map_parallel, run
from elasticluster.playbooks.roles.common.files.locked_jobs import Job, Scheduler, stop_jobs
from elasticluster.playbooks.roles.common.files.owners import is_regular
from elasticluster.playbooks.roles.spark.files.status import query_master

LOG = ".spark-drivers.log"  # in each home directory; see log4j2.properties
SUBMISSION_RE = r"successfully (submitted|created) as \K\S+\w"
CLIENT = ("env", "SPARK_CONF_DIR=/etc/spark", "/opt/spark/bin/spark-class", "org.apache.spark.deploy.Client")
PARALLEL_CLIENTS = 4


@functools.lru_cache(maxsize=None)  # noqa: UP033 - Python 3.8
def list_submissions(name: str) -> set[str]:
    """Return the IDs of a user's drivers. The user reads the file, because NFS may deny it to root."""
    user = pwd.getpwnam(name)
    as_user = ("setpriv", f"--reuid={user.pw_uid}", f"--regid={user.pw_gid}", "--clear-groups")
    search = ("grep", "--devices=skip", "-aoP", SUBMISSION_RE, f"{user.pw_dir}/{LOG}")
    return {*run(*as_user, *search, timeout=30).stdout.split()}


def list_jobs(users: list[str]) -> list[Job]:
    """List the waiting drivers first, so that none starts in the place of one that is killed."""
    drivers = sorted(query_master()["activedrivers"], key=lambda driver: driver["state"] != "SUBMITTED")
    return [
        Job(driver["id"], user, is_running=True)
        for driver in drivers
        for user in users
        if driver["id"] in list_submissions(user)
    ]


def kill(ids: list[str]) -> Result:
    client = functools.partial(run, *CLIENT, "kill", query_master()["url"], timeout=120)
    return max(map_parallel(client, ids, PARALLEL_CLIENTS).values(), key=lambda result: result.returncode)


def list_warnings() -> Iterator[str]:
    """Yield a warning if a driver may be a locked user's, because its owner is unknown."""
    status = query_master()
    unknown = {driver["id"]: driver for driver in status["activedrivers"]}
    for user in pwd.getpwall():
        if unknown and (user.pw_uid == 0 or is_regular(user.pw_uid)):
            unknown = {key: unknown[key] for key in unknown.keys() - list_submissions(user.pw_name)}
    if unknown:
        yield (
            f"These Spark drivers may belong to a locked user, but were not cancelled, because they are in "
            f"nobody's ~/{LOG}: {', '.join(sorted(unknown))}. To cancel one, run on {{nodes}}: "
            f"{' '.join(CLIENT)} kill {status['url']} DRIVER"
        )


def main(locked: list[str]) -> None:
    scheduler = Scheduler(functools.partial(list_jobs, locked), hold=kill, cancel=kill, release="")
    stop_jobs(locked, scheduler, warnings=list_warnings())


if __name__ == "__main__":
    os.environ["no_proxy"] = "*"  # /etc/environment may set a proxy, which cannot reach the daemons
    main(sys.argv[1:])
