test_cloud_that_may_not_be_asked_for_consoles_stops_nobody:
- You may not read consoles. Host keys are accepted on first contact.
- Host keys of 3 nodes were accepted on first contact.
test_console_that_lags_is_asked_once_more:
- Host keys of 1 node were accepted on first contact.
test_first_contact_through_the_gateway_is_said_openly:
- Host keys of 3 nodes were accepted on first contact, 2 of them through frontend001.
test_node_that_shows_another_key_than_its_console_is_given_up:
- 'host key: shows another host key'
test_nodes_behind_are_given_up_with_a_gateway_that_dies:
- 'boot: its instance i-0001 is broken'
- 'gateway: through frontend001: it is deaf'
- 'gateway: through frontend001: it is deaf'
test_nodes_behind_say_that_the_gateway_did_not_answer_in_time:
- 'connection refused: 192.0.2.1:22 refuses connections (gave up after … s)'
- 'gateway: through frontend001: 192.0.2.1:22 refuses connections (gave up after … s)'
- 'gateway: through frontend001: 192.0.2.1:22 refuses connections (gave up after … s)'
test_status_names_the_gateway_that_bars_the_way:
- 'connection refused: 192.0.2.1:22 refuses connections'
- 'gateway: through frontend001: it is deaf'
- 'gateway: through frontend001: it is deaf'
