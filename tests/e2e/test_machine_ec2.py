"""An instance of the virtual EC2 cloud behaves like a real one. The tests follow one instance, in order."""

from __future__ import annotations

import base64
import socket
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
from botocore.exceptions import ClientError
from tests.clouds.ec2.server import DEBIAN
from tests.clouds.ec2.virtual.addresses import CLIENT, METADATA
from tests.clouds.ec2.virtual.image import debian_image
from tests.clouds.ec2.virtual.server import VirtualEc2
from tests.support.e2e.virtual_machines import wait_for

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered]

BOOT = 3600
USER_DATA = "#!/bin/sh\necho ran >>/var/tmp/user-data\n"
END_OF_KEYS = "-----END SSH HOST KEY KEYS-----"


@dataclass
class Instance:
    cloud: VirtualEc2
    ec2: Any
    id: str
    directory: Path

    def describe(self) -> dict[str, Any]:
        return self.ec2.describe_instances(InstanceIds=[self.id])["Reservations"][0]["Instances"][0]

    def wait_for_state(self, state: str) -> dict[str, Any]:
        wait_for(lambda: self.describe()["State"]["Name"] == state, BOOT)
        return self.describe()

    def read_console(self) -> str:
        return self.ec2.get_console_output(InstanceId=self.id, Latest=True).get("Output", "")

    def run(self, script: str) -> subprocess.CompletedProcess[str]:
        """Log in at the public address, accepting only the host keys from the console."""
        options = [
            f"UserKnownHostsFile={self.directory}/known_hosts",
            "HostKeyAlias=instance",
            "BatchMode=yes",
        ]
        command = ["ssh", "-F", "none", "-i", f"{self.directory}/key", *(f"-o{item}" for item in options)]
        address = self.describe()["PublicIpAddress"]
        return subprocess.run(
            [*command, f"admin@{address}", script], capture_output=True, text=True, check=False
        )

    def ssh(self, script: str) -> list[str]:
        done = self.run(script)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout.splitlines()


@pytest.fixture(scope="module")
def instance(engine: Any, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Instance]:
    directory = tmp_path_factory.mktemp("ec2")
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", directory / "key"], check=True)
    with VirtualEc2(directory=directory, image=debian_image(engine.api)) as cloud, cloud.as_client():
        ec2 = cloud.client()
        ec2.import_key_pair(KeyName="mine", PublicKeyMaterial=(directory / "key.pub").read_bytes())
        group = ec2.create_security_group(GroupName="ssh", Description="SSH")["GroupId"]
        ec2.authorize_security_group_ingress(
            GroupId=group, IpProtocol="tcp", FromPort=22, ToPort=22, CidrIp=f"{CLIENT}/32"
        )
        (launched,) = ec2.run_instances(
            ImageId=DEBIAN,
            InstanceType="c5d.large",
            KeyName="mine",
            SecurityGroupIds=[group],
            UserData=USER_DATA,
            BlockDeviceMappings=[{"DeviceName": "/dev/xvda", "Ebs": {"VolumeSize": 10}}],
            MinCount=1,
            MaxCount=1,
        )["Instances"]
        yield Instance(cloud, ec2, launched["InstanceId"], directory)
        ec2.close()


def test_console_shows_the_host_keys_and_the_key_pair_logs_in(instance: Instance) -> None:
    wait_for(lambda: END_OF_KEYS in instance.read_console(), BOOT)
    lines = (
        instance.read_console().partition("-----BEGIN SSH HOST KEY KEYS-----")[2].partition(END_OF_KEYS)[0]
    )
    keys = [f"instance {line}\n" for line in lines.splitlines() if line.startswith(("ssh-", "ecdsa-"))]
    (instance.directory / "known_hosts").write_text("".join(keys))
    assert instance.ssh("sudo whoami; systemd-detect-virt --container; :") == ["root", "none"]


def test_cloud_init_applies_the_host_name_and_user_data_from_ec2(instance: Instance) -> None:
    name = instance.describe()["PrivateDnsName"]
    script = f"cat /run/cloud-init/cloud-id /var/tmp/user-data; hostname; getent hosts {name} | cut -d' ' -f1"
    address = instance.describe()["PrivateIpAddress"]
    assert instance.ssh(script) == ["aws", "ran", name.partition(".")[0], address]


def test_metadata_service_requires_a_token(instance: Instance) -> None:
    url = f"http://{METADATA}/latest"
    script = f"""
        curl -sw '%{{http_code}}\\n' {url}/meta-data/instance-id
        token=$(curl -sX PUT -H 'X-aws-ec2-metadata-token-ttl-seconds: 60' {url}/api/token)
        curl -sH "X-aws-ec2-metadata-token: $token" {url}/meta-data/instance-id
    """
    assert instance.ssh(script) == ["401", instance.id]


def test_disks_are_nvme_devices_of_the_requested_sizes(instance: Instance) -> None:
    script = "for disk in /sys/block/nvme*n1; do echo $(cat $disk/device/model $disk/size); done | sort"
    assert instance.ssh(script) == [
        f"Amazon EC2 NVMe Instance Storage {50 * 10**9 // 512}",
        f"Amazon Elastic Block Store {10 * 2**30 // 512}",
    ]
    source, size = instance.ssh("findmnt -bno SOURCE,SIZE /")[0].split()
    assert source in {"/dev/nvme0n1p1", "/dev/nvme1n1p1"}
    assert int(size) > 9 * 2**30


def test_only_admitted_ports_are_open_and_no_route_leads_out(instance: Instance) -> None:
    described = instance.describe()
    with pytest.raises(TimeoutError):
        socket.create_connection((described["PublicIpAddress"], 23), timeout=3)
    with pytest.raises(OSError, match="unreachable"):
        socket.create_connection((described["PrivateIpAddress"], 22), timeout=3)
    for namespace in (instance.cloud.network.cloud, instance.cloud.network.client):
        assert not subprocess.check_output(["ip", "-netns", namespace, "route", "show", "default"])


def test_restart_keeps_the_root_volume_but_not_the_address_or_instance_store(instance: Instance) -> None:
    store = "/dev/$(grep -l Instance /sys/block/nvme*n1/device/model | cut -d/ -f4)"
    instance.ssh(f"echo kept >file; echo lost | sudo tee {store}")
    before = instance.describe()
    instance.ec2.stop_instances(InstanceIds=[instance.id])
    with pytest.raises(ClientError, match="IncorrectInstanceState"):
        instance.ec2.start_instances(InstanceIds=[instance.id])
    assert "PublicIpAddress" not in instance.wait_for_state("stopped")
    assert "reboot: Power down" in instance.read_console()

    instance.ec2.start_instances(InstanceIds=[instance.id])
    after = instance.wait_for_state("running")
    assert after["PublicIpAddress"] != before["PublicIpAddress"]
    assert after["PrivateIpAddress"] == before["PrivateIpAddress"]
    assert after["LaunchTime"] > before["LaunchTime"]
    wait_for(lambda: " finished at " in instance.read_console(), BOOT)
    script = f"cat file /var/tmp/user-data; sudo head -c 3 {store} | base64"
    assert instance.ssh(script) == ["kept", "ran", base64.b64encode(bytes(3)).decode()]


def test_machine_follows_the_clock_of_the_cloud(instance: Instance) -> None:
    before = int(instance.ssh("date +%s")[0])
    instance.cloud.skip(86400)
    instance.ssh("sudo systemctl restart systemd-timesyncd")
    wait_for(lambda: int(instance.ssh("date +%s")[0]) > before + 86400, BOOT)


def test_powering_off_from_inside_stops_the_instance_and_its_bill(instance: Instance) -> None:
    instance.run("sudo systemctl poweroff")
    assert instance.wait_for_state("stopped")["StateReason"]["Code"] == "Client.InstanceInitiatedShutdown"
    (_, first), (_, second) = charges = instance.cloud.list_charges()
    assert first < 86400 < second
    instance.cloud.skip(3600)
    assert instance.cloud.list_charges() == charges


def test_terminating_deletes_the_disks(instance: Instance) -> None:
    instance.ec2.terminate_instances(InstanceIds=[instance.id])
    instance.wait_for_state("terminated")
    assert not [*instance.directory.glob("machines/*/*.disk")]
