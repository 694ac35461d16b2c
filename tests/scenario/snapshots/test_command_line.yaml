test_arguments_that_ansible_cannot_work_with_are_refused_before_machines_are_made[given0-problem0]:
- '…After `--`: there is no file ''own.yml''.

  …'
test_arguments_that_ansible_cannot_work_with_are_refused_before_machines_are_made[given1-problem1]:
- '…After `--`: Ansible has no terminal to ask on (--ask-vault-pass): name a file that has the password.

  …'
test_cloud_that_cannot_pause_says_so:
- '…Some instances of cluster ''slurm'' could not be paused: m-frontend001: …'
test_clouds_that_cannot_be_asked_are_named:
- 'Nothing was found on the clouds that answered that no stored cluster owns.

  '
- '…WARNING: Cloud ''local'' could not be asked: …'
- …No cloud has a cluster 'slurm' that is not remembered here.…
test_cluster_of_another_template_is_not_touched:
- …There is a cluster 'mine' already, of template 'other'.…
test_cluster_without_machines_cannot_be_paused:
- …Cluster 'slurm' has no machines that could be paused.…
test_commands_that_are_named_as_the_next_step_work_on_the_same_storage:
- '…Nothing is left of the cluster.

  '
- '…To carry on: elasticluster start slurm

  To destroy the cluster and its data: elasticluster stop slurm

  '
test_first_command_writes_the_configuration_and_says_so:
- 'Deploying default configuration file to …/.elasticluster/config

  '
test_node_that_is_not_there_cannot_be_removed:
- '…Error: Cluster ''slurm'' has no node ''compute009''.

  Its nodes: frontend001, compute001, compute002.

  '
test_nodes_to_be_removed_are_chosen_and_named_by_what_they_are_at_work_on:
- "…\n  - compute002 (instance m-compute002, at work on job 17)\n…"
- "…\n  - compute002 (instance m-compute002, at work on job 17)\n…"
- …Cluster 'slurm' has 2 compute nodes; 3 cannot be removed.…
test_other_node_counts_of_an_existing_cluster_are_refused:
- …Cluster 'slurm' has 2 compute nodes; `start` does not change that.…
test_page_at_a_port_that_no_computer_has_is_refused[-1]:
- …`--port` is …; expected a number from 1 to 65535.…
test_page_at_a_port_that_no_computer_has_is_refused[65536]:
- …`--port` is …; expected a number from 1 to 65535.…
test_page_of_a_node_that_does_not_exist_is_refused:
- '…Error: Cluster ''slurm'' has no node ''compte001''.

  Its nodes: frontend001, compute001, …'
- 'This node has no web pages.

  '
test_page_of_a_paused_cluster_says_how_to_resume_it:
- '…Error: The node frontend001 of ''slurm'', whose page this is, was paused.

  Bring it up with: elasticluster resume slurm

  '
test_removing_or_pausing_without_an_answer_is_refused[command0]:
- …Add `--yes` if you are sure.…
test_removing_or_pausing_without_an_answer_is_refused[command1]:
- …Add `--yes` if you are sure.…
test_removing_or_pausing_without_an_answer_is_refused[command2]:
- …Add `--yes` if you are sure.…
test_resize_by_nothing_changes_nothing:
- '…There is nothing to add or remove.

  '
test_resize_by_wrong_numbers_or_kinds_is_refused:
- '…--remove: there is no kind of node ''cmopute''; did you mean ''compute''?…'
- …its template 'slurm' says nothing of such nodes…
test_resize_needs_something_to_do:
- '…Error: `resize` needs `--add` or `--remove`, or both.

  As in: --add 2:compute

  '
test_state_of_a_newer_version_is_said_to_be_so:
- …newer version…
test_stop_without_an_answer_is_refused:
- …Add `--yes` if you are sure.…
test_unknown_cloud_is_refused:
- …There is no section [cloud/loacl]…
test_unknown_cluster_is_an_error_everywhere[command0]:
- '…Error: There is no cluster ''x''.

  Clusters: slurm.

  '
test_unknown_cluster_is_an_error_everywhere[command1]:
- '…Error: There is no cluster ''x''.

  Clusters: slurm.

  '
test_unknown_cluster_is_an_error_everywhere[command2]:
- '…Error: There is no cluster ''x''.

  Clusters: slurm.

  '
test_unknown_cluster_is_an_error_everywhere[command3]:
- '…Error: There is no cluster ''x''.

  Clusters: slurm.

  '
test_unknown_cluster_is_an_error_everywhere[command4]:
- '…Error: There is no cluster ''x''.

  Clusters: slurm.

  '
test_unknown_cluster_is_an_error_everywhere[command5]:
- '…Error: There is no cluster ''x''.

  Clusters: slurm.

  '
test_unknown_cluster_is_an_error_everywhere[command6]:
- '…Error: There is no cluster ''x''.

  Clusters: slurm.

  '
test_unknown_cluster_is_an_error_everywhere[command7]:
- '…Error: There is no cluster ''x''.

  Clusters: slurm.

  '
test_unknown_cluster_is_an_error_everywhere[command8]:
- '…Error: There is no cluster ''x''.

  Clusters: slurm.

  '
test_unknown_cluster_is_an_error_everywhere[command9]:
- '…Error: There is no cluster ''x''.

  Clusters: slurm.

  '
test_unknown_template_is_an_error_with_a_guess:
- …There is no template 'slrum'…
test_words_after_two_hyphens_are_refused_where_they_mean_nothing:
- '…`stop` takes nothing after `--`, but got: --yes…'
