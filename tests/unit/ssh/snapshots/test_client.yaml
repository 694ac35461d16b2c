test_invalid_openssh_arguments_are_rejected[sftp_command-given2-message2]:
- 'sftp: option -t not recognized.'
test_invalid_openssh_arguments_are_rejected[sftp_command-given3-message3]:
- 'sftp takes at most one remote path, got 2: a b.'
test_invalid_openssh_arguments_are_rejected[ssh_command-given0-message0]:
- 'ssh: option -Z not recognized.'
test_invalid_openssh_arguments_are_rejected[ssh_command-given1-message1]:
- 'ssh: option -p requires argument.'
