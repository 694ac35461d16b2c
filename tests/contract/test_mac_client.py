"""Commands that need no cluster, on the simulated Mac, and the simulation's own checks."""

import shlex
import sys

import pytest
from tests.support.mac.computer import PACKAGE, mount_exfat, pin_as_released, simulate_mac

from elasticluster.cluster import Cluster
from elasticluster.exceptions import ClusterConflict
from elasticluster.repository import JsonRepository, SqlRepository

pytestmark = [pytest.mark.integration, pytest.mark.requires("linux")]


@pytest.fixture
def mac(tmp_path):
    with simulate_mac(tmp_path) as mac:
        yield mac


@pytest.fixture
def volume(tmp_path):
    with mount_exfat(tmp_path) as volume:
        yield volume


def run_as_client(mac, source):
    """Run Python code as if it were in the package, and return its output."""
    program = f"exec(compile({source!r}, {str(PACKAGE / 'example.py')!r}, 'exec'))"
    result = mac.execute(sys.executable, "-c", program)
    assert result.returncode == 0, result.stderr
    return result.stdout.strip()


def store(repository, name):
    cluster = Cluster(name, repository=repository)
    cluster.add_node("compute", "debian-13", "debian", "1cpu-1ram", "default")
    repository.save_or_update(cluster)
    return cluster


@pytest.mark.parametrize(
    ("statement", "violation"),
    [
        ("pathlib.Path('/proc/meminfo').read_text()", "/proc/meminfo"),
        ("pathlib.Path('/proc/self').exists()", "/proc/self"),
        ("os.listdir('/sys/class')", "/sys/class"),
        ("subprocess.run(['sed', '-i', 's/a/b/', 'file'])", "sed -i s/a/b/ file"),
        ("subprocess.run('rm --force file', shell=True)", "rm --force file"),
        ("subprocess.run(['rm', 'file', '-f'])", "rm file -f"),
        ("subprocess.run(['/bin/date', '-d', 'now'])", "/bin/date"),
        (f"subprocess.run(['ssh', '-o', 'ControlPath={'s' * 87}', '-V'])", "s" * 87),
        (f"socket.socket(socket.AF_UNIX).bind('{'s' * 104}')", "s" * 104),
    ],
    ids=lambda value: value[:30],
)
def test_simulation_reports_a_linux_assumption_even_if_its_error_is_handled(mac, statement, violation):
    imports = "import contextlib, os, pathlib, socket, subprocess"
    run_as_client(mac, f"{imports}\nwith contextlib.suppress(OSError): {statement}")
    assert mac.take_violations() == [violation]


def test_configuration_commands_work(mac):
    assert "slurm" in mac.ok("list-templates")
    assert mac.ok("list") == "No clusters found.\n"


def test_host_queries_read_no_linux_files(mac):
    source = (
        "from elasticluster.providers.docker.node import bridge_options\n"
        "from elasticluster.state.lock import describe_process\n"
        "print(bridge_options(), len(describe_process()['kernel']))"
    )
    assert run_as_client(mac, source) == "{} 8"
    assert mac.take_violations() == []


def test_copied_storage_gets_another_owner_on_a_mac_with_the_same_name(mac, tmp_path):
    source = (
        "from elasticluster.repository import JsonRepository\n"
        "repository = JsonRepository('storage')\n"
        "repository.pin_owner(repository.owner); print(repository.owner)"
    )
    owner = run_as_client(mac, source)
    with simulate_mac(tmp_path) as other:
        assert run_as_client(other, source) != owner
    mac.host_name = "dhcp-17.example.org"
    assert run_as_client(mac, source) == owner


def test_renamed_mac_prints_the_command_that_adopts_its_former_owner(mac):
    storage = mac.home / "my clusters"
    storage.mkdir()
    owner = pin_as_released(JsonRepository(str(storage)), "Former.local")
    (mac.home / "empty.conf").touch()
    options = ("-c", "empty.conf", "-s", storage.name)
    _, *command = shlex.split(mac.run(*options, "volumes").stderr.split("adopt them: ")[1].splitlines()[0])
    assert owner in mac.ok(*command, "--yes")
    assert mac.run(*options, "volumes").stderr == ""


@pytest.mark.requires("root", "loop", "exfat")
@pytest.mark.parametrize("kind", ["files", "database"])
def test_cluster_cannot_share_the_files_of_one_whose_name_differs_in_case(volume, tmp_path, kind):
    url = f"sqlite:///{tmp_path}/clusters.db"
    repository = JsonRepository(str(volume)) if kind == "files" else SqlRepository(url, str(volume))
    store(repository, "lab").key_pair()
    key = (volume / "lab.key").read_text()
    for action in (lambda: store(repository, "Lab"), lambda: repository.store.delete("Lab")):
        with pytest.raises(ClusterConflict, match="`lab`"):
            action()
    assert repository.names() == ["lab"]
    assert (volume / "lab.key").read_text() == key


@pytest.mark.requires("root", "loop", "exfat")
def test_cluster_name_in_the_wrong_case_is_not_reported_as_a_renamed_file(mac, volume):
    store(JsonRepository(str(volume)), "lab")
    result = mac.run("-s", str(volume), "stop", "--yes", "--force", "LAB")
    assert result.returncode == ClusterConflict.exit_code, result.stderr
    assert "`lab`" in result.stderr
    assert JsonRepository(str(volume)).names() == ["lab"]


def test_names_that_differ_in_case_coexist_on_other_file_systems(tmp_path):
    repository = JsonRepository(str(tmp_path))
    for name in ("lab", "Lab"):
        store(repository, name).key_pair()
    repository.store.delete("Lab")
    assert repository.names() == ["lab"]
