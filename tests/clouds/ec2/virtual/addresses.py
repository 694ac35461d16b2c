"""The fixed addresses of the virtual EC2 cloud. They exist only in its network namespaces."""

from ipaddress import IPv4Network

VPC = IPv4Network("172.31.0.0/16")
SUBNETS = [*VPC.subnets(new_prefix=20)][:6]
"""The default subnets, one for each zone."""

PUBLIC = IPv4Network("198.51.100.0/24")
CLIENT = "192.0.2.2"
SERVICES = "192.0.2.1"
"""Where the client and the machines find the APIs and the package mirror."""

METADATA = "169.254.169.254"
TIME_SERVER = "169.254.169.123"
NAME_SERVER = str(VPC[2])
DOMAIN = "ec2.internal"

API_PORT, MIRROR_PORT, S3_PORT = 8773, 8080, 9000
API_URL = f"http://{SERVICES}:{API_PORT}"
MIRROR_URL = f"http://{SERVICES}:{MIRROR_PORT}"
