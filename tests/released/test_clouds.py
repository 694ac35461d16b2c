"""Clusters on each cloud that releases stored, and machines like theirs; see README.md."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path

import pytest
from tests.support.paths import RELEASED, ROOT
from tests.support.released.on_clouds import CLOUDS, NAME, Account, configured
from tests.support.released.record import RELEASES, Home, mark_slow

pytestmark = [pytest.mark.e2e, pytest.mark.integration]


def remembered(home: Home, account: Account, sample: Path, closed_port: int) -> None:
    """Let a cluster be stored, and have its machines; these, and the key that they let in, are new."""
    storage = home.path / ".elasticluster/storage"
    storage.mkdir(mode=0o700)
    private = storage / f"{NAME}.key"
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", private], check=True)
    then = json.loads(sample.read_text())
    ids = account.make(then["made"], private.with_name(f"{NAME}.key.pub").read_text())
    cluster = then["stored"]["cluster"]
    cluster["cloud"]["args"] |= account.place
    fields = cluster if "cloud_account" in cluster else cluster["extra"]  # typed since version 4
    fields |= {"cloud_account": account.name} if account.name else {}
    for node in cluster["nodes"]:
        node["instance_id"] = ids[node["instance_id"]]
        node["public_ip"] = node["private_ip"] = "127.0.0.1"  # the recorded network no longer exists
        node["ssh_port"] = closed_port
    (storage / f"{NAME}.json").write_text(json.dumps(then["stored"]))


@pytest.mark.parametrize(
    ("release", "cloud"),
    [
        *(pytest.param("3b65a5c", cloud, marks=pytest.mark.full) for cloud in ("ec2", "openstack")),
        *(
            pytest.param(*release.values, cloud, marks=release.marks)
            for release in mark_slow(RELEASES[1:])
            for cloud in CLOUDS
        ),
    ],
)
def test_cluster_stored_by_an_earlier_release_can_be_listed_resized_and_stopped(
    release: str, cloud: str, closed_port: int, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("PYTHONPATH", f"{ROOT / 'src'}:{ROOT}")
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
    with CLOUDS[cloud]() as account:
        home = configured(tmp_path, account)
        remembered(home, account, RELEASED / release / f"clouds/{cloud}.json", closed_port)

        def run(command: str) -> str:
            done = home.run(f"elasticluster {command}")
            assert done.returncode == 0, done.stdout + done.stderr
            return done.stdout

        def nodes() -> list[str]:
            return [node["name"] for node in json.loads(run(f"list-nodes --json {NAME}"))["nodes"]]

        assert f"name:           {NAME}\n" in run("list")
        assert nodes() == ["frontend001", "compute001"]
        run(f"resize --yes -a 1:compute {NAME}")
        assert nodes() == ["frontend001", "compute001", "compute002"]
        run(f"resize --yes -r 1:compute {NAME}")
        assert len(nodes()) == 2
        run(f"stop --yes {NAME}")
        assert not account.contents()
