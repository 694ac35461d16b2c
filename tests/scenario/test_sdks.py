"""Cloud SDKs are imported lazily, and a missing one produces a one-line error."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest
from tests.support.snapshots import Snapshot

CONFIG = """\
[cloud/here]
provider=docker
[cloud/amazon]
provider=ec2_boto
ec2_region=eu-west-1
[cloud/lab]
provider=openstack
auth_url=https://cloud.example.org:5000/v3
[login/me]
image_user=debian
[setup/plain]
compute_groups=
[DEFAULT]
login=me
setup=plain
image_id=debian-13
flavor=1cpu-1ram
compute_nodes=1
[cluster/on-here]
cloud=here
[cluster/on-amazon]
cloud=amazon
[cluster/on-lab]
cloud=lab
"""
SDKS = ("boto3", "botocore", "docker", "keystoneauth1", "openstack", "requests", "urllib3")
RUN = """
import sys
for name in {missing}:
    sys.modules[name] = None  # makes the import fail
sys.argv[1:] = {words}
from elasticluster.main import main
try:
    main()
finally:
    print("LOADED", *(name for name in {sdks} if sys.modules.get(name)))
"""


def run(folder: Path, *words: str, missing: tuple[str, ...] = ()) -> subprocess.CompletedProcess[str]:
    config = folder / "config"
    config.write_text(CONFIG)
    options = ["-c", str(config), "-s", str(folder / "storage")]
    code = RUN.format(missing=missing, words=[*words, *(() if "--help" in words else options)], sdks=SDKS)
    return subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=False)


@pytest.mark.parametrize("words", ["--help", "list", "list-templates", "config check", "config show on-lab"])
def test_offline_command_loads_no_sdk(tmp_path: Path, words: str) -> None:
    done = run(tmp_path, *words.split())
    assert done.returncode == 0, done.stderr
    assert done.stdout.splitlines()[-1] == "LOADED"


@pytest.mark.parametrize(
    ("template", "section", "provider", "package", "extra"),
    [
        ("on-amazon", "amazon", "ec2_boto", "boto3", "aws"),
        ("on-lab", "lab", "openstack", "openstack", "openstack"),
    ],
)
def test_missing_cloud_sdk_is_reported_in_one_line_before_starting(
    tmp_path: Path, template: str, section: str, provider: str, package: str, extra: str, snapshot: Snapshot
) -> None:
    done = run(tmp_path, "start", template, missing=(package,))
    assert done.returncode == 78
    where, _, problem = done.stderr.strip().partition(f": [cloud/{section}] provider: ")
    assert where.startswith(f"Error: {tmp_path}/config:")
    assert problem == snapshot(provider, extra, "install")
    assert len(done.stderr.splitlines()) == 1
    assert run(tmp_path, "list").stdout.startswith("No clusters found.")


def test_missing_sdk_is_reported_for_each_cloud(tmp_path: Path, snapshot: Snapshot) -> None:
    done = run(
        tmp_path, "gc", "--dry-run", "--cloud", "amazon", "--cloud", "lab", missing=("boto3", "openstack")
    )
    assert done.returncode == 69
    warnings = [line for line in done.stderr.splitlines() if line.startswith("WARNING")]
    assert warnings == [snapshot("[cloud/amazon]", "ec2_boto", "aws"), snapshot("[cloud/lab]", "openstack")]
