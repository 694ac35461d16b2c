"""Key definitions for cloud providers that are not implemented yet.

Once a provider exists, its own definitions take precedence and its entry here can be deleted. Keys that may
come from the environment or from the provider's own files are optional.
"""

from __future__ import annotations

from elasticluster._keys.key import Key

_NETWORKS = "networks or subnets to attach instances to"
_DISK = "boot disk size, in GB"

_AZURE = (
    (
        Key(
            "subscription_id",
            "str",
            help="subscription ID",
            place=True,
            environment=("AZURE_SUBSCRIPTION_ID",),
        ),
        Key("tenant_id", "str", help="tenant ID", environment=("AZURE_TENANT_ID",)),
        Key("client_id", "str", help="service principal ID", environment=("AZURE_CLIENT_ID",)),
        Key("secret", "str", help="client secret", secret=True, environment=("AZURE_CLIENT_SECRET",)),
        Key("location", "str", default="westus", help="Azure region", place=True),
        Key("vm_deployment_template", "path", help="Resource Manager template for instances"),
        Key("net_deployment_template", "path", help="Resource Manager template for the network"),
    ),
    (
        Key("boot_disk_size", "int", default=30, minimum=1, help=_DISK),
        Key(
            "storage_account_type",
            "str",
            default="Standard_LRS",
            choices=("Standard_LRS", "Premium_LRS", "StandardSSD_LRS", "UltraSSD_LRS"),
            help="boot disk type",
        ),
    ),
)

_OPENNEBULA = (
    (
        Key("endpoint", "url", help="API endpoint", place=True, environment=("ONE_URL",)),
        Key("username", "str", help="user name", environment=("ONE_USERNAME", "ONE_AUTH")),
        Key("password", "str", help="password", secret=True, environment=("ONE_PASSWORD", "ONE_AUTH")),
    ),
    (Key("network_ids", "list", help=_NETWORKS),),
)

_LIBCLOUD = (
    (Key("driver_name", "str", required=True, help="Libcloud driver, such as exoscale", place=True),),
    (
        Key("network_ids", "list", help=_NETWORKS),
        Key("image_user_password", "str", help="login user's password", secret=True),
    ),
)

DOCUMENTED: dict[str, tuple[tuple[Key, ...], tuple[Key, ...]]] = {
    "azure": _AZURE,
    "libcloud": _LIBCLOUD,
    "opennebula": _OPENNEBULA,
}
"""Providers whose sections are validated even though they cannot start clusters yet."""

PASSTHROUGH_PROVIDERS: frozenset[str] = frozenset({"libcloud"})
"""Providers that pass unknown ``[cloud/NAME]`` keys through to their driver."""
