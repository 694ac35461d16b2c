"""The script that creates the Python environment for notebooks."""

from __future__ import annotations

from pathlib import Path

from tests.support.playbooks.programs import install, on

from elasticluster.setup.settings import PLAYBOOKS


def test_failed_rebuild_keeps_a_backup_of_the_virtualenv_and_prints_no_url_secrets(tmp_path: Path) -> None:
    (tmp_path / "env").mkdir()
    (tmp_path / "env/mine.py").touch()
    (tmp_path / "pip.sh").write_text("export PIP_INDEX_URL='https://example.org/?sig=hush'")
    install(tmp_path, "pip", 'echo "Looking in $PIP_INDEX_URL"; exit 7')
    install(tmp_path, "snake", "mkdir -p env/bin; cp pip env/bin/python")
    done = on(tmp_path, "sh", str(PLAYBOOKS / "roles/ipython/files/environment.sh"), "env", "snake", ".")
    assert len([*tmp_path.glob("env.old-*/mine.py")]) == 1
    assert done.returncode == 7
    assert "example.org" in done.stdout
    assert "hush" not in done.stdout


def test_installation_error_names_an_unreachable_package_index_as_the_cause(tmp_path: Path) -> None:
    (tmp_path / "pip.sh").touch()
    output = (
        "Could not fetch URL https://example.org/ipyparallel/: CERTIFICATE_VERIFY_FAILED - skipping\n"
        "ERROR: Could not find a version that satisfies the requirement ipyparallel (from versions: none)\n"
        "ERROR: No matching distribution found for ipyparallel"
    )
    install(tmp_path, "pip", f"echo '{output}'; exit 1")
    install(tmp_path, "snake", "mkdir -p env/bin; cp pip env/bin/python")
    done = on(tmp_path, "sh", str(PLAYBOOKS / "roles/ipython/files/environment.sh"), "env", "snake", ".")
    assert "CERTIFICATE_VERIFY_FAILED" in (done.stderr or done.stdout).splitlines()[-1]
