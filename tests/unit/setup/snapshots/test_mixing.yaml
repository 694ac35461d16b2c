test_two_systems_share_nodes_unless_both_are_batch_systems[gridengine-htcondor]:
- '[setup/slurm] has 2 problems:

  - kind ''main'' belongs to 2 batch systems, gridengine and htcondor: choose one to avoid oversubscribing the nodes

  - kind ''more'' belongs to 2 batch systems, gridengine and htcondor: choose one to avoid oversubscribing the nodes'
test_two_systems_share_nodes_unless_both_are_batch_systems[gridengine-matlab]:
- '[setup/slurm] has 2 problems:

  - kind ''main'' belongs to 2 batch systems, gridengine and matlab: choose one to avoid oversubscribing the nodes

  - kind ''more'' belongs to 2 batch systems, gridengine and matlab: choose one to avoid oversubscribing the nodes'
test_two_systems_share_nodes_unless_both_are_batch_systems[gridengine-pbspro]:
- '[setup/slurm] has 2 problems:

  - kind ''main'' belongs to 2 batch systems, gridengine and pbspro: choose one to avoid oversubscribing the nodes

  - kind ''more'' belongs to 2 batch systems, gridengine and pbspro: choose one to avoid oversubscribing the nodes'
test_two_systems_share_nodes_unless_both_are_batch_systems[gridengine-slurm]:
- '[setup/slurm] has 2 problems:

  - kind ''main'' belongs to 2 batch systems, gridengine and slurm: choose one to avoid oversubscribing the nodes

  - kind ''more'' belongs to 2 batch systems, gridengine and slurm: choose one to avoid oversubscribing the nodes'
test_two_systems_share_nodes_unless_both_are_batch_systems[htcondor-matlab]:
- '[setup/slurm] has 2 problems:

  - kind ''main'' belongs to 2 batch systems, htcondor and matlab: choose one to avoid oversubscribing the nodes

  - kind ''more'' belongs to 2 batch systems, htcondor and matlab: choose one to avoid oversubscribing the nodes'
test_two_systems_share_nodes_unless_both_are_batch_systems[htcondor-pbspro]:
- '[setup/slurm] has 2 problems:

  - kind ''main'' belongs to 2 batch systems, htcondor and pbspro: choose one to avoid oversubscribing the nodes

  - kind ''more'' belongs to 2 batch systems, htcondor and pbspro: choose one to avoid oversubscribing the nodes'
test_two_systems_share_nodes_unless_both_are_batch_systems[htcondor-slurm]:
- '[setup/slurm] has 2 problems:

  - kind ''main'' belongs to 2 batch systems, htcondor and slurm: choose one to avoid oversubscribing the nodes

  - kind ''more'' belongs to 2 batch systems, htcondor and slurm: choose one to avoid oversubscribing the nodes'
test_two_systems_share_nodes_unless_both_are_batch_systems[matlab-pbspro]:
- '[setup/slurm] has 2 problems:

  - kind ''main'' belongs to 2 batch systems, matlab and pbspro: choose one to avoid oversubscribing the nodes

  - kind ''more'' belongs to 2 batch systems, matlab and pbspro: choose one to avoid oversubscribing the nodes'
test_two_systems_share_nodes_unless_both_are_batch_systems[matlab-slurm]:
- '[setup/slurm] has 2 problems:

  - kind ''main'' belongs to 2 batch systems, matlab and slurm: choose one to avoid oversubscribing the nodes

  - kind ''more'' belongs to 2 batch systems, matlab and slurm: choose one to avoid oversubscribing the nodes'
test_two_systems_share_nodes_unless_both_are_batch_systems[pbspro-slurm]:
- '[setup/slurm] has 2 problems:

  - kind ''main'' belongs to 2 batch systems, pbspro and slurm: choose one to avoid oversubscribing the nodes

  - kind ''more'' belongs to 2 batch systems, pbspro and slurm: choose one to avoid oversubscribing the nodes'
