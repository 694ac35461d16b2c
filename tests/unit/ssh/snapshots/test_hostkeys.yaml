test_file_that_cannot_be_written_is_named:
- 'Cannot write …: File exists.'
test_fingerprint_of_nonsense_says_so[]:
- ''''' (invalid key)'
test_fingerprint_of_nonsense_says_so[ssh-ed25519 !]:
- '''ssh-ed25519 !'' (invalid key)'
test_fingerprint_of_nonsense_says_so[ssh-ed25519]:
- '''ssh-ed25519'' (invalid key)'
