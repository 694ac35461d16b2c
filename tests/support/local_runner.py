"""A runner whose commands are local processes. Its limits, streams and errors are the real ones."""

import contextlib
import select
import shlex
import socket
import subprocess
import sys
import threading
from pathlib import Path

from elasticluster._node.run import agent
from elasticluster._util.remote import build_script_argv
from elasticluster.model import SshTarget
from elasticluster.ssh.runner import Runner

TARGET = SshTarget(name="frontend001", host="127.0.0.1", port=1, user="nobody", key_path="")


class LocalRunner(Runner):
    """`build_argv` takes a target and a command, and returns the local command line."""

    def __init__(self, build_argv):
        super().__init__()
        self._build_argv = build_argv

    def start(self, target, command, environment=None):
        return contextlib.closing(_Channel(self._build_argv(target, command)))


def locate_local_agent(*wrapper):
    """Return a replacement for `Remote._locate` that runs the agent here, in the test's environment."""
    argv = [*wrapper, sys.executable, *build_script_argv(Path(agent.__file__), isolated=False)[1:]]

    def build_argv(_target, command):
        words = shlex.split(command._replace(argv=argv).encode())
        return ["sh", "-c", 'printf greeting; "$@"', "sshd", *words[1:]]

    return lambda _remote: (LocalRunner(build_argv), TARGET)


class _Channel:
    def __init__(self, argv):
        self.output, self.errors = bytearray(), bytearray()
        self.ended, self.status = False, None
        # Unlike a pipe, a socket can be ended while another thread is about to write to it.
        self._input, stdin = socket.socketpair()
        pipes = dict.fromkeys(("stdout", "stderr"), subprocess.PIPE)
        with stdin:
            self._process = process = subprocess.Popen(argv, bufsize=0, stdin=stdin, **pipes)
        self._buffers = {process.stdout: self.output, process.stderr: self.errors}
        self._lock = threading.Lock()
        self._input.settimeout(0)

    def exchange(self, seconds, data=b"", *, read=True):
        with self._lock:
            if self.ended:
                return 0
            sinks = [self._input] if data else []
            sources = [pipe for pipe in self._buffers if read or pipe is self._process.stderr]
            readable, writable, _ = select.select(sources, sinks, [], min(seconds or 0.1, 0.1))
            for pipe in readable:
                if part := pipe.read(2**16):
                    self._buffers[pipe] += part
                else:
                    del self._buffers[pipe]
            if not self._buffers:
                status = self._process.wait()
                self.ended, self.status = True, status if status >= 0 else None
            return self._input.send(data[: 2**16]) if writable else 0

    def close_input(self):
        with contextlib.suppress(OSError):
            self._input.shutdown(socket.SHUT_WR)

    def close(self):
        """As over SSH, the command keeps running until it notices that its streams are closed."""
        self.ended = True
        with self._lock:
            for pipe in (self._input, self._process.stdout, self._process.stderr):
                pipe.close()
        try:
            self._process.wait(1)
        except subprocess.TimeoutExpired:
            threading.Thread(target=self._process.wait, daemon=True).start()
