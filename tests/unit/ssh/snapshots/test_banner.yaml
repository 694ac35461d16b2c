test_closed_port_is_reported_as_refused:
- 127.0.0.1:… refused the connection
test_disconnect_after_the_banner_is_reported_as_refused:
- '127.0.0.1:… did not complete the SSH connection: connection closed'
test_failed_proxy_command_is_reported_with_its_output:
- '127.0.0.1:22 is unreachable through `sh -c ''(echo one; echo no route to 127.0.0.1) >&2; exit 1''`: no route to 127.0.0.1'
test_immediately_closed_connection_is_reported_as_refused:
- 127.0.0.1:… closed the connection before sending an SSH banner
test_ipv6_address_is_written_with_brackets:
- '[::1]:22 is unreachable through `true`: connection closed'
test_non_ssh_server_is_reported_as_refused:
- 127.0.0.1:… sent 'Exceeded MaxStartups' instead of an SSH banner
test_proxy_command_that_closes_stdout_is_reported:
- '127.0.0.1:22 is unreachable through `sh -c ''echo no route >&2; exec >&- <&-; exec sleep 60''`: no route'
test_silent_proxy_command_times_out:
- '127.0.0.1:22 is unreachable through `sleep 60`: no response in time'
test_silent_server_is_reported_as_timed_out:
- 127.0.0.1:… accepted the connection but sent no SSH banner within … s
test_unresolvable_hostname_is_reported[fe80::1%nowhere-reason0]:
- 'cannot resolve ''fe80::1%nowhere'': Name or service not known'
test_unresolvable_hostname_is_reported[no..name-reason1]:
- 'cannot resolve ''no..name'': invalid host name'
