test_auto_ip_assignment_and_request_floating_ip_cannot_both_be_enabled:
- conflicts with its inverse 'auto_ip_assignment' (…:2); remove one
test_unresolvable_references_are_errors[x=%(usr)s-message0]:
- '…:3: [cloud/a] x: %(usr)s is not defined in this section or in [DEFAULT]; did you mean ''user''?'
test_unresolvable_references_are_errors[x=%(x)s-message1]:
- '…:3: [cloud/a] x: %(…)s references are circular or nested too deeply'
test_conflicting_legacy_and_current_keys_are_an_error:
- '…:3: [cluster/a] setup: conflicts with its alias ''setup_provider'' (…:2); remove one'
