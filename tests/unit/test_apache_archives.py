"""Selection of the archives that the Hadoop and Spark tests install."""

from pathlib import Path

import pytest
import yaml
from tests.support.e2e.apache import archives

from elasticluster.setup.systems import ROLES

NAMES = {"hadoop": "hadoop-{}.tar.gz", "spark": "spark-{}-bin-hadoop3.tgz"}
pytestmark = pytest.mark.parametrize("role", NAMES)


def get_default_name(role: str) -> str:
    """Return the name of the archive that the role and the scheduled workflow download."""
    defaults = yaml.safe_load((ROLES / role / "defaults/main.yml").read_text())
    return NAMES[role].format(defaults[f"{role}_version"])


def test_environment_variable_overrides_the_apache_archive_used_in_tests(
    role: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    archive = tmp_path / get_default_name(role)
    archive.touch()
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv(f"ELASTICLUSTER_TEST_{role.upper()}", archive.name)
    assert getattr(archives, role)() == archive


def test_locally_built_archive_is_used_by_default(
    role: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv(f"ELASTICLUSTER_TEST_{role.upper()}", raising=False)
    monkeypatch.setattr(archives, "CACHE", tmp_path)
    monkeypatch.setattr(archives, f"_fill_{role}", Path.mkdir)
    assert getattr(archives, role)() == tmp_path / get_default_name(role)


def test_missing_or_misnamed_archive_is_rejected(
    role: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    variable = f"ELASTICLUSTER_TEST_{role.upper()}"
    (tmp_path / "other.tar.gz").touch()
    for name in (get_default_name(role), "other.tar.gz"):
        monkeypatch.setenv(variable, str(tmp_path / name))
        with pytest.raises(ValueError, match=variable):
            getattr(archives, role)()
