test_two_software_systems_can_share_nodes_unless_both_are_schedulers[gridengine-htcondor]:
- '[setup/slurm] has 2 problems:

  - kind ''main'' belongs to 2 batch systems, gridengine and htcondor: choose one to avoid oversubscribing the nodes

  - kind ''more'' belongs to 2 batch systems, gridengine and htcondor: choose one to avoid oversubscribing the nodes'
test_two_software_systems_can_share_nodes_unless_both_are_schedulers[gridengine-matlab]:
- '[setup/slurm] has 2 problems:

  - kind ''main'' belongs to 2 batch systems, gridengine and matlab: choose one to avoid oversubscribing the nodes

  - kind ''more'' belongs to 2 batch systems, gridengine and matlab: choose one to avoid oversubscribing the nodes'
test_two_software_systems_can_share_nodes_unless_both_are_schedulers[gridengine-pbspro]:
- '[setup/slurm] has 2 problems:

  - kind ''main'' belongs to 2 batch systems, gridengine and pbspro: choose one to avoid oversubscribing the nodes

  - kind ''more'' belongs to 2 batch systems, gridengine and pbspro: choose one to avoid oversubscribing the nodes'
test_two_software_systems_can_share_nodes_unless_both_are_schedulers[gridengine-slurm]:
- '[setup/slurm] has 2 problems:

  - kind ''main'' belongs to 2 batch systems, gridengine and slurm: choose one to avoid oversubscribing the nodes

  - kind ''more'' belongs to 2 batch systems, gridengine and slurm: choose one to avoid oversubscribing the nodes'
test_two_software_systems_can_share_nodes_unless_both_are_schedulers[htcondor-matlab]:
- '[setup/slurm] has 2 problems:

  - kind ''main'' belongs to 2 batch systems, htcondor and matlab: choose one to avoid oversubscribing the nodes

  - kind ''more'' belongs to 2 batch systems, htcondor and matlab: choose one to avoid oversubscribing the nodes'
test_two_software_systems_can_share_nodes_unless_both_are_schedulers[htcondor-pbspro]:
- '[setup/slurm] has 2 problems:

  - kind ''main'' belongs to 2 batch systems, htcondor and pbspro: choose one to avoid oversubscribing the nodes

  - kind ''more'' belongs to 2 batch systems, htcondor and pbspro: choose one to avoid oversubscribing the nodes'
test_two_software_systems_can_share_nodes_unless_both_are_schedulers[htcondor-slurm]:
- '[setup/slurm] has 2 problems:

  - kind ''main'' belongs to 2 batch systems, htcondor and slurm: choose one to avoid oversubscribing the nodes

  - kind ''more'' belongs to 2 batch systems, htcondor and slurm: choose one to avoid oversubscribing the nodes'
test_two_software_systems_can_share_nodes_unless_both_are_schedulers[matlab-pbspro]:
- '[setup/slurm] has 2 problems:

  - kind ''main'' belongs to 2 batch systems, matlab and pbspro: choose one to avoid oversubscribing the nodes

  - kind ''more'' belongs to 2 batch systems, matlab and pbspro: choose one to avoid oversubscribing the nodes'
test_two_software_systems_can_share_nodes_unless_both_are_schedulers[matlab-slurm]:
- '[setup/slurm] has 2 problems:

  - kind ''main'' belongs to 2 batch systems, matlab and slurm: choose one to avoid oversubscribing the nodes

  - kind ''more'' belongs to 2 batch systems, matlab and slurm: choose one to avoid oversubscribing the nodes'
test_two_software_systems_can_share_nodes_unless_both_are_schedulers[pbspro-slurm]:
- '[setup/slurm] has 2 problems:

  - kind ''main'' belongs to 2 batch systems, pbspro and slurm: choose one to avoid oversubscribing the nodes

  - kind ''more'' belongs to 2 batch systems, pbspro and slurm: choose one to avoid oversubscribing the nodes'
