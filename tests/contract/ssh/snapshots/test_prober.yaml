test_agent_without_the_key_is_told:
- '127.0.0.1:… was not tried: of key … there is no private half here, and the SSH agent does not hold it; run `ssh-add PRIVATE_KEY`'
test_command_that_hangs_is_timed_out:
- 127.0.0.1:… lets user … in, but ran no command within 1 s
test_connection_that_ends_during_the_login_is_told:
- '127.0.0.1:… broke off the login of user …: …'
test_damaged_key_file_is_told:
- 'the private key … cannot be used: …'
test_missing_key_file_is_told:
- 'the private key /nowhere/key cannot be used: No such file or directory'
test_missing_user_names_user_and_key:
- '127.0.0.1:… does not let user nobody-here in with key …: no such user there, or one that does not accept it'
test_no_key_and_no_agent_is_told:
- '127.0.0.1:… was not tried: no key file is given, and no SSH agent holds a key'
test_protected_key_whose_public_half_is_missing_tries_no_key:
- '127.0.0.1:… was not tried: key … is protected by a passphrase, and no public half says which of the agent it is'
test_protected_key_without_agent_is_told:
- '127.0.0.1:… was not tried: key … is protected by a passphrase, and no SSH agent holds a key; run `ssh-add …`'
test_server_without_keys_is_told:
- '127.0.0.1:… takes no keys from …, only: keyboard-interactive'
test_user_who_may_run_nothing_is_told:
- '127.0.0.1:… lets user … in, but `true` ended with 3 there: This account is closed.'
test_wrong_host_key_names_both_fingerprints:
- '127.0.0.1:… shows host key …, but … is pinned for compute001: another machine answers at this address'
test_wrong_key_names_user_and_key:
- '127.0.0.1:… does not let user … in with key …: no such user there, or one that does not accept it'
