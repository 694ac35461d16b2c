test_template_with_mistakes_is_not_shown:
- '…[cluster/slurm] flavour: unknown key…'
test_unknown_template_is_not_shown:
- 'Template ''slurn'' not found in …; did you mean ''slurm''?

  Templates: slurm.'
