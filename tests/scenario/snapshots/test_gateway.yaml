test_denied_access_to_the_instance_console_causes_only_a_warning:
- You may not read consoles. Host keys are accepted on first contact.
- Host keys of 3 nodes were accepted on first contact.
test_instance_console_is_queried_again_if_it_does_not_show_host_keys_yet:
- Host keys of 1 node were accepted on first contact.
test_user_is_told_when_host_keys_are_trusted_on_first_use_through_the_gateway:
- Host keys of 3 nodes were accepted on first contact, 2 of them through frontend001.
test_node_fails_if_host_key_differs_from_console:
- 'host key: shows another host key'
test_private_nodes_fail_fast_if_gateway_dies:
- 'boot: its instance i-0001 is broken'
- 'gateway: through frontend001: it is deaf'
- 'gateway: through frontend001: it is deaf'
test_gateway_timeout_is_reported_for_each_private_node:
- 'connection refused: 127.20.0.1:22 refuses connections (gave up after … s)'
- 'gateway: through frontend001: 127.20.0.1:22 refuses connections (gave up after … s)'
- 'gateway: through frontend001: 127.20.0.1:22 refuses connections (gave up after … s)'
test_status_reports_unreachable_gateway:
- 'connection refused: 127.20.0.1:22 refuses connections'
- 'gateway: through frontend001: it is deaf'
- 'gateway: through frontend001: it is deaf'
