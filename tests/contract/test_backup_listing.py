"""Listing a repository that restic made, from a real S3 server and from a stand-in for Google's."""

import json
import threading
import zipfile
from dataclasses import replace
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, unquote, urlsplit

import pytest
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import rsa
from tests.clouds.seaweed import s3_server
from tests.support.paths import ROOT

from elasticluster.cluster._access.backup_listing import read_snapshots
from elasticluster.exceptions import ClusterError
from elasticluster.model import BackupTarget, BucketKey
from elasticluster.providers.google import bucket

SNAPSHOT = "released/snapshots/5671f5bb5f89068d5c08f1a4767af159683caac91a03d45c0f67b86ffb2f49e5"


@pytest.fixture
def objects():
    with zipfile.ZipFile(ROOT / "tests/released/6ca761e9/backup.zip") as archive:
        return {name: archive.read(name) for name in archive.namelist()}


def check_listing(target):
    (snapshot,) = read_snapshots(target)
    assert (snapshot.id, snapshot.cluster, snapshot.is_complete) == ("5671f5bb", "slurm", True)
    assert sorted(snapshot.paths) == ["/data", "/home"]
    assert read_snapshots(replace(target, path="results/unused")) == []
    with pytest.raises(ClusterError, match="missing"):
        read_snapshots(replace(target, path="missing"))


class Storage(BaseHTTPRequestHandler):
    """Serves the bucket ``results``. Each listing begins with an empty page."""

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.reply({"access_token": "granted", "expires_in": 3600})

    def do_GET(self):
        url, objects = urlsplit(self.path), self.server.objects
        query = dict(parse_qsl(url.query))
        if self.headers["Authorization"] != "Bearer granted" or not url.path.startswith("/b/results/o"):
            self.send_error(404)
        elif query.get("alt") == "media":
            self.reply(objects[unquote(url.path.rpartition("/")[2])])
        elif "pageToken" in query:
            self.reply({"items": [{"name": name} for name in objects if name.startswith(query["prefix"])]})
        else:
            self.reply({"nextPageToken": "next"})

    def reply(self, body):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(body if isinstance(body, bytes) else json.dumps(body).encode())

    def log_message(self, *_):
        pass


def test_backups_on_google_cloud_storage_are_listed_unless_they_are_damaged(objects, monkeypatch):
    private = rsa.generate_private_key(65537, 2048).private_bytes(
        serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    )
    key = BucketKey(service="gs", id="backups@example.org", secret=private.decode())
    target = BackupTarget(service="gs", path="results/released", key=key)
    with ThreadingHTTPServer(("127.0.0.1", 0), Storage) as server:
        server.objects = objects
        for name in ("API_URL", "TOKEN_URL"):
            monkeypatch.setattr(bucket, name, f"http://127.0.0.1:{server.server_port}")
        threading.Thread(target=server.serve_forever).start()
        try:
            check_listing(target)
            objects[SNAPSHOT] += b"x"
            with pytest.raises(ClusterError, match="damaged"):
                read_snapshots(target)
        finally:
            server.shutdown()


@pytest.mark.full
@pytest.mark.requires("micromamba", "registry")
def test_backups_on_s3_are_listed_only_with_a_valid_key(objects, tmp_path):
    with s3_server(tmp_path, "127.0.0.1") as server:
        for name, data in objects.items():
            server.client.put_object(Bucket="results", Key=name, Body=data)
        key = BucketKey(service="s3", id=server.keys["cluster"][0], secret=server.keys["cluster"][1])
        target = BackupTarget(path="results/released", endpoint=server.url, key=key)
        check_listing(target)
        with pytest.raises(ClusterError, match="SignatureDoesNotMatch"):
            read_snapshots(replace(target, key=replace(key, secret="x" * 40)))
