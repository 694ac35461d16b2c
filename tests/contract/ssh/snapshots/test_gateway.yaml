test_another_machine_in_place_of_a_node_is_told:
- 'through frontend001: 127.0.0.1:… presented host key …, but … is pinned for compute001: a different host may be using this address'
test_another_machine_in_place_of_the_gateway_is_told:
- 'through frontend001: 127.0.0.1:… presented host key …, but … is pinned for frontend001: a different host may be using this address'
test_gateway_is_never_believed_on_first_contact:
- 'through frontend001: 127.0.0.1:… has no pinned host key, so login was skipped'
test_gateway_that_does_not_forward_is_told:
- 'through frontend001: 127.0.0.1:… is blocked by the gateway''s sshd (AllowTcpForwarding)'
test_gateway_that_knows_no_such_user_is_told:
- 'through frontend001: 127.0.0.1:… rejected key … for user nobody-here: the user does not exist or the key is not authorized'
test_gateway_that_refuses_bars_all_behind_it:
- 'through frontend001: 127.0.0.1:… refused the connection'
test_node_that_does_not_speak_is_timed_out:
- 'through frontend001: 127.0.0.1:… did not finish key exchange within … s…'
test_node_that_the_gateway_does_not_reach_is_told:
- 'through frontend001: 127.0.0.1:… is unreachable from the gateway'
