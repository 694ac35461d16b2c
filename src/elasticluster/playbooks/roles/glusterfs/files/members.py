# ruff: noqa: INP001, T201 - a program of its own
"""Make the volume of GlusterFS, and let servers join and leave it. Runs on a server that knows the volume.

``join LAYOUT SERVER...``
    lets exactly these servers have the files; the first is this node. New ones get some of the files, those
    that were to leave stay if they are named, and are forgotten if not. LAYOUT is in the words of `gluster
    volume create`: "replica 3". Prints "changed" where it did something.
``identity SERVER``
    prints the file by which the others know a server again that was made anew; nothing if they never knew it.
``renew SERVER...``
    gives these servers, which were made anew, their files again.
``check SERVER...``
    prints as JSON what is wrong with each server, or nothing.
``refuse NODE...``
    prints "refused NODE WHY" where files would be lost; changes nothing.
``leave wait|end SECONDS NODE...``
    moves the files off these nodes. Prints "busy NODE moving-files" if that lasts longer than SECONDS, or
    refuses where nobody wants to wait.
"""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
import tempfile
import time
from contextlib import contextmanager
from pathlib import Path
from typing import Callable, Dict, Iterator, List, NamedTuple, Sequence  # noqa: UP035 - Python 3.8 is enough
from xml.etree import ElementTree as ET

VOLUME = "glusterfs"
FOLDER = "/srv/glusterfs"
INFO = Path("/var/lib/glusterd/glusterd.info")
BALANCE = "user.elasticluster-balance"  # option of the volume: whether files have to be divided anew
MOST_SECONDS = 240  # that files may take to be moved where nobody wants to wait for jobs
LOOK_EVERYWHERE = ("cluster.lookup-optimize", "off")
"""By default GlusterFS 11 does not find some files by their names after a server has left."""
IN_POOL = {"3"}  # state of servers that know each other
MOVING = "in progress"


class Volume(NamedTuple):
    """The volume. Its bricks are folders, ``SERVER:/PATH``; those with the same files are neighbours."""

    bricks: List[str]  # noqa: UP006
    owners: List[str]  # noqa: UP006 - identities of the servers, which may have several names
    layout: str
    started: bool
    options: Dict[str, str]  # noqa: UP006

    def on(self, servers: Sequence[str]) -> list[str]:
        """Return the bricks on some servers."""
        return [brick for brick in self.bricks if server_of(brick) in servers]


class Move(NamedTuple):
    """Files that are on their way, or were; they leave ``bricks``, or are divided anew if there are none."""

    bricks: List[str]  # noqa: UP006
    status: str


def gluster(*arguments: str) -> ET.Element:
    """Ask GlusterFS for something; end with its words where it refuses."""
    command = ["timeout", "120", "gluster", "--mode=script", "--xml", *arguments]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    try:
        said = ET.fromstring(done.stdout)  # noqa: S314 - our own daemon's
    except ET.ParseError:
        sys.exit((done.stderr or done.stdout).strip() or "glusterd does not answer")
    if said.findtext("opRet") != "0":
        why = said.findtext("opErrstr") or said.findtext("output")
        sys.exit(f"gluster {' '.join(arguments[:2])}: {why}")
    return said


def server_of(brick: str) -> str:
    """Return the name of the server that has a brick."""
    return brick.partition(":")[0]


def set_size(layout: str) -> int:
    """Return how many servers have the same files."""
    return int(layout.split()[1])


def find_volume() -> Volume | None:
    """Return the volume; None if there is none yet."""
    for one in gluster("volume", "info").iter("volume"):
        if one.findtext("name") == VOLUME:
            kind = "disperse" if one.findtext("disperseCount", "0") != "0" else "replica"
            counts = {name: one.findtext(f"{name}Count", "0") for name in (kind, "arbiter", "redundancy")}
            return Volume(
                bricks=[brick.findtext("name", "") for brick in one.iter("brick")],
                owners=[brick.findtext("hostUuid", "") for brick in one.iter("brick")],
                layout=" ".join(f"{name} {count}" for name, count in counts.items() if count != "0"),
                started=one.findtext("statusStr") == "Started",
                options={one.findtext("name", ""): one.findtext("value", "") for one in one.iter("option")},
            )
    return None


def find_move() -> Move | None:
    """Return which files were moved last; None if none."""
    for task in gluster("volume", "status", VOLUME, "tasks").iter("task"):
        return Move([brick.text or "" for brick in task.iter("brick")], task.findtext("statusStr", ""))
    return None


def is_moved(move: Move) -> bool:
    """Return whether all files have left the bricks that are to leave."""
    said = gluster("volume", "remove-brick", VOLUME, *move.bricks, "status")
    left = [said.findtext(f".//aggregate/{name}") for name in ("failures", "skipped")]
    return move.status == "completed" and left == ["0", "0"]


def new_bricks(servers: Sequence[str], layout: str) -> list[str]:
    """Return a brick on each of these servers, as far as they make whole sets.

    The folder is a new one each time: GlusterFS takes none that was part of a volume before.
    """
    whole = len(servers) - len(servers) % set_size(layout)
    return [f"{server}:{FOLDER}/{int(time.time())}" for server in servers[:whole]]


def join(layout: str, *servers: str) -> None:
    """Let exactly these servers have the files, as far as they make whole sets."""
    if len(servers) < set_size(layout) and not find_volume():
        # Before they know each other: a server that knows others already cannot be added to a new volume.
        sys.exit(
            f"each file is kept on {set_size(layout)} servers, and only {', '.join(servers)} can be reached"
        )
    peers = {name.text for name in gluster("pool", "list").iter("hostname")}
    changed = [gluster("peer", "probe", server) for server in servers[1:] if server not in peers]
    deadline = time.monotonic() + 60
    while changed and {state.text for state in gluster("pool", "list").iter("state")} != IN_POOL:
        if time.monotonic() > deadline:
            sys.exit("the servers do not agree on who is one of them: see `gluster pool list`")
        time.sleep(0.2)
    volume = find_volume() or create(layout, servers)
    if volume.layout != layout:
        sys.exit(f"the volume was made as '{volume.layout}' and cannot become '{layout}'")
    if not volume.started:
        gluster("volume", "set", VOLUME, *LOOK_EVERYWHERE)
        changed.append(gluster("volume", "start", VOLUME))
    changed += end_removal(servers) + grow(servers)
    if changed:
        print("changed")


def create(layout: str, servers: Sequence[str]) -> Volume:
    """Make the volume."""
    bricks = new_bricks(servers, layout)
    words = layout.split() if set_size(layout) > 1 else []  # it does not know `replica 1`
    gluster("volume", "create", VOLUME, *words, *bricks, "force")
    return Volume(bricks, [], layout, started=False, options={})


def end_removal(servers: Sequence[str]) -> list[ET.Element]:
    """Forget servers whose files were moved, and keep those that are named; return what was done."""
    done = []
    move = find_move()
    if move and move.bricks:
        staying = {server_of(brick) for brick in move.bricks} & {*servers}
        moved = not staying and is_moved(move)
        if not moved:
            gluster("volume", "set", VOLUME, BALANCE, "needed")
        how = "commit" if moved else "stop"
        with top_kept():
            done.append(gluster("volume", "remove-brick", VOLUME, *move.bricks, how))
    volume = find_volume()
    for peer in gluster("pool", "list").iter("peer"):
        named = {name.text for name in peer.iter("hostname")} & {"localhost", *servers}
        has_files = volume and peer.findtext("uuid") in volume.owners
        if not named and not has_files and peer.findtext("connected") == "1":
            done.append(gluster("peer", "detach", peer.findtext("hostname", "")))
    return done


def grow(servers: Sequence[str]) -> list[ET.Element]:
    """Add servers that have no files yet, and move some to them; return what was done."""
    volume = find_volume()
    if volume is None:
        return []
    done = []
    bricks = new_bricks([server for server in servers if not volume.on([server])], volume.layout)
    if bricks:
        gluster("volume", "set", VOLUME, BALANCE, "needed")
        with top_kept():
            gluster("volume", "add-brick", VOLUME, *bricks, "force")
    if bricks or volume.options.get(BALANCE) == "needed":  # the run before may have been interrupted
        done.append(gluster("volume", "rebalance", VOLUME, "start"))
        gluster("volume", "set", VOLUME, BALANCE, "done")
    return done


def identity(server: str) -> None:
    """Print who a server was, in the form of its file ``glusterd.info``."""
    for peer in gluster("pool", "list").iter("peer"):
        if server in {name.text for name in peer.iter("hostname")}:
            print(re.sub("(?m)^UUID=.*", f"UUID={peer.findtext('uuid')}", INFO.read_text()).strip())


@contextmanager
def mounted() -> Iterator[Path]:
    """Mount the volume for the length of a ``with`` block."""
    folder = Path(tempfile.mkdtemp())
    try:
        subprocess.run(["mount", "-t", "glusterfs", f"localhost:/{VOLUME}", folder], check=True)
        yield folder
    finally:
        subprocess.run(["umount", "--lazy", folder], check=False)
        folder.rmdir()  # never recursively: the volume may still be mounted


@contextmanager
def top_kept() -> Iterator[None]:
    """Keep owner and mode of the top folder, which GlusterFS 11 may set to 0 where servers join or leave."""
    with mounted() as folder:
        before = folder.stat()
    yield
    with mounted() as folder:
        for _ in range(4):  # it may do so a moment after the folder was looked at
            os.chown(folder, before.st_uid, before.st_gid)
            folder.chmod(before.st_mode & 0o7777)
            time.sleep(0.5)


def touch_top() -> None:
    """Give the top folder a time that makes sense: GlusterFS 11 leaves it without, once it has copied it."""
    deadline = time.monotonic() + 60
    while "/" in {file.text for file in gluster("volume", "heal", VOLUME, "info").iter("file")}:
        if time.monotonic() > deadline:
            return
        time.sleep(0.5)
    with mounted() as folder:
        os.utime(folder)


def renew(*servers: str) -> None:
    """Let servers copy their files from the others that have the same ones."""
    volume = find_volume()
    for brick in volume.on(servers) if volume else ():
        if volume and set_size(volume.layout) == 1:
            sys.exit(
                f"{server_of(brick)} was made anew, and nobody else had its files. To go on without them: "
                f"gluster volume remove-brick {VOLUME} {brick} force"
            )
        new = f"{server_of(brick)}:{FOLDER}/{int(time.time())}"
        gluster("volume", "replace-brick", VOLUME, brick, new, "commit", "force")
        touch_top()


def check(*servers: str) -> None:
    """Print what is wrong with each server, or nothing."""
    volume = find_volume()
    members = {server for server in servers if volume and volume.on([server])}
    running: set[str] = set()
    deadline = time.monotonic() + 30  # a brick takes some seconds to start
    while not members <= running and time.monotonic() < deadline:
        time.sleep(0.2)
        nodes = gluster("volume", "status", VOLUME).iter("node")
        running = {node.findtext("hostname", "") for node in nodes if node.findtext("status") == "1"}
    wrong = dict.fromkeys(members - running, "GlusterFS does not run its part of the volume")
    spare = "it has no files yet, as there are too few new servers to keep each file on several"
    print(json.dumps({**dict.fromkeys(servers, spare), **dict.fromkeys(members, ""), **wrong}))


def refuse(*nodes: str) -> None:
    """Refuse where only some of the servers would leave that have the same files."""
    volume = find_volume()
    size = set_size(volume.layout) if volume else 1
    for start in range(0, len(volume.bricks) if volume else 0, size):
        servers = [server_of(brick) for brick in volume.bricks[start : start + size]] if volume else []
        staying = [server for server in servers if server not in nodes]
        for server in servers if staying else ():
            if server in nodes:
                print(f"refused {server} it has the same files as {', '.join(staying)}: all go, or none")


def leave(how: str, seconds: str, *nodes: str) -> None:
    """Move the files off nodes; to be asked again does no harm."""
    volume = find_volume()
    bricks = volume.on(nodes) if volume else []
    deadline = time.monotonic() + (MOST_SECONDS if how == "end" else int(seconds))
    while bricks:
        move = find_move()
        ours = move is not None and {*move.bricks} == {*bricks}
        if move and ours and move.status != MOVING:
            if not is_moved(move):
                gluster("volume", "remove-brick", VOLUME, *bricks, "stop")
                report(
                    "refused",
                    bricks,
                    "not all of its files can be moved to the other servers: have they room?",
                )
            return
        if not move or move.status != MOVING or (move.bricks and not ours):
            if move and move.bricks:  # of a removal that was broken off
                gluster("volume", "remove-brick", VOLUME, *move.bricks, "stop")
            gluster("volume", "remove-brick", VOLUME, *bricks, "start")
        if time.monotonic() > deadline:
            still = "its files are still being moved: try again later"
            report(*(("busy", bricks, "moving-files") if how == "wait" else ("refused", bricks, still)))
            return
        time.sleep(1)


def report(what: str, bricks: Sequence[str], why: str) -> None:
    """Print a line for each server."""
    for brick in bricks:
        print(what, server_of(brick), why)


VERBS: dict[str, Callable[..., None]] = {
    "join": join,
    "identity": identity,
    "renew": renew,
    "check": check,
    "refuse": refuse,
    "leave": leave,
}

if __name__ == "__main__":
    VERBS[sys.argv[1]](*sys.argv[2:])
