"""The cuda role's scripts, run against stub commands. They have not run on a machine with a GPU."""

import json
import shutil
import sys

import pytest
import yaml
from ansible.template import Templar, trust_as_template
from tests.support.playbooks.programs import install, on, told

from elasticluster.setup.systems import SOFTWARE_ROLES

ROLE = SOFTWARE_ROLES / "cuda"
VARIABLES = yaml.safe_load((ROLE / "vars/main.yml").read_text())
# Runs the code with a libcuda whose cuInit returns the number in the file `status`.
PYTHON = f"""exec {sys.executable} -I -c "import ctypes, types
ctypes.CDLL = lambda name: types.SimpleNamespace(cuInit=lambda flags: int(open('status').read()))
$3"
"""
MADISON = """cat <<END
nvidia-fabricmanager-580 | 580.95.05-0ubuntu1 | http://mirror noble-updates/multiverse amd64 Packages
nvidia-fabricmanager-580 | 580.65.06-0ubuntu1 | http://mirror noble/multiverse amd64 Packages
END"""


@pytest.fixture
def node(tmp_path):
    """An Ubuntu node with an NVSwitch and driver 580.65.06, but no Fabric Manager."""
    (tmp_path / "status").write_text("802")
    install(tmp_path, "python3", PYTHON)
    install(tmp_path, "nvidia-smi", "echo 580.65.06; echo 580.65.06")
    install(tmp_path, "apt-cache", MADISON)
    install(tmp_path, "apt-get", '[ $1 = update ] || { shift $(($# - 1)); echo "$1" >>done; touch unit; }')
    install(
        tmp_path, "systemctl", 'test -e unit && { [ $1 = cat ] || { echo "$1" >>done; echo 0 >status; }; }'
    )
    install(tmp_path, "sleep", "")
    return tmp_path


def start_fabric_manager(node, *prefix):
    return on(node, *prefix, "sh", ROLE / "files/start-fabric-manager.sh", VARIABLES["cuda_init"])


@pytest.mark.parametrize("status", [0, 802, 803])
def test_health_check_fails_if_cuda_cannot_be_initialized(node, status):
    (node / "status").write_text(str(status))
    (task,) = yaml.safe_load((ROLE / "tasks/check.yml").read_text())
    templar = Templar(variables={"cuda_has_gpu": True, "cuda_init": VARIABLES.get("cuda_init")})
    result = on(node, "bash", "-c", templar.template(trust_as_template(task["vars"]["common_check"])))
    assert bool(result.returncode) == bool(status) == (f"CUDA error {status}" in result.stderr)


def test_fabric_manager_is_installed_once_at_the_same_version_as_the_driver(node):
    results = [start_fabric_manager(node) for _ in range(2)]
    assert [(result.returncode, result.stdout) for result in results] == [(0, "changed\n"), (0, "")]
    assert told(node) == ["nvidia-fabricmanager-580=580.65.06-0ubuntu1", "enable"]


@pytest.mark.parametrize("name", ["nvidia-fabricmanager", "nvidia-fabric-manager"])
def test_fabric_manager_is_installed_with_dnf(node, name):
    (node / "apt-get").unlink()
    for tool in ("sh", "timeout", "grep", "head", "touch"):
        (node / tool).symlink_to(shutil.which(tool))
    install(node, "dnf", f'shift $(($# - 1)); [ "$1" = {name}-580.65.06 ] && touch unit')
    assert start_fabric_manager(node, "env", f"PATH={node}").returncode == 0
    assert told(node) == ["enable"]


def test_preinstalled_fabric_manager_is_started_without_reinstalling(node):
    (node / "unit").touch()
    assert start_fabric_manager(node).returncode == 0
    assert told(node) == ["enable"]


@pytest.mark.parametrize("status", [0, 100])
def test_fabric_manager_is_skipped_unless_cuda_needs_it(node, status):
    (node / "status").write_text(str(status))
    assert start_fabric_manager(node).returncode == 0
    assert not told(node)


@pytest.mark.parametrize(
    ("command", "stub", "cause"),
    [
        ("nvidia-smi", "echo 580.65", "no repository has this version"),
        ("apt-get", "echo 'E: unmet dependencies'; false", "unmet dependencies"),
        ("systemctl", "[ $1 = cat ]", "versions differ"),
        ("systemctl", "", "still reports error 802"),
    ],
)
def test_fabric_manager_failure_is_explained(node, command, stub, cause):
    install(node, "journalctl", "echo versions differ")
    install(node, command, stub)
    result = start_fabric_manager(node)
    assert result.returncode == 1
    assert cause in result.stderr
    assert "Use an image" in result.stderr


@pytest.mark.parametrize(
    ("images", "flavors"),
    [
        ("6.12.43+deb13-cloud-amd64 cloud-amd64 cloud-amd64-dbg", ["cloud-amd64"]),
        ("unsigned-6.8.0-1021-aws aws-lts-24.04 extra-virtual virtual", ["aws-lts-24.04", "virtual"]),
        ("", []),
    ],
)
def test_probe_script_lists_the_kernel_headers_package_for_each_installed_kernel_flavor(
    node, images, flavors
):
    listing = f"for name in {images}; do echo installed linux-image-$name; done"
    install(node, "dpkg-query", f"{listing}; echo not-installed linux-image-generic")
    facts = json.loads(on(node, "sh", ROLE / "files/probe.sh").stdout)
    assert facts["metapackages"] == [f"linux-headers-{flavor}" for flavor in flavors]


def hold_driver(node, *metapackages):
    script = (ROLE / "files/hold-driver.sh").read_text().replace("/etc/", f"{node}/")
    result = on(node, "sh", "-c", script, "hold-driver", *metapackages)
    assert result.returncode == 0, result.stderr
    return result.stdout


@pytest.mark.parametrize(
    ("module", "headers", "holds_kernel"),
    [("nvidia-current", "installed", False), ("nvidia", "not-installed", True), ("zfs", "installed", True)],
)
def test_nvidia_driver_is_excluded_from_unattended_upgrades(node, module, headers, holds_kernel):
    (node / "apt/apt.conf.d").mkdir(parents=True)
    install(node, "dkms", f"echo {module}/1.0: installed")
    install(node, "dpkg-query", f"printf {headers}")
    assert [hold_driver(node, "linux-headers-aws") for _ in range(2)] == ["changed\n", ""]
    text = (node / "apt/apt.conf.d/90elasticluster-nvidia").read_text()
    assert 'Unattended-Upgrade::Package-Blacklist { ".*nvidia"; ' in text
    assert ('"linux-";' in text) == holds_kernel


def test_nvidia_driver_is_excluded_from_automatic_dnf_updates(node):
    path = node / "dnf/automatic.conf"
    path.parent.mkdir()
    path.write_text("[commands]\napply_updates = yes\n[base]\ndebuglevel = 1\n")
    install(node, "dkms", "")
    hold_driver(node)
    assert "kernel*" in path.read_text()
    install(node, "dkms", "echo nvidia/1.0: installed")
    assert [hold_driver(node) for _ in range(2)] == ["changed\n", ""]
    assert path.read_text().endswith("yes\n[base]\nexcludepkgs = *nvidia* cuda-drivers*\ndebuglevel = 1\n")
