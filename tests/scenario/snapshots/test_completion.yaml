test_shell_argument_is_required:
- 'Error: `completion` needs the name of a shell: bash, zsh, fish.'
