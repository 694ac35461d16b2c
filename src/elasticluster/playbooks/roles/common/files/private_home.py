# ruff: noqa: INP001 - runs on nodes
"""Hide the login user's home directory from other users, as Debian 12 does not.

This is done once on each node, so that the owner can share the directory afterward.

usage: private_home.py LOGIN_USER enter|none

With ``enter``, other users keep their permission to enter the directory, but can no longer list it.
"""

from __future__ import annotations

import pwd
import stat
import sys
from pathlib import Path

from elasticluster.playbooks.nodelib import report

MARKER = Path("/var/lib/elasticluster-private-home")
WITHDRAWN = {"enter": stat.S_IROTH | stat.S_IWOTH, "none": stat.S_IRWXO}


def main(login: str, access: str) -> None:
    user = pwd.getpwnam(login)
    home, notices = Path(user.pw_dir), []
    if not MARKER.exists() and home.is_dir() and home.stat().st_uid == user.pw_uid:
        mode = stat.S_IMODE(home.stat().st_mode)
        if (private := mode & ~WITHDRAWN[access]) != mode:
            home.chmod(private)
            notices.append(
                f"Hid {home} from other users on {{nodes}}: its mode was {mode:o}, and is {private:o}."
            )
    MARKER.touch()
    report(changed=bool(notices), elasticluster_summary={"notices": notices})


if __name__ == "__main__":
    main(*sys.argv[1:])
