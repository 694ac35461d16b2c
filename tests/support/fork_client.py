"""Stand in for a command that `fork_server` runs: ``python -IS fork_client.py SOCKET ARGUMENT...``."""

import marshal
import os
import socket
import sys

if __name__ == "__main__":
    with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as server:
        server.connect(sys.argv[1])
        request = {"args": sys.argv[2:], "env": dict(os.environ), "cwd": os.getcwd()}  # noqa: PTH109 - a slow import
        socket.send_fds(server, [marshal.dumps(request)], [0, 1, 2])
        exit_code = int(server.recv(16))
    sys.exit(exit_code if exit_code >= 0 else 128 - exit_code)
