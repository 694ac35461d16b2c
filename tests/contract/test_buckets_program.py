"""How the program that mounts buckets explains errors that the test S3 server cannot produce."""

from __future__ import annotations

import runpy

from elasticluster.setup.systems import ROLES

WRONG_REGION = """\
2026/01/01 10:00:00 ERROR : Failed to update region for bucket: reading bucket location failed: AccessDenied
2026/01/01 10:00:00 Failed to lsf: BucketRegionError: incorrect region, the bucket is not in 'us-east-1'
"""


def test_public_bucket_in_another_region_is_not_reported_as_private() -> None:
    program = runpy.run_path(str(ROLES / "elasticluster_storage/files/buckets.py"))
    bucket = program["Bucket"]("s3", "open", "/open", "public", endpoint="", region="", key={})
    message = program["explain"](bucket, WRONG_REGION, writing=False)
    assert ("bucket_region" in message, "not public" in message) == (True, False)
