test_account_that_cannot_run_commands_is_reported:
- '127.0.0.1:… accepted user …, but `true` exited with 3: This account is closed.'
test_corrupt_key_file_is_reported:
- '127.0.0.1:… login failed: cannot load the private key …: …'
test_disabled_public_key_authentication_is_reported:
- 127.0.0.1:… requires keyboard-interactive authentication for user …
test_disconnect_during_login_is_reported:
- '127.0.0.1:… disconnected while authenticating …: …'
test_error_for_a_rejected_key_names_the_user_and_the_key:
- '127.0.0.1:… rejected key … for user …: the user does not exist or the key is not authorized'
test_error_for_an_unknown_user_names_the_user_and_the_key:
- '127.0.0.1:… rejected key … for user nobody-here: the user does not exist or the key is not authorized'
test_hanging_authentication_times_out:
- 127.0.0.1:… did not finish the login within … s
test_hanging_command_times_out:
- 127.0.0.1:… accepted user …, but `true` timed out after … s
test_host_key_mismatch_reports_both_fingerprints:
- '127.0.0.1:… presented host key …, but … is pinned for compute001: a different host may be using this address'
test_incompatible_server_is_reported:
- '127.0.0.1:… runs an incompatible SSH server: … aes128-cbc'
test_last_words_of_a_server_that_ends_the_login_are_reported:
- '127.0.0.1:… ended the login: Your account has expired.'
test_missing_key_file_is_reported:
- '127.0.0.1:… login failed: cannot load the private key /nowhere/key: No such file or directory'
