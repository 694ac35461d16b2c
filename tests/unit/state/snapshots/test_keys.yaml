test_missing_ssh_agent_socket_is_reported:
- No private key is configured for …, and no SSH agent is listening at SSH_AUTH_SOCK=….
test_key_missing_from_the_ssh_agent_is_reported:
- No private key is configured for …, and the SSH agent at SSH_AUTH_SOCK=… does not have the key.
test_dsa_private_key_is_rejected[-body1]:
- 'The key … is a DSA key, which OpenSSH 7.0 and later reject; use ed25519, RSA or ECDSA.

  Create a key with `ssh-keygen -t ed25519`, or omit the key to generate one per cluster.'
test_dsa_private_key_is_rejected[DSA -MIIBuwIBAAKBgQCdJ4PJ]:
- 'The key … is a DSA key, which OpenSSH 7.0 and later reject; use ed25519, RSA or ECDSA.

  Create a key with `ssh-keygen -t ed25519`, or omit the key to generate one per cluster.'
test_dsa_public_key_is_rejected:
- 'The key … is a DSA key, which OpenSSH 7.0 and later reject; use ed25519, RSA or ECDSA.

  Create a key with `ssh-keygen -t ed25519`, or omit the key to generate one per cluster.'
test_swapped_public_and_private_keys_are_reported:
- '… is a public key, not a private key.

  `user_key_private` is usually the file without the `.pub` extension.'
- '… is a private key, not a public key.

  Set `user_key_private` to this file and remove `user_key_public`.'
test_corrupt_private_key_is_reported_when_public_key_is_missing:
- '… is not a valid private key: expected a file that begins with `-----BEGIN … PRIVATE KEY-----`.'
test_missing_key_file_is_reported[private]:
- 'Cannot read the private key …: No such file or directory.

  Fix `user_key_private` in the configuration, or remove both `user_key_private` and `user_key_public` to generate a key pair for each cluster.'
test_missing_key_file_is_reported[public]:
- 'Cannot read the public key …: No such file or directory.

  Fix `user_key_public` in the configuration, or remove both `user_key_private` and `user_key_public` to generate a key pair for each cluster.'
test_pem_private_key_is_accepted_only_with_its_matching_public_key[PKCS8]:
- 'The private key … and the public key … do not match.

  Remove `user_key_public` from the configuration to derive it from the private key.'
test_pem_private_key_is_accepted_only_with_its_matching_public_key[TraditionalOpenSSL]:
- 'The private key … and the public key … do not match.

  Remove `user_key_public` from the configuration to derive it from the private key.'
test_unsupported_key_type_is_rejected:
- The key … is of type …; use ed25519, RSA or ECDSA.
test_mismatched_key_pair_is_rejected:
- 'The private key … and the public key … do not match.

  Remove `user_key_public` from the configuration to derive it from the private key.'
test_world_readable_private_key_is_rejected:
- 'Permissions … on the private key … are too open for OpenSSH.

  Run `chmod 600 …`.'
test_encrypted_pkcs8_key_skips_the_match_check:
- 'The private key … is protected by a passphrase, and no SSH agent is available: SSH_AUTH_SOCK is not set.

  Run `ssh-add …` first. Start an agent with `eval $(ssh-agent)`; list its keys with `ssh-add -L`.'
test_encrypted_key_mismatch_is_detected_without_the_passphrase:
- 'The private key … and the public key … do not match.

  Remove `user_key_public` from the configuration to derive it from the private key.'
test_encrypted_pem_key_requires_a_public_key_file:
- 'Cannot derive a public key from … key.pem: it is protected by a passphrase.

  Run `ssh-keygen -y -f ''… key.pem'' > ''… key.pem.pub''`.'
- 'The private key … key.pem is protected by a passphrase, and no SSH agent is available: SSH_AUTH_SOCK is not set.

  Run `ssh-add ''… key.pem''` first. Start an agent with `eval $(ssh-agent)`; list its keys with `ssh-add -L`.'
test_encrypted_key_without_an_ssh_agent_is_rejected:
- 'The private key … is protected by a passphrase, and no SSH agent is available: SSH_AUTH_SOCK is not set.

  Run `ssh-add …` first. Start an agent with `eval $(ssh-agent)`; list its keys with `ssh-add -L`.'
test_public_key_without_a_private_key_or_ssh_agent_is_rejected:
- 'No private key is configured for …, and no SSH agent is available: SSH_AUTH_SOCK is not set.

  Set `user_key_private`, or run `ssh-add PRIVATE_KEY` first. Start an agent with `eval $(ssh-agent)`; list its keys with `ssh-add -L`.'
test_wrong_file_type_is_identified_in_the_error[0740ed78]:
- '… key.ppk is a PuTTY key, which OpenSSH cannot read.

  Convert it with `puttygen ''… key.ppk'' -O private-openssh -o ''… key''`, or with Conversions > Export OpenSSH key in PuTTYgen. Then set `user_key_private` to the new file and remove `user_key_public`.'
test_wrong_file_type_is_identified_in_the_error[511dcc4d]:
- '… key.ppk is a certificate, not a key.

  Specify the corresponding key file.'
test_wrong_file_type_is_identified_in_the_error[7fa6ae09]:
- '… key.ppk is a certificate, not a key.

  Specify the corresponding key file.'
test_wrong_file_type_is_identified_in_the_error[819682aa]:
- '… key.ppk is a certificate, not a key.

  Specify the corresponding key file.'
test_wrong_file_type_is_identified_in_the_error[d7731ba8]:
- '… key.ppk is a PuTTY key, which OpenSSH cannot read.

  Convert it with `puttygen ''… key.ppk'' -O private-openssh -o ''… key''`, or with Conversions > Export OpenSSH key in PuTTYgen. Then set `user_key_private` to the new file and remove `user_key_public`.'
test_wrong_file_type_is_identified_in_the_error[f009bc41]:
- '… key.ppk is a certificate, not a key.

  Specify the corresponding key file.'
test_invalid_private_key_is_rejected[1b2e8441]:
- '… is not a valid private key: expected a file that begins with `-----BEGIN … PRIVATE KEY-----`.

  `user_key_private` is usually the file without the `.pub` extension.'
test_invalid_private_key_is_rejected[38a70d4f]:
- '… is not a valid private key: expected a file that begins with `-----BEGIN … PRIVATE KEY-----`.

  `user_key_private` is usually the file without the `.pub` extension.'
test_invalid_private_key_is_rejected[81b630af]:
- '… is not a valid private key: expected a file that begins with `-----BEGIN … PRIVATE KEY-----`.

  `user_key_private` is usually the file without the `.pub` extension.'
test_invalid_private_key_is_rejected[]:
- '… is not a valid private key: expected a file that begins with `-----BEGIN … PRIVATE KEY-----`.

  `user_key_private` is usually the file without the `.pub` extension.'
test_invalid_private_key_is_rejected[a05145dc]:
- '… is not a valid private key: expected a file that begins with `-----BEGIN … PRIVATE KEY-----`.

  `user_key_private` is usually the file without the `.pub` extension.'
test_invalid_private_key_is_rejected[a7aa78df]:
- '… is not a valid private key: expected a file that begins with `-----BEGIN … PRIVATE KEY-----`.

  `user_key_private` is usually the file without the `.pub` extension.'
test_invalid_public_key_is_rejected[]:
- '… is not a public key: expected a single line such as `ssh-ed25519 AAAA…`.'
test_invalid_public_key_is_rejected[hello]:
- '… is not a public key: expected a single line such as `ssh-ed25519 AAAA…`.'
test_invalid_public_key_is_rejected[ssh-ed25519 !!!!]:
- '… is not a public key: expected a single line such as `ssh-ed25519 AAAA…`.'
test_invalid_public_key_is_rejected[ssh-ed25519 AAAA]:
- '… is not a public key: expected a single line such as `ssh-ed25519 AAAA…`.'
test_invalid_public_key_is_rejected[ssh-ed25519]:
- '… is not a public key: expected a single line such as `ssh-ed25519 AAAA…`.'
test_invalid_public_key_is_rejected[ssh-rsa AAAAC3NzaC1lZDI1NTE5]:
- '… is not a public key: expected a single line such as `ssh-ed25519 AAAA…`.'
