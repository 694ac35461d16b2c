test_appending_an_existing_section_to_gc3pie_conf_is_rejected:
- Section [auth/a] already exists in ….
- 'Cannot write …: Is a directory.'
