test_agent_without_the_key_is_told:
- '127.0.0.1:… login skipped: the private key for … is not configured, and it is not in the SSH agent; run `ssh-add PRIVATE_KEY`'
test_command_that_hangs_is_timed_out:
- 127.0.0.1:… accepted user …, but `true` timed out after … s
test_connection_that_ends_during_the_login_is_told:
- '127.0.0.1:… disconnected while authenticating …: …'
test_damaged_key_file_is_told:
- 'cannot load the private key …: …'
test_missing_key_file_is_told:
- 'cannot load the private key /nowhere/key: No such file or directory'
test_missing_user_names_user_and_key:
- '127.0.0.1:… rejected key … for user nobody-here: the user does not exist or the key is not authorized'
test_no_key_and_no_agent_is_told:
- '127.0.0.1:… login skipped: no key file is configured, and no SSH agent keys are available'
test_protected_key_whose_public_half_is_missing_tries_no_key:
- '127.0.0.1:… login skipped: key … is protected by a passphrase; its public key is needed to find it in the agent'
test_protected_key_without_agent_is_told:
- '127.0.0.1:… login skipped: key … is protected by a passphrase, and no SSH agent keys are available; run `ssh-add …`'
test_server_without_keys_is_told:
- '127.0.0.1:… does not allow public key authentication for …, only: keyboard-interactive'
test_user_who_may_run_nothing_is_told:
- '127.0.0.1:… accepted user …, but `true` exited with 3: This account is closed.'
test_wrong_host_key_names_both_fingerprints:
- '127.0.0.1:… presented host key …, but … is pinned for compute001: a different host may be using this address'
test_wrong_key_names_user_and_key:
- '127.0.0.1:… rejected key … for user …: the user does not exist or the key is not authorized'
