test_gateway_is_never_believed_on_first_contact:
- 'through frontend001: 127.0.0.1:… was not logged in to: its host key is not known'
test_gateway_that_does_not_forward_is_told:
- 'through frontend001: 127.0.0.1:… sshd there does not forward to it (AllowTcpForwarding)'
test_gateway_that_knows_no_such_user_is_told:
- 'through frontend001: 127.0.0.1:… does not let user nobody-here in with key …: no such user there, or one that does not accept it'
test_gateway_that_refuses_bars_all_behind_it:
- 'through frontend001: 127.0.0.1:… refuses connections'
test_node_that_does_not_speak_is_timed_out:
- 'through frontend001: 127.0.0.1:… did not agree on keys within 1 s…'
test_node_that_the_gateway_does_not_reach_is_told:
- 'through frontend001: 127.0.0.1:… cannot be reached from there'
