test_worker_node_kind_cannot_use_a_reserved_slurm_name[All]:
- '[setup/slurm] has 2 problems:

  - group ''slurm_master'' must have exactly one node, not 0 (of kind frontend)

  - kind ''All'': this name is reserved by Slurm: rename the node kind'
test_worker_node_kind_cannot_use_a_reserved_slurm_name[default]:
- '[setup/slurm] has 2 problems:

  - group ''slurm_master'' must have exactly one node, not 0 (of kind frontend)

  - kind ''default'': this name is reserved by Slurm: rename the node kind'
test_invalid_slurm_values_are_rejected[31b5d908]:
- '[setup/slurm]: variable ''slurm_partitions'' (kind frontend): partition ''short'': expected node names such as node[001-004,7],other001, not ''a[1-''.'
test_invalid_slurm_values_are_rejected[44cb75c2]:
- '[setup/slurm]: variable ''slurm_partitions'' (kind frontend): ''DEFAULT'' is reserved by Slurm: choose another partition name.'
test_invalid_slurm_values_are_rejected[657e3414]:
- '[setup/slurm]: variable ''slurm_selecttype'' (kind frontend): unknown Slurm plugin ''select/serial''; expected one of select/cons_tres, select/linear.'
test_invalid_slurm_values_are_rejected[7020b9df]:
- '[setup/slurm]: variable ''slurm_dbd_conf'' (kind frontend): StorageHost ''db.example.org'': only the controller''s own database is supported.'
test_invalid_slurm_values_are_rejected[847499a7]:
- '[setup/slurm]: variable ''slurm_selecttypeparameters'' (kind frontend): Slurm no longer supports ''CR_Allocate_Full_Socket'': remove it.'
test_invalid_slurm_values_are_rejected[9339660c]:
- '[setup/slurm]: variable ''slurm_partitions'' (kind frontend): partition ''short'': ''9-2'' must be an ascending range of at most … nodes.'
test_invalid_slurm_values_are_rejected[9d8c57c8]:
- '[setup/slurm]: variable ''slurm_partitions'' (kind frontend): partition ''short'': expected node names such as node[001-004,7],other001, not ''a,,b''.'
test_invalid_slurm_values_are_rejected[aba58e17]:
- '[setup/slurm]: variable ''slurm_partitions'' (kind frontend): ''All'' is reserved by Slurm: choose another partition name.'
test_invalid_slurm_values_are_rejected[d8cbefd9]:
- '[setup/slurm]: variable ''slurm_taskplugin'' (kind frontend): unknown Slurm plugin ''task/cray''; expected one of task/affinity, task/cgroup, task/none.'
test_invalid_slurm_values_are_rejected[dc65c008]:
- '[setup/slurm]: variable ''slurm_partitions'' (kind frontend): partition ''short'': expected node names such as node[001-004,7],other001, not ''a b''.'
test_invalid_slurm_values_are_rejected[e4254860]:
- '[setup/slurm]: variable ''slurm_partitions'' (kind frontend): partition ''short'': expected node names such as node[001-004,7],other001, not ''a[x-y]''.'
test_invalid_slurm_values_are_rejected[e56c3270]:
- '[setup/slurm]: variable ''slurm_dbd_conf'' (kind frontend): StorageLoc cannot be empty: omit it to use the default database name.'
test_invalid_slurm_values_are_rejected[ec324ee9]:
- '[setup/slurm]: variable ''slurm_partitions'' (kind frontend): partition ''short'': ''0-…'' must be an ascending range of at most … nodes.'
test_invalid_slurm_values_are_rejected[slurm_partition-a b-'a b']:
- '[setup/slurm]: variable ''slurm_partition'' (kind frontend): invalid partition name ''a b''.'
test_invalid_slurm_values_are_rejected[slurm_partition-default-'default']:
- '[setup/slurm]: variable ''slurm_partition'' (kind frontend): ''default'' is reserved by Slurm: choose another partition name.'
'test_invalid_slurm_values_are_rejected[slurm_partitions-{short: abc}-''abc'']':
- '[setup/slurm]: variable ''slurm_partitions'' (kind frontend): partition ''short'': expected {option: value, …} or null, not ''abc''.'
'test_invalid_slurm_values_are_rejected[slurm_partitions-{short: abc}-''short'']':
- '[setup/slurm]: variable ''slurm_partitions'' (kind frontend): entry ''short'': expected {NAME: VALUE, …}.'
