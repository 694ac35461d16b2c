"""The archives that workers receive in pull mode."""

import io
import tarfile

from elasticluster.setup.pull.runtime import build_runtime, pack_roles


def list_modes(archive):
    with tarfile.open(fileobj=io.BytesIO(archive)) as tar:
        return {entry.name: entry.mode for entry in tar}


def test_packed_custom_role_keeps_its_binaries_and_file_modes(tmp_path):
    for name, mode in {"files/plugin.so": 0o644, "files/run.sh": 0o755, ".git/config": 0o644}.items():
        path = tmp_path / "custom" / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.touch()
        path.chmod(mode)
    assert list_modes(pack_roles([tmp_path / "custom"])) == {
        "roles/custom/files/plugin.so": 0o644,
        "roles/custom/files/run.sh": 0o755,
    }


def test_ansible_runtime_sent_to_workers_omits_so_and_pyc_files():
    names = list_modes(build_runtime())
    assert "yaml/__init__.py" in names
    assert not [name for name in names if name.endswith((".so", ".pyc"))]
