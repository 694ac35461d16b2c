test_sections_are_appended_once:
- … has a section [auth/a] already.
- 'Cannot write …: Is a directory.'
