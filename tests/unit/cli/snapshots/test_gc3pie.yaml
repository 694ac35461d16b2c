test_sections_are_appended_once:
- Section [auth/a] already exists in ….
- 'Cannot write …: Is a directory.'
