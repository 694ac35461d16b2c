test_closed_port_refuses:
- 127.0.0.1:… refuses connections
test_failing_proxy_command_is_quoted:
- '127.0.0.1:22 was not reached: `sh -c ''echo one; echo no route to 127.0.0.1; exit 1'' >&2` ended with status 1: no route to 127.0.0.1'
test_ipv6_address_is_written_with_brackets:
- '[::1]:22 was not reached: `true` ended with status 0'
test_name_without_address_is_told[fe80::1%nowhere-reason0]:
- '''…'' has no address: Name or service not known'
test_name_without_address_is_told[no..name-reason1]:
- '''…'' has no address: it is not a host name'
test_port_that_accepts_and_closes_refuses:
- 127.0.0.1:… closed the connection before SSH answered
test_port_that_accepts_and_says_nothing_is_timed_out:
- 127.0.0.1:… accepts connections, but SSH did not answer within 0.3 s
test_proxy_command_that_lives_on_without_output_is_told:
- '127.0.0.1:22 was not reached: `…` closed its output: no route'
test_server_that_breaks_off_after_its_banner_is_told:
- '127.0.0.1:… broke off SSH: the connection was closed'
test_server_that_is_none_of_ssh_is_told:
- 127.0.0.1:… answers, but does not speak SSH
test_silent_proxy_command_is_told:
- 127.0.0.1:22 did not answer through the proxy command within 0.3 s
