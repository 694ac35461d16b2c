test_shell_has_to_be_named:
- 'Error: `completion` needs the name of a shell: bash, zsh, fish.'
