test_key_missing_from_agent_is_reported:
- '127.0.0.1:… login skipped: the private key for … is not configured, and it is not in the SSH agent; run `ssh-add PRIVATE_KEY`'
test_hanging_command_times_out:
- 127.0.0.1:… accepted user …, but `true` timed out after … s
test_disconnect_during_login_is_reported:
- '127.0.0.1:… disconnected while authenticating …: …'
test_corrupt_key_file_is_reported:
- 'cannot load the private key …: …'
test_missing_key_file_is_reported:
- 'cannot load the private key /nowhere/key: No such file or directory'
test_error_for_an_unknown_user_names_the_user_and_the_key:
- '127.0.0.1:… rejected key … for user nobody-here: the user does not exist or the key is not authorized'
test_missing_key_and_agent_are_reported:
- '127.0.0.1:… login skipped: no key file is configured, and no SSH agent keys are available'
test_encrypted_key_without_public_key_is_reported:
- '127.0.0.1:… login skipped: key … is protected by a passphrase; its public key is needed to find it in the agent'
test_encrypted_key_without_agent_is_reported:
- '127.0.0.1:… login skipped: key … is protected by a passphrase, and no SSH agent keys are available; run `ssh-add …`'
test_disabled_public_key_authentication_is_reported:
- '127.0.0.1:… does not allow public key authentication for …, only: keyboard-interactive'
test_account_that_cannot_run_commands_is_reported:
- '127.0.0.1:… accepted user …, but `true` exited with 3: This account is closed.'
test_host_key_mismatch_reports_both_fingerprints:
- '127.0.0.1:… presented host key …, but … is pinned for compute001: a different host may be using this address'
test_error_for_a_rejected_key_names_the_user_and_the_key:
- '127.0.0.1:… rejected key … for user …: the user does not exist or the key is not authorized'
