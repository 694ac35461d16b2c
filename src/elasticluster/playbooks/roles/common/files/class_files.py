# ruff: noqa: INP001 - runs on nodes
"""Create a directory that the login user writes and everyone reads, and link it into the guests' homes.

JupyterLab shows only what is in a home, hence the links.

usage: class_files.py LOGIN_USER GUEST...
"""

from __future__ import annotations

import os
import pwd
import sys
from pathlib import Path

from elasticluster.playbooks.nodelib import report

DIRECTORY = Path("/home/class-files")  # also in _node/files/copier.py


def main(login: str, *guests: str) -> None:
    owner, changed, warnings = pwd.getpwnam(login), False, []
    if not os.path.lexists(DIRECTORY):
        DIRECTORY.mkdir()
        DIRECTORY.chmod(0o755)
        os.chown(DIRECTORY, owner.pw_uid, owner.pw_gid)
        changed = True
    if not (DIRECTORY.is_dir() and DIRECTORY.stat().st_uid == owner.pw_uid):
        warnings.append(
            f"The guests get no link to {DIRECTORY}, because it is not a directory that belongs to {login}. "
            "To use it for the class, rename it or change its owner, and run `setup`."
        )
        guests = ()
    for link in (Path(pwd.getpwnam(guest).pw_dir, DIRECTORY.name) for guest in guests):
        try:
            link.symlink_to(DIRECTORY)
            changed = True
        except FileExistsError:
            pass
        except OSError as error:
            warnings.append(f"Cannot create the link {link}: {error.strerror}.")
    report(changed=changed, elasticluster_summary={"warnings": warnings})


if __name__ == "__main__":
    main(*sys.argv[1:])
