"""Scripts that build and serve archives or inspect MATLAB, run against stub commands."""

import json
import runpy
import tarfile

import pytest
from tests.support.playbooks.programs import install, on

from elasticluster.setup.systems import ROLES


def test_failed_build_shows_the_compiler_error(tmp_path):
    script = (ROLES / "common/files/build-archive.sh").read_text().replace("/var/log", str(tmp_path))
    tarfile.open(tmp_path / "source.tar", "w").close()
    build = "echo 'acl.c:125: error: too many arguments'; seq 20; false"
    result = on(tmp_path, "sh", "-c", script, "build", "/opt/a", "source.tar", "built", build)
    assert result.returncode == 1
    assert "acl.c:125" in result.stderr


@pytest.mark.parametrize(("directory", "needed"), [("sys/java/jre", False), ("sys/os", True)])
def test_matlab_without_bundled_java_is_detected(tmp_path, directory, needed):
    for name in (directory, "toolbox/parallel/bin"):
        (tmp_path / name).mkdir(parents=True)
    for name in ("mjs", "resize"):
        install(tmp_path / "toolbox/parallel/bin", name, "")
    assert ("needs-java" in on(tmp_path, "sh", ROLES / "matlab/files/find.sh", ".").stdout) == needed


@pytest.mark.parametrize(("seconds", "workers"), [("60", {"w": ""}), ("0", {})])
def test_matlab_check_waits_for_a_restarting_job_manager(tmp_path, capsys, seconds, workers):
    status = json.dumps({"jobManagers": [{"workers": [{"host": "w", "secondsIdle": 0}]}]})
    install(tmp_path, "resize", f"! mkdir $0.started && echo '{status}'")
    (tmp_path / "definition").write_text(f". {tmp_path}/mjs_def.sh")
    check = runpy.run_path(str(ROLES / "matlab/files/members.py"))["check"]
    check.__globals__["DEFINITION"] = tmp_path / "definition"
    check("m", seconds, "w=1")
    results = json.loads(capsys.readouterr().out)
    assert (results["mdce_worker"], bool(results["mdce_master"]["m"])) == (workers, not workers)
