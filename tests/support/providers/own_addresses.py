"""Public addresses that the user has reserved with the cloud's own tools."""

import contextlib

from tests.support.providers.clouds_under_test import Ec2, Google


@contextlib.contextmanager
def reserve_address(cloud):
    """Yield an address. Releasing it afterwards fails if ElastiCluster has released it."""
    if isinstance(cloud, Ec2):
        ec2 = cloud.server.client()
        address = ec2.allocate_address(Domain="vpc")
        yield address["PublicIp"]
        (found,) = ec2.describe_addresses(PublicIps=[address["PublicIp"]])["Addresses"]
        assert not found.get("Tags")
        ec2.release_address(AllocationId=address["AllocationId"])
    elif isinstance(cloud, Google):
        yield (address := cloud.server.reserve_address())
        del cloud.server.reserved[address]
    else:
        network = cloud.project.connect().network
        address = network.create_ip(floating_network_id=network.find_network("public").id)
        yield address.floating_ip_address
        network.delete_ip(address, ignore_missing=False)
