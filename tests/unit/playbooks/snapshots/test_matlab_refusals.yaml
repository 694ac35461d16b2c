test_setting_that_needs_a_password_is_refused:
- 'SECURITY_LEVEL cannot be changed: the job manager would ask for a password'
