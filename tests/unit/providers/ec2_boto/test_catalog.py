"""Looking up deprecated images."""

from __future__ import annotations

from typing import Any

from elasticluster.model import NodeSpec
from elasticluster.providers.ec2_boto.catalog import Catalog


class Old:
    """A cloud whose only image is deprecated, and therefore hidden from default listings."""

    is_aws = True

    def paginate(self, *_: str, IncludeDeprecated: bool = False, **asked: Any) -> list[Any]:  # noqa: N803 - the SDK's
        return [{"ImageId": "ami-1", "State": "available"}] if IncludeDeprecated else []


def test_deprecated_image_is_found_by_name() -> None:
    cloud: Any = Old()
    spec = NodeSpec(kind="compute", image_id="debian-11-amd64", image_user="admin", flavor="t3.small")
    assert Catalog(cloud).image(spec).id == "ami-1"
