test_command_without_output_says_why[login]:
- 'node compute001: cannot load the private key /nowhere: No such file or directory'
test_command_without_output_says_why[status]:
- 'node compute001: exit status 3'
test_command_without_output_says_why[time]:
- node compute001 did not respond within … s
test_command_without_output_says_why[words]:
- 'node compute001: last words'
