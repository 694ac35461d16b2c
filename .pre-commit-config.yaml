# The hooks call scripts/lint, so they use the locked tool versions in .venv.
repos:
  - repo: local
    hooks:
      - id: ruff
        name: Ruff
        entry: scripts/lint ruff format
        language: system
        pass_filenames: false
        types: [python]
      - id: types
        name: mypy and import layers
        entry: scripts/lint types layers
        language: system
        pass_filenames: false
        files: ^src/.*\.py$
      - id: generated
        name: Generated documentation
        entry: scripts/lint readmes reference
        language: system
        pass_filenames: false
        files: ^(src/|docs/configuration-keys\.md)
      - id: shell
        name: ShellCheck
        entry: scripts/lint shell
        language: system
        pass_filenames: false
        types: [shell]
      - id: workflows
        name: actionlint
        entry: scripts/lint workflows
        language: system
        pass_filenames: false
        files: ^\.github/workflows/
