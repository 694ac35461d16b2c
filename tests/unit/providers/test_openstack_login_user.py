"""The login user that `init openstack` chooses for an image."""

from types import SimpleNamespace

import pytest
from openstack.image.v2.image import Image

from elasticluster.model import NodeSpec
from elasticluster.providers.openstack.discovery import OpenStackDiscovery


@pytest.mark.parametrize(
    ("name", "declared", "user"),
    [("CC-Ubuntu24.04", None, "cc"), ("Ubuntu 24.04", None, "ubuntu"), ("CC-Ubuntu24.04", "alice", "alice")],
)
def test_login_user_is_reported_as_a_guess_if_the_image_declares_none(name, declared, user):
    discovery = OpenStackDiscovery({})
    discovery._catalog = SimpleNamespace(image=lambda _: Image(name=name, os_admin_user=declared))
    spec = NodeSpec(kind="compute", image_id=name, image_user="", flavor="m1.small")
    assert discovery.find_user(spec, "ubuntu") == user
    assert [f"'{user}' is a guess" in note for note in discovery.notes] == ([] if declared else [True])
