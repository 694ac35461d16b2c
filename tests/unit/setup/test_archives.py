"""The variables by which users name the archive of a release."""

from __future__ import annotations

import hashlib
from dataclasses import replace
from pathlib import Path

import pytest

from elasticluster.model import Json
from elasticluster.setup.archives import verify_local_archive
from elasticluster.setup.schema import SetupSchema
from elasticluster.setup.settings import Settings
from elasticluster.setup.systems import catalog


@pytest.mark.parametrize(
    ("name", "value", "problem"),
    [
        ("hadoop_archive", "https://mirror.example.org/hadoop.tar.gz", ""),
        ("hadoop_archive", "hadoop.tar.gz", "'hadoop.tar.gz'"),
        ("spark_archive", "/nowhere/spark.tgz", "'/nowhere/spark.tgz'"),
        ("hadoop_checksum", "sha512:12", "'sha512:12'"),
        ("hadoop_version", "3.5.1", ""),
        ("hadoop_version", "3.4.1", "3.4.1"),
        ("hadoop_version", "newest", "'newest'"),
        ("spark_version", "3.5.6", "3.5.6"),
        ("hadoop_replication", "0", "0"),
    ],
)
def test_archive_and_checksum_variables_are_validated(name: str, value: Json, problem: str) -> None:
    error = SetupSchema(Settings(groups={})).variable_problem(name, value)
    assert problem in error if problem else not error


def test_archive_with_a_checksum_mismatch_is_rejected(tmp_path: Path) -> None:
    archive = tmp_path / "hadoop.tar.gz"
    archive.write_bytes(b"something")
    checksum = f"sha256:{hashlib.sha256(b'something').hexdigest()}"
    variables = {"hadoop_archive": str(archive), "hadoop_checksum": checksum}
    assert verify_local_archive("hadoop", variables) == ""
    error = (
        catalog()
        .groups["hadoop_namenode"]
        .cluster_problem({}, variables | {"hadoop_checksum": "sha256:" + 64 * "0"})
    )
    assert all(value in error for value in (str(archive), "hadoop_checksum", checksum))


def test_hadoop_replication_above_the_datanode_count_is_rejected() -> None:
    system = catalog().groups["hadoop_namenode"]
    error = system.cluster_problem({"hadoop_datanode": 2}, {"hadoop_replication": 3})
    assert all(value in error for value in ("hadoop_replication=3", "2", "hadoop_datanode"))
    assert system.cluster_problem({"hadoop_datanode": 3}, {"hadoop_replication": 3}) == ""
    assert system.cluster_problem({}, {"hadoop_replication": 3}) == ""


def test_unknown_version_without_a_checksum_is_rejected() -> None:
    system = replace(catalog().groups["nfs_server"], name="toy", checked_release="1.0")
    other = {"toy_version": "2.9.8"}
    assert system.cluster_problem({}, {}) == ""
    assert system.cluster_problem({}, {"toy_version": "1.0"}) == ""
    assert system.cluster_problem({}, other | {"toy_checksum": f"sha256:{'0' * 64}"}) == ""
    error = system.cluster_problem({}, other)
    assert "toy_version=2.9.8" in error
    assert "toy_checksum" in error
