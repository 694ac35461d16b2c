test_agent_that_is_gone_is_named:
- No private key is configured for …, and no SSH agent is listening at SSH_AUTH_SOCK=….
test_agent_that_lacks_the_key_is_named:
- No private key is configured for …, and the SSH agent at SSH_AUTH_SOCK=… does not have the key.
test_dsa_private_key_is_refused_by_name[-body1]:
- 'The key … is a DSA key, which OpenSSH 7.0 and later reject; use ed25519, RSA or ECDSA.

  Create a key with `ssh-keygen -t ed25519`, or omit the key to generate one per cluster.'
test_dsa_private_key_is_refused_by_name[DSA -MIIBuwIBAAKBgQCdJ4PJ]:
- 'The key … is a DSA key, which OpenSSH 7.0 and later reject; use ed25519, RSA or ECDSA.

  Create a key with `ssh-keygen -t ed25519`, or omit the key to generate one per cluster.'
test_dsa_public_key_is_refused_by_name:
- 'The key … is a DSA key, which OpenSSH 7.0 and later reject; use ed25519, RSA or ECDSA.

  Create a key with `ssh-keygen -t ed25519`, or omit the key to generate one per cluster.'
test_halves_in_each_others_place_are_named:
- '… is a public key, not a private key.

  `user_key_private` is usually the file without the `.pub` extension.'
- '… is a private key, not a public key.

  Set `user_key_private` to this file and remove `user_key_public`.'
test_lost_public_half_of_a_damaged_private_one_blames_the_private_one:
- '… is not a valid private key: expected a file that begins with `-----BEGIN … PRIVATE KEY-----`.'
test_missing_file_is_named[private]:
- 'Cannot read the private key …: No such file or directory.

  Fix `user_key_private` in the configuration, or remove both `user_key_private` and `user_key_public` to generate a key pair for each cluster.'
test_missing_file_is_named[public]:
- 'Cannot read the public key …: No such file or directory.

  Fix `user_key_public` in the configuration, or remove both `user_key_private` and `user_key_public` to generate a key pair for each cluster.'
test_older_formats_are_compared_too[PKCS8]:
- 'The private key … and the public key … do not match.

  Remove `user_key_public` from the configuration to derive it from the private key.'
test_older_formats_are_compared_too[TraditionalOpenSSL]:
- 'The private key … and the public key … do not match.

  Remove `user_key_public` from the configuration to derive it from the private key.'
test_other_type_is_refused_by_name:
- The key … is of type …; use ed25519, RSA or ECDSA.
test_pair_that_does_not_match_is_refused:
- 'The private key … and the public key … do not match.

  Remove `user_key_public` from the configuration to derive it from the private key.'
test_private_key_open_to_others_is_refused:
- 'Permissions … on the private key … are too open for OpenSSH.

  Run `chmod 600 …`.'
test_protected_key_in_an_older_format_is_taken_on_trust:
- 'The private key … is protected by a passphrase, and no SSH agent is available: SSH_AUTH_SOCK is not set.

  Run `ssh-add …` first. Start an agent with `eval $(ssh-agent)`; list its keys with `ssh-add -L`.'
test_protected_key_is_compared_without_its_passphrase:
- 'The private key … and the public key … do not match.

  Remove `user_key_public` from the configuration to derive it from the private key.'
test_protected_key_that_does_not_tell_needs_the_public_half_beside_it:
- 'Cannot derive a public key from … key.pem: it is protected by a passphrase.

  Run `ssh-keygen -y -f ''… key.pem'' > ''… key.pem.pub''`.'
- 'The private key … key.pem is protected by a passphrase, and no SSH agent is available: SSH_AUTH_SOCK is not set.

  Run `ssh-add ''… key.pem''` first. Start an agent with `eval $(ssh-agent)`; list its keys with `ssh-add -L`.'
test_protected_key_without_agent_is_refused:
- 'The private key … is protected by a passphrase, and no SSH agent is available: SSH_AUTH_SOCK is not set.

  Run `ssh-add …` first. Start an agent with `eval $(ssh-agent)`; list its keys with `ssh-add -L`.'
test_public_key_alone_needs_an_agent:
- 'No private key is configured for …, and no SSH agent is available: SSH_AUTH_SOCK is not set.

  Set `user_key_private`, or run `ssh-add PRIVATE_KEY` first. Start an agent with `eval $(ssh-agent)`; list its keys with `ssh-add -L`.'
test_what_is_mistaken_for_a_key_is_called_what_it_is[0740ed78]:
- '… key.ppk is a PuTTY key, which OpenSSH cannot read.

  Convert it with `puttygen ''… key.ppk'' -O private-openssh -o ''… key''`, or with Conversions > Export OpenSSH key in PuTTYgen. Then set `user_key_private` to the new file and remove `user_key_public`.'
test_what_is_mistaken_for_a_key_is_called_what_it_is[511dcc4d]:
- '… key.ppk is a certificate, not a key.

  Specify the corresponding key file.'
test_what_is_mistaken_for_a_key_is_called_what_it_is[7fa6ae09]:
- '… key.ppk is a certificate, not a key.

  Specify the corresponding key file.'
test_what_is_mistaken_for_a_key_is_called_what_it_is[819682aa]:
- '… key.ppk is a certificate, not a key.

  Specify the corresponding key file.'
test_what_is_mistaken_for_a_key_is_called_what_it_is[d7731ba8]:
- '… key.ppk is a PuTTY key, which OpenSSH cannot read.

  Convert it with `puttygen ''… key.ppk'' -O private-openssh -o ''… key''`, or with Conversions > Export OpenSSH key in PuTTYgen. Then set `user_key_private` to the new file and remove `user_key_public`.'
test_what_is_mistaken_for_a_key_is_called_what_it_is[f009bc41]:
- '… key.ppk is a certificate, not a key.

  Specify the corresponding key file.'
test_what_is_no_private_key_is_refused[1b2e8441]:
- '… is not a valid private key: expected a file that begins with `-----BEGIN … PRIVATE KEY-----`.

  `user_key_private` is usually the file without the `.pub` extension.'
test_what_is_no_private_key_is_refused[38a70d4f]:
- '… is not a valid private key: expected a file that begins with `-----BEGIN … PRIVATE KEY-----`.

  `user_key_private` is usually the file without the `.pub` extension.'
test_what_is_no_private_key_is_refused[81b630af]:
- '… is not a valid private key: expected a file that begins with `-----BEGIN … PRIVATE KEY-----`.

  `user_key_private` is usually the file without the `.pub` extension.'
test_what_is_no_private_key_is_refused[]:
- '… is not a valid private key: expected a file that begins with `-----BEGIN … PRIVATE KEY-----`.

  `user_key_private` is usually the file without the `.pub` extension.'
test_what_is_no_private_key_is_refused[a05145dc]:
- '… is not a valid private key: expected a file that begins with `-----BEGIN … PRIVATE KEY-----`.

  `user_key_private` is usually the file without the `.pub` extension.'
test_what_is_no_private_key_is_refused[a7aa78df]:
- '… is not a valid private key: expected a file that begins with `-----BEGIN … PRIVATE KEY-----`.

  `user_key_private` is usually the file without the `.pub` extension.'
test_what_is_no_public_key_is_refused[]:
- '… is not a public key: expected a single line such as `ssh-ed25519 AAAA…`.'
test_what_is_no_public_key_is_refused[hello]:
- '… is not a public key: expected a single line such as `ssh-ed25519 AAAA…`.'
test_what_is_no_public_key_is_refused[ssh-ed25519 !!!!]:
- '… is not a public key: expected a single line such as `ssh-ed25519 AAAA…`.'
test_what_is_no_public_key_is_refused[ssh-ed25519 AAAA]:
- '… is not a public key: expected a single line such as `ssh-ed25519 AAAA…`.'
test_what_is_no_public_key_is_refused[ssh-ed25519]:
- '… is not a public key: expected a single line such as `ssh-ed25519 AAAA…`.'
test_what_is_no_public_key_is_refused[ssh-rsa AAAAC3NzaC1lZDI1NTE5]:
- '… is not a public key: expected a single line such as `ssh-ed25519 AAAA…`.'
