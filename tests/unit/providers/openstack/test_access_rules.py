"""Faults of servers that an autoscaler's access rules can cause."""

from elasticluster.providers.openstack.access_rules import explain_fault


def test_fault_of_a_nova_without_service_tokens_gets_both_remedies():
    explained = explain_fault("Build of instance aborted: Failed to allocate the network(s).")
    assert "send_service_user_token" in explained
    assert "autoscaler_access_rules=no" in explained


def test_unrelated_fault_is_unchanged():
    assert explain_fault("No valid host was found.") == "No valid host was found."


def test_retried_build_gets_the_hint_only_if_nova_omits_the_cause():
    retried = "Exceeded maximum number of retries. "
    assert "send_service_user_token" in explain_fault(f"{retried}Exhausted all hosts available for retrying.")
    assert "send_service_user_token" not in explain_fault(f"{retried}Last exception: No space left on device")
