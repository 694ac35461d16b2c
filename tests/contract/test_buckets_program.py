"""How the program that mounts buckets explains errors that the test S3 server cannot produce."""

from __future__ import annotations

import runpy
import tempfile
from types import SimpleNamespace

import pytest

from elasticluster.setup.systems import ROLES

PROGRAM = str(ROLES / "elasticluster_storage/files/buckets.py")
WRONG_REGION = """\
2026/01/01 10:00:00 ERROR : Failed to update region for bucket: reading bucket location failed: AccessDenied
2026/01/01 10:00:00 Failed to lsf: BucketRegionError: incorrect region, the bucket is not in 'us-east-1'
"""


def test_public_bucket_in_another_region_is_not_reported_as_private() -> None:
    program = runpy.run_path(PROGRAM)
    bucket = program["Bucket"]("s3", "open", "/open", "public", endpoint="", region="", key={})
    message = program["explain"](bucket, WRONG_REGION, writing=False)
    assert ("bucket_region" in message, "not public" in message) == (True, False)


@pytest.fixture
def throttled(tmp_path):
    """The program, with a bucket that throttles writes and has one pending upload."""
    program = runpy.run_path(PROGRAM)["probe"].__globals__
    program.update(
        run=lambda *command, **_: (False, "SlowDown") if "copyto" in command else (True, ""),
        tempfile=SimpleNamespace(NamedTemporaryFile=lambda mode, **_: tempfile.NamedTemporaryFile(mode)),  # noqa: SIM115
        get_mounted_type=lambda _: "",
        wait_for_uploads=lambda *_: ["out"],
        iter_open_files=list,
        list_upload_errors=lambda _: [],
    )
    bucket = program["Bucket"]("s3", "results", str(tmp_path / "mount"), "rw", endpoint="", region="", key={})
    return SimpleNamespace(**program, bucket=bucket)


def test_throttling_does_not_end_the_wait_for_uploads(throttled):
    assert throttled.flush(throttled.bucket, may_restart=False).startswith("pending ")


def test_failed_write_prevents_a_new_mount_but_not_a_key_rotation(throttled):
    bucket = throttled.bucket
    throttled.check_new(bucket._replace(key={"id": "new", "secret": "new"}), {bucket.mount: bucket})
    with pytest.raises(throttled.BucketError, match="not writable: SlowDown"):
        throttled.check_new(bucket, {})


@pytest.mark.parametrize(
    "cause",
    [
        "dial tcp 192.0.2.1:9000: connect: connection refused",
        "dial tcp: lookup s3.example.org on 192.0.2.53:53: no such host",
        "dial tcp 192.0.2.1:9000: i/o timeout",
    ],
)
def test_server_that_is_down_is_reported_once(cause):
    program = runpy.run_path(PROGRAM)
    bucket = program["Bucket"]("s3", "data", "/data", "rw", endpoint="https://example.org", region="", key={})
    request = f'send request failed\ncaused by: Get "https://example.org/data?max-keys=1000": {cause}'
    message = program["explain"](bucket, f"<3>ERROR : : {request}\nFailed to lsf: {request}", writing=False)
    assert message.endswith(f"cannot connect to its server ({cause}); check that server, and bucket_endpoint")


def test_only_the_last_message_is_quoted_from_a_services_log():
    program = runpy.run_path(PROGRAM)
    bucket = program["Bucket"]("s3", "data", "/data", "rw", endpoint="", region="", key={})
    assert program["summarize"](bucket, "<3>ERROR : first\n<3>ERROR : second\n") == "ERROR : second"
