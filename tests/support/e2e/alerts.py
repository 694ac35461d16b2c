"""A real ntfy server, from conda-forge, and AWS's mock of the instance metadata service."""

import contextlib
import json
import os
import socket
import subprocess
import time
from pathlib import Path
from urllib import request

CACHE = Path(__file__).parents[3] / ".cache"
MOCK_URL = "http://127.0.0.1:1338"
_MOCK = "github.com/aws/amazon-ec2-metadata-mock/cmd/ec2-metadata-mock@v1.13.0"


def wait_for(condition, timeout=600):
    deadline = time.monotonic() + timeout
    while not (result := condition()):
        assert time.monotonic() < deadline, "timed out"
        time.sleep(2)
    return result


@contextlib.contextmanager
def _running(command, log):
    with log.open("ab") as output, subprocess.Popen(command, stdout=output, stderr=output) as process:
        try:
            yield
        finally:
            process.kill()


def read_topic(url):
    """Return the messages that ntfy has stored, or None if it does not answer."""
    opener = request.build_opener(request.ProxyHandler({}))
    with contextlib.suppress(OSError), opener.open(f"{url}/json?poll=1", timeout=10) as response:
        return [json.loads(line) for line in response]
    return None


@contextlib.contextmanager
def ntfy_topic(address, folder):
    """Run a server on `address`, and yield the URL of a topic."""
    program = CACHE / "ntfy/bin/ntfy"
    if not program.exists():
        prefix = f"--prefix={program.parents[1]}"
        subprocess.run(["micromamba", "create", "-qy", prefix, "-c", "conda-forge", "ntfy=2"], check=True)
    with socket.create_server((address, 0)) as probe:
        listen = f"{address}:{probe.getsockname()[1]}"
    polling = "--visitor-request-limit-burst=10000"  # by default, the 61st request is rejected
    with _running([program, "serve", f"--listen-http={listen}", polling], folder / "ntfy.log"):
        url = f"http://{listen}/secret-topic-7f3a9c41"
        wait_for(lambda: read_topic(url) is not None, 60)
        yield url


@contextlib.contextmanager
def spot_notice(container, folder):
    """Cut a container's route out, and announce an interruption on its loopback, at :data:`MOCK_URL`."""
    program = CACHE / "metadata-mock/bin/ec2-metadata-mock"
    if not program.exists():
        environment = {**os.environ, "CGO_ENABLED": "0", "GOBIN": str(program.parent)}
        subprocess.run(["go", "install", _MOCK], env=environment, cwd=folder, check=True)
    inside = ["nsenter", f"--target={container.attrs['State']['Pid']}", "--net"]
    subprocess.run([*inside, "ip", "route", "delete", "default"], check=True)
    for family in ("-4", "-6"):
        assert not subprocess.check_output([*inside, "ip", family, "route", "show", "default"])
    options = ["--imdsv2", "--mock-delay-sec=12", "--hostname=127.0.0.1", "--port=1338"]
    with _running([*inside, program, "spot", *options], folder / "mock.log"):
        yield
