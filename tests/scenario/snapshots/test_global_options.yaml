test_node_that_is_not_there_is_an_error[sftp]:
- '…Error: Cluster ''slurm'' has no node ''compute009''.

  Its nodes: frontend001, compute001, compute002.

  '
test_node_that_is_not_there_is_an_error[ssh]:
- '…Error: Cluster ''slurm'' has no node ''compute009''.

  Its nodes: frontend001, compute001, compute002.

  '
