test_kind_of_workers_cannot_have_a_name_that_slurm_uses[All]:
- '…kind ''…'': Slurm means something else by this name…'
test_kind_of_workers_cannot_have_a_name_that_slurm_uses[default]:
- '…kind ''…'': Slurm means something else by this name…'
