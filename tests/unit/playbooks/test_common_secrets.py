"""Secrets in role variables are recognized and moved out of sight."""

from __future__ import annotations

import pytest
from tests.support.playbooks.filters import filters

from elasticluster.setup.schema import SetupSchema
from elasticluster.setup.settings import Settings

FILTERS = filters("common")


@pytest.mark.parametrize(
    ("name", "value", "expected"),
    [
        ("fs.s3a.secret.key", "x", True),
        ("fs.azure.account.key.me.example.org", "x", True),
        ("spark.ssl.keyStorePassword", "x", True),
        ("spark.jars.repositories", "https://me:x@example.org", True),
        ("spark.driver.extraJavaOptions", "-Ddb.password=x", True),
        ("dfs.block.access.token.enable", True, False),
        ("fs.s3a.aws.credentials.provider", "Anonymous", False),
    ],
)
def test_secret_settings_are_recognized(name: str, value: object, *, expected: bool) -> None:
    assert FILTERS["common_has_secrets"]({name: value}) is expected


@pytest.mark.parametrize(
    ("options", "password"),
    [("user=me,password=a/b==,ro", "a/b=="), (r"pass=a,,b\040c,user=me,ro", "a,b c"), ("user=me%x,ro", "x")],
)
def test_cifs_password_moves_to_a_private_file(options: str, password: str) -> None:
    mount = FILTERS["common_parse_mount"](f"//server/share /data cifs {options} 0 0")
    file = mount["file"]
    assert mount["fields"] == ["//server/share", "/data", "cifs", f"user=me,ro,credentials={file['path']}"]
    assert (file["content"], file["mode"]) == (f"password={password}\n", "0600")


@pytest.mark.parametrize(
    ("name", "value", "warns"),
    [
        ("slurm_packages", "munge,http://example.org/a.deb?hush", True),
        ("slurm_packages", "http://example.org/a.deb#sha256=0,https://example.org/b.deb", False),
        ("common_mounts", '["mon:/ /data ceph name=me,secret=hush"]', True),
        ("common_mounts", '["mon:/ /data ceph name=me,secretfile=/etc/key"]', False),
    ],
)
def test_insecure_value_warning_omits_the_value(name: str, value: str, *, warns: bool) -> None:
    warning = SetupSchema(Settings(groups={})).variable_warning(name, value)
    assert bool(warning) is warns
    assert "hush" not in warning
