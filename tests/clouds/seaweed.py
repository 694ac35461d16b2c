"""A real S3 server that checks signatures and permissions: SeaweedFS, from conda-forge."""

from __future__ import annotations

import contextlib
import fcntl
import json
import secrets
import signal
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import boto3
from botocore.config import Config
from botocore.exceptions import BotoCoreError, ClientError
from tests.support.ports import free_ports

PREFIX = Path(__file__).parents[2] / ".cache" / "seaweedfs"
BUCKETS = ("genomes", "results", "public", "private")
DEDICATED = ["Read:genomes", "List:genomes", "Read:results", "List:results", "Write:results", "List:missing"]
ACTIONS = {"admin": ["Admin", "Read", "List", "Write"], "cluster": DEDICATED, "rotated": DEDICATED}
SERVERS = ("master", "volume", "filer", "s3")


class S3Server:
    """Serves :data:`BUCKETS` at `url`. Only the S3 port listens on `address`; the others use loopback."""

    def __init__(self, folder: Path, address: str, port: int = 0) -> None:
        self._folder, self._address = folder, address
        self.keys = _provide_keys(folder / "keys.json")
        ports = iter(free_ports(2 * len(SERVERS)))
        self._ports = {f"{name}.{kind}": next(ports) for name in SERVERS for kind in ("port", "port.grpc")}
        self.port = self._ports["s3.port"] = port or self._ports["s3.port"]
        self.url = f"http://{address}:{self.port}"
        self.client: Any = boto3.Session(*self.keys["admin"], region_name="us-east-1").client(
            "s3", endpoint_url=self.url, config=Config(retries={"max_attempts": 1}, proxies={})
        )

    def write_key(self, path: Path, name: str = "cluster") -> Path:
        path.write_text("aws_access_key_id={}\naws_secret_access_key={}\n".format(*self.keys[name]))
        return path

    def read(self, bucket: str, key: str) -> bytes:
        return bytes(self.client.get_object(Bucket=bucket, Key=key)["Body"].read())

    def list_keys(self, bucket: str) -> list[str]:
        return [item["Key"] for item in self.client.list_objects_v2(Bucket=bucket).get("Contents", [])]

    def exhaust_space(self, path: str) -> None:
        """Make writes below ``BUCKET/PREFIX`` fail, by assigning it to a disk type that has no volumes."""
        master, filer = (
            f"127.0.0.1:{self._ports[f'{name}.port']}.{self._ports[f'{name}.port.grpc']}"
            for name in ("master", "filer")
        )
        command = [str(install_seaweed()), "shell", f"-master={master}", f"-filer={filer}"]
        script = f"fs.configure -locationPrefix=/buckets/{path}/ -disk=absent -apply\n"
        subprocess.run(command, input=script, text=True, cwd=self._folder, timeout=120, check=True)

    def start(self) -> None:
        identities = [
            {"name": name, "credentials": [{"accessKey": key, "secretKey": secret}], "actions": ACTIONS[name]}
            for name, (key, secret) in self.keys.items()
        ]
        anonymous = {"name": "anonymous", "actions": ["Read:public", "List:public"]}
        (self._folder / "s3.json").write_text(json.dumps({"identities": [*identities, anonymous]}))
        options = {
            **self._ports,
            "dir": ".",
            "ip": "127.0.0.1",
            "master.telemetry": "false",
            "master.volumeSizeLimitMB": 64,
            "volume.max": 100,
            "volume.minFreeSpace": "100MiB",
            "volume.preStopSeconds": 0,
            "filer.localSocket": "filer.sock",
            "s3": "true",
            "s3.config": "s3.json",
            "s3.ip.bind": self._address,
            "s3.localSocket": "s3.sock",
            "s3.port.iceberg": 0,
        }
        with (self._folder / "log").open("ab") as log:
            command = [
                str(install_seaweed()),
                "server",
                *(f"-{name}={value}" for name, value in options.items()),
            ]
            self._process = subprocess.Popen(command, cwd=self._folder, stdout=log, stderr=log)
        self._wait_until_writable()

    def stop(self) -> None:
        self._process.kill()
        self._process.wait()
        for port in self._ports.values():  # it has no option for the directory of these
            for path in Path("/tmp").glob(f"seaweedfs-*-{port}.sock"):  # noqa: S108
                path.unlink()

    def freeze(self) -> None:
        """Leave all requests unanswered until :meth:`thaw`."""
        self._process.send_signal(signal.SIGSTOP)

    def thaw(self) -> None:
        self._process.send_signal(signal.SIGCONT)

    def _wait_until_writable(self) -> None:
        deadline = time.monotonic() + 300
        while True:
            try:
                existing = {bucket["Name"] for bucket in self.client.list_buckets().get("Buckets", [])}
                for name in {*BUCKETS} - existing:
                    self.client.create_bucket(Bucket=name)
                self.client.put_object(Bucket="genomes", Key="human/chr1", Body=b"GATTACA\n")
                self.client.put_object(Bucket="public", Key="notice", Body=b"for everyone\n")
            except (BotoCoreError, ClientError):
                if self._process.poll() is not None or time.monotonic() > deadline:
                    raise
                time.sleep(0.5)
            else:
                return


@contextlib.contextmanager
def s3_server(folder: Path, address: str = "127.0.0.1", port: int = 0) -> Iterator[S3Server]:
    server = S3Server(folder, address, port)
    install_seaweed()
    try:
        server.start()
        yield server
    finally:
        server.stop()


def install_seaweed() -> Path:
    PREFIX.parent.mkdir(exist_ok=True)
    with PREFIX.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (PREFIX / "bin/weed").exists():
            command = [
                "micromamba",
                "create",
                "-qy",
                f"--prefix={PREFIX}",
                "-c",
                "conda-forge",
                "seaweedfs=4",
            ]
            subprocess.run(command, check=True)
    return PREFIX / "bin/weed"


def _provide_keys(file: Path) -> dict[str, tuple[str, str]]:
    """Return the access keys by identity. They stay the same for all servers on one directory."""
    if not file.exists():
        keys = {name: (secrets.token_hex(10).upper(), secrets.token_urlsafe(30)) for name in ACTIONS}
        file.write_text(json.dumps(keys))
    return {name: (key, secret) for name, (key, secret) in json.loads(file.read_text()).items()}
