"""Print ``busy NODE clients`` for each server that has connected clients.

Arguments: port, names of the servers.
"""

import contextlib
import socket
import sys

SECONDS = 10
OURS = 2  # this script's connection and the server's listening socket


def clients(server: str, port: int) -> int:
    """Return the number of clients connected to a server, excluding this script."""
    with socket.create_connection((server, port), SECONDS) as connection:
        connection.sendall(b"stats\r\nquit\r\n")
        with connection.makefile("rb") as answer:
            said = dict(line.split()[1:3] for line in answer if line.startswith(b"STAT "))
    return int(said[b"curr_connections"]) - OURS


if __name__ == "__main__":
    for name in sys.argv[2:]:
        with contextlib.suppress(OSError):  # an unreachable server has no clients
            if clients(name, int(sys.argv[1])) > 0:
                print(f"busy {name} clients")
