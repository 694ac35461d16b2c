test_what_openssh_would_not_take_is_refused[sftp_command-given2-message2]:
- 'sftp: option -t not recognized.'
test_what_openssh_would_not_take_is_refused[sftp_command-given3-message3]:
- 'sftp takes at most one remote path, got 2: a b.'
test_what_openssh_would_not_take_is_refused[ssh_command-given0-message0]:
- 'ssh: option -Z not recognized.'
test_what_openssh_would_not_take_is_refused[ssh_command-given1-message1]:
- 'ssh: option -p requires argument.'
