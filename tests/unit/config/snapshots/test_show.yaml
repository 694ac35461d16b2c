test_showing_the_settings_of_an_invalid_template_raises_configuration_error:
- '…[cluster/slurm] flavour: unknown key…'
test_showing_the_settings_of_an_unknown_template_raises_template_not_found:
- 'Template ''slurn'' not found in …; did you mean ''slurm''?

  Templates: slurm.'
