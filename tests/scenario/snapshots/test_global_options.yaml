test_unknown_node_is_an_error[sftp]:
- 'Deploying default configuration file to …

  Error: Node ''compute009'' not found in cluster ''slurm''.

  Available nodes: frontend001, compute001, compute002.

  '
test_unknown_node_is_an_error[ssh]:
- 'Deploying default configuration file to …

  Error: Node ''compute009'' not found in cluster ''slurm''.

  Available nodes: frontend001, compute001, compute002.

  '
