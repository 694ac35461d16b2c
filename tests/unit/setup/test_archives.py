"""The variables by which users name the archive of a release."""

from __future__ import annotations

import hashlib
from pathlib import Path

import pytest

from elasticluster.model import Json
from elasticluster.setup.archives import mismatch
from elasticluster.setup.schema import SetupSchema
from elasticluster.setup.settings import Settings
from elasticluster.setup.systems import catalog


@pytest.mark.parametrize(
    ("name", "value", "problem"),
    [
        ("hadoop_archive", "https://mirror.example.org/hadoop.tar.gz", ""),
        (
            "hadoop_archive",
            "hadoop.tar.gz",
            "expected an http(s) URL, or the absolute path of a file, not 'hadoop.tar.gz'",
        ),
        ("spark_archive", "/nowhere/spark.tgz", "there is no file '/nowhere/spark.tgz'"),
        (
            "hadoop_checksum",
            "sha512:12",
            "expected sha256: and 64 hexadecimal digits, or sha512: and 128, not 'sha512:12'",
        ),
        ("hadoop_version", "3.5.1", ""),
        (
            "hadoop_version",
            "3.4.1",
            "Hadoop 3.4.1 does not run with Java 17 or newer, which is installed: choose 3.5 or newer",
        ),
        ("hadoop_version", "newest", "expected a release as 3.5.0, not 'newest'"),
        (
            "spark_version",
            "3.5.6",
            "Spark 3.5.6 does not run with every Java that is installed: choose 4.0 or newer",
        ),
        ("hadoop_replication", "0", "expected 1 replica or more, not 0"),
    ],
)
def test_archive_and_checksum_are_checked_before_machines_are_made(
    name: str, value: Json, problem: str
) -> None:
    assert SetupSchema(Settings(groups={})).variable_problem(name, value) == problem


def test_file_that_does_not_match_its_checksum_is_refused(tmp_path: Path) -> None:
    archive = tmp_path / "hadoop.tar.gz"
    archive.write_bytes(b"something")
    right = f"sha256:{hashlib.sha256(b'something').hexdigest()}"
    variables = {"hadoop_archive": str(archive), "hadoop_checksum": right}
    assert mismatch("hadoop", variables) == ""
    wrong = (
        catalog()
        .groups["hadoop_namenode"]
        .cluster_problem({}, variables | {"hadoop_checksum": "sha256:" + 64 * "0"})
    )
    assert wrong == (f"{archive} is not the archive that hadoop_checksum stands for: its checksum is {right}")


def test_more_replicas_than_workers_are_refused() -> None:
    system = catalog().groups["hadoop_namenode"]
    wrong = "hadoop_replication=3 is more than the 2 nodes in group 'hadoop_datanode'"
    assert system.cluster_problem({"hadoop_datanode": 2}, {"hadoop_replication": 3}) == wrong
    assert system.cluster_problem({"hadoop_datanode": 3}, {"hadoop_replication": 3}) == ""
    assert system.cluster_problem({}, {"hadoop_replication": 3}) == ""


@pytest.mark.parametrize(
    ("group", "role", "known"),
    [("pbspro_master", "pbspro", "23.06.06"), ("pvfs2_meta", "orangefs", "2.10.1")],
)
def test_release_that_cannot_be_checked_is_refused(group: str, role: str, known: str) -> None:
    system = catalog().groups[group]
    other = {f"{role}_version": "2.9.8"}
    assert system.cluster_problem({}, {}) == ""
    assert system.cluster_problem({}, {f"{role}_version": known}) == ""
    assert system.cluster_problem({}, other | {f"{role}_checksum": f"sha256:{'0' * 64}"}) == ""
    wrong = f"{role}_version=2.9.8 needs {role}_checksum, the checksum of its archive"
    assert system.cluster_problem({}, other) == wrong
