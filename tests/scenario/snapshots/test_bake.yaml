test_cloud_that_cannot_do_it_says_so_before_anything_is_made:
- 'The cloud provider of template ''slurm'' does not support baking images.

  Baking is optional: `start` installs all software if there is no baked image.'
test_template_for_which_nothing_can_be_prepared_is_refused:
- 'There is nothing to bake for template ''slurm''.

  Baking requires the bundled playbooks; it does not work with a custom playbook.'
