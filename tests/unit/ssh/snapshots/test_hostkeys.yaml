test_unwritable_known_hosts_file_is_reported:
- 'Cannot write …: File exists.'
test_invalid_key_yields_a_placeholder_fingerprint[]:
- ''''' (invalid key)'
test_invalid_key_yields_a_placeholder_fingerprint[ssh-ed25519 !]:
- '''ssh-ed25519 !'' (invalid key)'
test_invalid_key_yields_a_placeholder_fingerprint[ssh-ed25519]:
- '''ssh-ed25519'' (invalid key)'
