"""A worker with `fast_network=yes` takes no jobs, and MPI does not run, unless its adapter works.

There is no such hardware here. The device is a directory, and only the last step replaces ``fi_info``.
"""

import os

import pytest
from tests.clouds.ec2.managed import managed_cloud
from tests.clouds.ec2.server import DEBIAN
from tests.support.e2e.managed import NAME, ManagedCluster

pytestmark = [pytest.mark.e2e, pytest.mark.full]

ADD_ADAPTER = """
mount -t tmpfs none /sys/bus/pci/devices && cd /sys/bus/pci/devices
mkdir -p 0000:00:06.0/driver && echo 0x1d0f >0000:00:06.0/vendor && echo 0xefa1 >0000:00:06.0/device
"""
FI_INFO = "/usr/local/bin/fi_info"
START_MPI = (
    "python3 -c \"import ctypes; ctypes.CDLL('libmpi.so.40', ctypes.RTLD_GLOBAL).MPI_Init(None, None)\""
)


def test_worker_joins_the_cluster_only_if_its_fast_network_adapter_works(tmp_path):
    with managed_cloud(f"ec-test-fabric-{os.getpid()}") as cloud:
        cluster = ManagedCluster(cloud, tmp_path)
        cluster.configure(autoscaler=None, scale_down_after=None, compute_nodes="1", compute_nodes_max=None)
        image = cloud.server.client().copy_image(  # Debian's own images are rejected
            SourceImageId=DEBIAN, SourceRegion=cloud.server.region, Name="debian-13-with-efa"
        )
        with (tmp_path / ".elasticluster/config").open("a") as config:
            config.write(f"[cluster/{NAME}/compute]\nflavor=c5n.18xlarge\nfast_network=yes\n")
            config.write(f"availability_zone=us-east-1a\nimage_id={image['ImageId']}\n")

        def expect_failure(command, reason):
            result = cluster.run(command, NAME)
            assert result.returncode
            assert reason in " ".join((result.stdout + result.stderr).split())

        def on_worker(script):
            return cloud.machines.run(cloud.machines.find(cluster.record.nodes[1].private_ip), script)

        expect_failure("start", "neither an Elastic Fabric Adapter nor a gVNIC")
        on_worker(ADD_ADAPTER)
        expect_failure("setup", "found no endpoint")
        assert "efa:" in on_worker("fi_info --list")
        assert "fell back" not in on_worker(f"{START_MPI} 2>&1 && echo fell back; :")
        assert "fell back" in on_worker(f"OMPI_MCA_pml=ob1 {START_MPI} 2>&1 && echo fell back; :")

        on_worker(f"ln -s /bin/true {FI_INFO}")
        cluster.ok("setup", NAME)
        assert cluster.shell("srun hostname").strip() == "compute001"
        assert on_worker("grep -c '^pml = cm' /etc/openmpi/openmpi-mca-params.conf").strip() == "1"
        assert "refused" in on_worker(f"rm {FI_INFO}; systemctl restart slurmd || echo refused")
        cluster.ok("stop", "--yes", NAME)
