"""The roles of a managed autoscaler's application credential."""

from types import SimpleNamespace

import pytest

from elasticluster.providers.openstack.application_credentials import ApplicationCredentials


@pytest.mark.parametrize(
    ("held", "delegated"),
    [
        (["admin", "reader", "member"], ["member", "reader"]),
        (["_member_"], ["_member_"]),
        (["reader"], []),
    ],
)
def test_credential_includes_the_reader_role_explicitly(held, delegated):
    token = SimpleNamespace(role_names=held, role_ids=[f"id-{name}" for name in held])
    credentials = ApplicationCredentials(SimpleNamespace(get_token=lambda: token))
    assert credentials.list_member_roles() == [f"id-{name}" for name in delegated]
