test_explain_rejects_an_invalid_template:
- '…[cluster/slurm] flavour: unknown key…'
test_explain_rejects_an_unknown_template:
- 'Template ''slurn'' not found in …; did you mean ''slurm''?

  Templates: slurm.'
