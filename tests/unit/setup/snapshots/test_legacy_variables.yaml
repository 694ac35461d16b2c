test_misspelled_legacy_name_is_rejected_with_a_suggestion:
- …did you mean 'upgrade_packages'?…
test_proxy_url_that_is_invalid_or_contains_a_password_is_rejected[ftp://proxy]:
- '[setup/slurm]: variable ''proxy_url'' (kind frontend, compute): expected a URL such as http://HOST:PORT, without a user name or password.'
test_proxy_url_that_is_invalid_or_contains_a_password_is_rejected[http://me:secret@proxy:3128]:
- '[setup/slurm]: variable ''proxy_url'' (kind frontend, compute): expected a URL such as http://HOST:PORT, without a user name or password.'
test_proxy_url_that_is_invalid_or_contains_a_password_is_rejected[http://proxy"; x]:
- '[setup/slurm]: variable ''proxy_url'' (kind frontend, compute): expected a URL such as http://HOST:PORT, without a user name or password.'
test_proxy_url_that_is_invalid_or_contains_a_password_is_rejected[proxy:3128]:
- '[setup/slurm]: variable ''proxy_url'' (kind frontend, compute): expected a URL such as http://HOST:PORT, without a user name or password.'
test_legacy_variable_value_is_validated:
- '…''upgrade_packages'' …: expected yes or no, not ''maybe''…'
test_obsolete_value_is_replaced_with_a_warning:
- The variable 'slurm_selecttype' has the obsolete value 'select/cons_res'; using 'select/cons_tres' instead.
test_obsolete_variable_is_accepted_with_one_warning:
- 'The variable ''slurm_version'' has no effect: set `slurm_packages` to install another version.'
