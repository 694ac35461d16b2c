test_store_of_one_format_sees_no_other_and_does_no_harm_to_it:
- 'Cluster `slurm` not found; there is one in another format: …/slurm.yaml.'
- 'Cluster `slurm` is stored in another format: …/slurm.yaml.'
- 'Cluster `slurm` is stored in another format: …/slurm.yaml.'
test_two_files_of_one_name_are_both_named[False]:
- 'Cluster `slurm` is stored twice: …/slurm.json and …/slurm.yaml.

  Find out which of them is right, and move the other one out of the folder.'
- 'Cluster `slurm` is stored twice: …/slurm.json and …/slurm.yaml.

  Find out which of them is right, and move the other one out of the folder.'
- 'Cluster `slurm` is stored twice: …/slurm.json and …/slurm.yaml.

  Find out which of them is right, and move the other one out of the folder.'
- 'Cluster `slurm` is stored twice: …/slurm.json and …/slurm.yaml.

  Find out which of them is right, and move the other one out of the folder.'
test_two_files_of_one_name_are_both_named[True]:
- 'Cluster `slurm` is stored twice: …/slurm.json and …/slurm.yaml.

  Find out which of them is right, and move the other one out of the folder.'
- 'Cluster `slurm` is stored twice: …/slurm.json and …/slurm.yaml.

  Find out which of them is right, and move the other one out of the folder.'
- 'Cluster `slurm` is stored twice: …/slurm.json and …/slurm.yaml.

  Find out which of them is right, and move the other one out of the folder.'
- 'Cluster `slurm` is stored twice: …/slurm.json and …/slurm.yaml.

  Find out which of them is right, and move the other one out of the folder.'
