"""Faults of servers that an autoscaler's access rules can cause."""

from elasticluster.providers.openstack.access_rules import explain_fault


def test_fault_of_a_nova_without_service_tokens_gets_both_remedies():
    explained = explain_fault("Build of instance aborted: Failed to allocate the network(s).")
    assert "send_service_user_token" in explained
    assert "autoscaler_access_rules=no" in explained


def test_unrelated_fault_is_unchanged():
    assert explain_fault("No valid host was found.") == "No valid host was found."
