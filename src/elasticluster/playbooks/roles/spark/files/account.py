# ruff: noqa: INP001 - runs on nodes
"""Choose the account of Spark's daemons, which is also that of all executors.

All nodes must change it together, because authentication changes with it. A running master therefore keeps
its account while it has work, and while only some nodes are set up.

usage: account.py WANTED_ACCOUNT all|some
"""

from __future__ import annotations

import os
import socket
import sys
import urllib.error

from elasticluster.playbooks.nodelib import output, report
from elasticluster.playbooks.roles.spark.files.members import fetch_json


def is_busy() -> bool:
    """Return whether the master may have work. One that is down has none, but a slow one may."""
    try:
        status = fetch_json("http://localhost:8080")
    except OSError as error:
        cause = error.reason if isinstance(error, urllib.error.URLError) else error
        return isinstance(cause, socket.timeout)
    return bool(status["activeapps"] or status["activedrivers"])


def main(wanted: str, nodes: str) -> None:
    current = output("systemctl", "show", "--value", "--property=User", "spark-master").strip() or wanted
    account, reasons = wanted, {}
    if current != wanted and nodes == "some":
        account = current
    elif current != wanted and is_busy():
        account = current
        reasons["account of Spark"] = (
            f"Spark keeps running as {current} instead of {wanted}, because jobs are running. "
            "Rerun `setup` afterwards."
        )
    report(changed=False, account=account, elasticluster_summary={"not_applied": reasons})


if __name__ == "__main__":
    os.environ["no_proxy"] = "*"  # /etc/environment may set a proxy, which cannot reach the daemons
    main(*sys.argv[1:])
