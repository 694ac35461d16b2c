test_agent_that_is_gone_is_named:
- …and no SSH agent answers at SSH_AUTH_SOCK=….
test_agent_that_lacks_the_key_is_named:
- …and the SSH agent at SSH_AUTH_SOCK=… does not hold it.
test_dsa_private_key_is_refused_by_name[-body1]:
- 'The key … is a DSA key, which SSH servers refuse since OpenSSH 7.0; use ed25519, RSA or ECDSA.

  Make a new one with `ssh-keygen -t ed25519`, or name none: each cluster then gets its own.'
test_dsa_private_key_is_refused_by_name[DSA -MIIBuwIBAAKBgQCdJ4PJ]:
- 'The key … is a DSA key, which SSH servers refuse since OpenSSH 7.0; use ed25519, RSA or ECDSA.

  Make a new one with `ssh-keygen -t ed25519`, or name none: each cluster then gets its own.'
test_dsa_public_key_is_refused_by_name:
- 'The key … is a DSA key, which SSH servers refuse since OpenSSH 7.0; use ed25519, RSA or ECDSA.

  Make a new one with `ssh-keygen -t ed25519`, or name none: each cluster then gets its own.'
test_halves_in_each_others_place_are_named:
- '… is a public key and not a private one.

  `user_key_private` usually is the file without `.pub` at its end.'
- '… is a private key and not a public one.

  Set `user_key_private` to it. `user_key_public` is not needed then.'
test_lost_public_half_of_a_damaged_private_one_blames_the_private_one:
- '… is not a private key, or is damaged: expected a file that begins with `-----BEGIN … PRIVATE KEY-----`.'
test_missing_file_is_named[private]:
- 'The … key … cannot be read: No such file or directory.

  Correct `user_key_…` in the configuration, or remove both `user_key_private` and `user_key_public`: each cluster then gets a key pair of its own.'
test_missing_file_is_named[public]:
- 'The … key … cannot be read: No such file or directory.

  Correct `user_key_…` in the configuration, or remove both `user_key_private` and `user_key_public`: each cluster then gets a key pair of its own.'
test_older_formats_are_compared_too[PKCS8]:
- …do not belong together…
test_older_formats_are_compared_too[TraditionalOpenSSL]:
- …do not belong together…
test_other_type_is_refused_by_name:
- The key … is of type …; use ed25519, RSA or ECDSA.
test_pair_that_does_not_match_is_refused:
- 'The private key … and the public key … do not belong together.

  Remove `user_key_public` from the configuration: it is worked out from the private key.'
test_private_key_open_to_others_is_refused:
- 'The private key … is open to others (mode 0644); OpenSSH refuses it.

  Run `chmod 600 …`.'
test_protected_key_in_an_older_format_is_taken_on_trust:
- '…is protected by a passphrase, and no SSH agent is known: SSH_AUTH_SOCK is not set…'
test_protected_key_is_compared_without_its_passphrase:
- …do not belong together…
test_protected_key_that_does_not_tell_needs_the_public_half_beside_it:
- 'The private key … is protected by a passphrase and does not tell its public half.

  Run `ssh-keygen -y -f ''…'' > ''….pub''`.'
- 'The private key … is protected by a passphrase, and no SSH agent is known: SSH_AUTH_SOCK is not set.

  Run `ssh-add ''…''` first. `eval $(ssh-agent)` starts an agent, `ssh-add -L` shows what it holds.'
test_protected_key_without_agent_is_refused:
- 'The private key … is protected by a passphrase, and no SSH agent is known: SSH_AUTH_SOCK is not set.

  Run `ssh-add …` first. `eval $(ssh-agent)` starts an agent, `ssh-add -L` shows what it holds.'
test_public_key_alone_needs_an_agent:
- 'Of the key … the template names no private half, and no SSH agent is known: SSH_AUTH_SOCK is not set.

  Set `user_key_private`, or run `ssh-add PRIVATE_KEY` first. `eval $(ssh-agent)` starts an agent, `ssh-add -L` shows what it holds.'
test_what_is_mistaken_for_a_key_is_called_what_it_is[0740ed78]:
- '… key.ppk is a key of PuTTY, which OpenSSH cannot read.

  Convert it: `puttygen ''… key.ppk'' -O private-openssh -o ''… key''`, or in PuTTYgen by Conversions > Export OpenSSH key. Then set `user_key_private` to the new file, and no `user_key_public`.'
test_what_is_mistaken_for_a_key_is_called_what_it_is[511dcc4d]:
- '… key.ppk is a certificate and no key.

  Name the key that it was made for.'
test_what_is_mistaken_for_a_key_is_called_what_it_is[7fa6ae09]:
- '… key.ppk is a certificate and no key.

  Name the key that it was made for.'
test_what_is_mistaken_for_a_key_is_called_what_it_is[819682aa]:
- '… key.ppk is a certificate and no key.

  Name the key that it was made for.'
test_what_is_mistaken_for_a_key_is_called_what_it_is[d7731ba8]:
- '… key.ppk is a key of PuTTY, which OpenSSH cannot read.

  Convert it: `puttygen ''… key.ppk'' -O private-openssh -o ''… key''`, or in PuTTYgen by Conversions > Export OpenSSH key. Then set `user_key_private` to the new file, and no `user_key_public`.'
test_what_is_mistaken_for_a_key_is_called_what_it_is[f009bc41]:
- '… key.ppk is a certificate and no key.

  Name the key that it was made for.'
test_what_is_no_private_key_is_refused[1b2e8441]:
- '… is not a private key, or is damaged: expected a file that begins with `-----BEGIN … PRIVATE KEY-----`.

  `user_key_private` usually is the file without `.pub` at its end.'
test_what_is_no_private_key_is_refused[38a70d4f]:
- '… is not a private key, or is damaged: expected a file that begins with `-----BEGIN … PRIVATE KEY-----`.

  `user_key_private` usually is the file without `.pub` at its end.'
test_what_is_no_private_key_is_refused[81b630af]:
- '… is not a private key, or is damaged: expected a file that begins with `-----BEGIN … PRIVATE KEY-----`.

  `user_key_private` usually is the file without `.pub` at its end.'
test_what_is_no_private_key_is_refused[]:
- '… is not a private key, or is damaged: expected a file that begins with `-----BEGIN … PRIVATE KEY-----`.

  `user_key_private` usually is the file without `.pub` at its end.'
test_what_is_no_private_key_is_refused[a05145dc]:
- '… is not a private key, or is damaged: expected a file that begins with `-----BEGIN … PRIVATE KEY-----`.

  `user_key_private` usually is the file without `.pub` at its end.'
test_what_is_no_private_key_is_refused[a7aa78df]:
- '… is not a private key, or is damaged: expected a file that begins with `-----BEGIN … PRIVATE KEY-----`.

  `user_key_private` usually is the file without `.pub` at its end.'
test_what_is_no_public_key_is_refused[]:
- '… is not a public key: expected `ssh-ed25519 AAAA…` or the like on one line.'
test_what_is_no_public_key_is_refused[hello]:
- '… is not a public key: expected `ssh-ed25519 AAAA…` or the like on one line.'
test_what_is_no_public_key_is_refused[ssh-ed25519 !!!!]:
- '… is not a public key: expected `ssh-ed25519 AAAA…` or the like on one line.'
test_what_is_no_public_key_is_refused[ssh-ed25519 AAAA]:
- '… is not a public key: expected `ssh-ed25519 AAAA…` or the like on one line.'
test_what_is_no_public_key_is_refused[ssh-ed25519]:
- '… is not a public key: expected `ssh-ed25519 AAAA…` or the like on one line.'
test_what_is_no_public_key_is_refused[ssh-rsa AAAAC3NzaC1lZDI1NTE5]:
- '… is not a public key: expected `ssh-ed25519 AAAA…` or the like on one line.'
