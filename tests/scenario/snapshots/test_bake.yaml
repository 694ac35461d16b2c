test_unsupported_cloud_is_rejected_before_creating_resources:
- 'The cloud provider of template ''slurm'' does not support baking images.

  Baking is optional: `start` installs all software if there is no baked image.'
test_template_with_nothing_to_bake_is_rejected:
- 'There is nothing to bake for template ''slurm''.

  Baking requires the bundled playbooks; it does not work with a custom playbook.'
