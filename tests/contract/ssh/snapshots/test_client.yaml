test_output_method_reports_why_the_command_failed[login]:
- 'node compute001: 127.0.0.1:… login failed: cannot load the private key /nowhere: No such file or directory'
test_output_method_reports_why_the_command_failed[status]:
- 'node compute001: exit status 3'
test_output_method_reports_why_the_command_failed[time]:
- 'node compute001: did not respond within … s'
test_output_method_reports_why_the_command_failed[words]:
- 'node compute001: last words'
