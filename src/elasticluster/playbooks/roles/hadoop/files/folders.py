# ruff: noqa: INP001, T201 - a program of its own
"""Make the folders in HDFS that users and services expect; prints those that it has made.

Runs on the node of the NameNode. The argument is the user who logs in. It asks the NameNode's web service, as
each command of Hadoop takes seconds to start.
"""

from __future__ import annotations

import json
import sys
import urllib.error
import urllib.parse
import urllib.request
from typing import Any

WEB = "http://localhost:9870/webhdfs/v1"
NOT_FOUND = 404


def ask(method: str, path: str, **options: str) -> Any:
    """Ask for an operation; return what is said, or nothing where the path is not there."""
    query = urllib.parse.urlencode({"user.name": "hdfs", **options})
    request = urllib.request.Request(f"{WEB}{path}?{query}", method=method)  # noqa: S310 - our own daemon's
    try:
        with urllib.request.urlopen(request, timeout=60) as answer:  # noqa: S310
            return json.loads(answer.read() or "{}")
    except urllib.error.HTTPError as error:
        if error.code == NOT_FOUND:
            return None
        sys.exit(f"{method} {path}: {error.read().decode()}")


def main(user: str) -> None:
    """Make what is missing, or has another owner or mode."""
    wanted = {"/tmp": ("hdfs", "1777"), "/user": ("hdfs", "1777"), f"/user/{user}": (user, "755")}  # noqa: S108
    for path, (owner, mode) in wanted.items():
        said = ask("GET", path, op="GETFILESTATUS")
        there = said["FileStatus"] if said else {}
        # The mode of the user's own directory is the user's choice.
        if there.get("owner") != owner or (owner != user and there.get("permission") != mode):
            ask("PUT", path, op="MKDIRS")
            ask("PUT", path, op="SETPERMISSION", permission=mode)
            ask("PUT", path, op="SETOWNER", owner=owner)
            print(path)


if __name__ == "__main__":
    main(*sys.argv[1:])
