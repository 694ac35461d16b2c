"""Changes to the shared conda environment of a running cluster."""

import ssl
import subprocess
from functools import partial
from http.server import ThreadingHTTPServer
from threading import Thread

import pytest
from tests.support.e2e.certificates import HOST_CERTIFICATES
from tests.support.e2e.images import slurm_image
from tests.support.e2e.python_index import Quiet

pytestmark = [pytest.mark.e2e, pytest.mark.full]

CONFIGURATION = """
[cloud/local]
provider=docker
[login/local]
image_user=debian
[setup/conda]
compute_groups=conda
global_var_common_login_tools=no
global_var_common_ca_certificate={certificates}
global_var_conda_environment_file={home}/environment.yml
[cluster/conda]
cloud=local
login=local
setup=conda
image_id={image}
flavor=2cpu-4ram
compute_nodes=1
"""
SLURM = """
[cloud/local]
provider=docker
[login/local]
image_user=debian
[setup/conda]
frontend_groups=slurm_master,conda
compute_groups=slurm_worker,conda
global_var_common_login_tools=no
global_var_common_ca_certificate={certificates}
global_var_conda_command=no
global_var_conda_packages={packages}
setup_mode={mode}
[cluster/conda]
cloud=local
login=local
setup=conda
image_id={image}
flavor=2cpu-4ram
frontend_nodes=1
compute_nodes=0
"""
ENVIRONMENT = """
dependencies:
  - python=3.12
  - pip:
    - -e git+{url}/mylib/.git#egg=mylib
variables:
  GREETING: "grüezi {{{{ 1 }}}}"
"""


def create_repository(directory):
    directory.mkdir()
    (directory / "mylib.py").write_text("import os; print(os.environ['GREETING'])")
    (directory / "pyproject.toml").write_text('[project]\nname = "mylib"\nversion = "1"')
    git = ["git", "-c", "user.name=test", "-c", "user.email=test@example.org"]
    for command in ("init -q", "add .", "commit -qm initial", "update-server-info"):
        subprocess.run([*git, *command.split()], cwd=directory, check=True)


def test_editable_package_survives_setup_and_an_update(new_user, engine, gateway):
    user = new_user("conda")
    create_repository(user.home / "mylib")
    certificates = ssl.get_default_verify_paths().cafile or ""  # the host may be behind a TLS proxy
    user.configure(
        CONFIGURATION.format(image=slurm_image(engine.api), home=user.home, certificates=certificates)
    )
    with ThreadingHTTPServer((gateway, 0), partial(Quiet, directory=user.home)) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        text = ENVIRONMENT.format(url=f"http://{gateway}:{server.server_port}")
        try:
            for command, added in (("start", ""), ("setup", "    - toolz\n")):
                content = text.replace("variables:", f"{added}variables:")
                (user.home / "environment.yml").write_text(content, "utf-16", newline="\r\n")
                user.ok(command, "conda", timeout=1200)
                assert user.ssh("python -c 'import mylib'", "conda").strip() == "grüezi {{ 1 }}"
            user.ssh("python -c 'import toolz'", "conda")
        finally:
            user.run("stop", "--yes", "--force", "conda")
            server.shutdown()


@pytest.mark.parametrize("mode", ["push", "pull"])
def test_added_package_keeps_virtual_environments_working_on_all_nodes(new_user, engine, mode):
    user, image = new_user("conda"), slurm_image(engine.api)
    probe = "venv/bin/python -c 'import sys, six, toolz; print(sys.version_info[1], toolz.__version__)'"

    def configure(packages):
        user.configure(
            SLURM.format(image=image, certificates=HOST_CERTIFICATES, packages=packages, mode=mode)
        )

    try:
        configure("python=3.13,toolz=0.12.1")
        user.ok("start", "conda", timeout=1200)
        user.ssh("python -m venv --system-site-packages venv && venv/bin/pip install six", "conda")

        configure("toolz,numpy=1.26")  # that version has no build for Python 3.13
        result = user.run("setup", "conda", timeout=1200)
        assert result.returncode
        assert "add python=3.12 to conda_packages" in " ".join((result.stdout + result.stderr).split())
        assert user.ssh(probe, "conda").strip() == "13 0.12.1"

        configure("toolz,cytoolz")
        user.ok("setup", "conda", timeout=1200)
        user.ok("resize", "conda", "--add", "1:compute", timeout=1200)
        on_frontend = user.ssh(probe, "conda")
        assert on_frontend.startswith("13 ")
        assert user.ssh(f"srun {probe}", "conda") == on_frontend
    finally:
        user.run("stop", "--yes", "--force", "conda")


def test_environment_from_a_baked_image_is_reused_and_can_be_changed(new_user, engine):
    user = new_user("conda")
    values = {"image": slurm_image(engine.api), "certificates": HOST_CERTIFICATES, "mode": "push"}
    user.configure(
        SLURM.format(packages="python=3.13", **values).replace("compute_nodes=0", "compute_nodes=1")
    )
    user.ok("bake", "conda", timeout=1200)
    try:
        user.ok("start", "conda", timeout=1200)
        user.ssh("test /opt/conda-env/elasticluster-lock.json -ot /etc/machine-id", "conda")
        user.configure(SLURM.format(packages="toolz", **values).replace("compute_nodes=0", "compute_nodes=1"))
        user.ok("setup", "conda", timeout=1200)
        probe = "python -c 'import sys, toolz; print(sys.version_info[1])'"
        assert user.ssh(f"{probe} && srun {probe}", "conda").split() == ["13", "13"]
    finally:
        user.run("stop", "--yes", "--force", "conda")
        user.run("bake", "conda", "--remove")
