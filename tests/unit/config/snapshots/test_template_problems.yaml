test_all_mistakes_are_told_at_once_in_the_order_of_lines:
- 'config:1: [cloud/here] region: is missing: where the machines are'
- 'config:15: [cluster/slurm] compute_nodes: expected a whole number, not ''x'''
- 'config:16: [cluster/slurm] flavour: unknown key; did you mean ''flavor''?'
test_key_file_that_does_not_exist_is_named:
- 'config:7: [login/me] user_key_public: there is no file ''/no/key.pub''; leave it out: the private key is enough'
test_key_that_does_nothing_is_a_warning[01c8f299]:
- '…config:… has no effect: unknown key'
test_key_that_does_nothing_is_a_warning[4f0a3acc]:
- '…config:… has no effect: it belongs to [login/NAME]'
test_key_that_does_nothing_is_a_warning[7d96217f]:
- '…config:… has no effect: unknown key'
test_key_that_does_nothing_is_a_warning[837834eb]:
- '…config:… has no effect: it belongs to [cluster/slurm], for all kinds'
test_key_that_does_nothing_is_a_warning[9a09be18]:
- '…config:… has no effect: unknown key'
test_key_that_does_nothing_is_a_warning[a3181606]:
- '…config:… has no effect: unknown key'
test_key_that_does_nothing_is_a_warning[aca936ae]:
- '…config:… has no effect: unknown key'
test_key_that_does_nothing_is_a_warning[b5d9694a]:
- '…config:… has no effect: unknown key'
test_key_that_does_nothing_is_a_warning[c743021d]:
- '…config:… has no effect: unknown key; did you mean ''playbook_path''?'
test_key_that_one_kind_has_is_missing_only_for_the_others:
- 'config:9: [cluster/slurm] flavor: is missing; nodes of kind compute need it'
test_kind_that_is_no_host_name_is_told_where_it_stands_and_nothing_else_is[-x]:
- 'config:8: [setup/slurm] …_groups: ''…'' cannot be a kind of node: use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
- 'config:16: [cluster/slurm] …_nodes: ''…'' cannot be a kind of node: use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
test_kind_that_is_no_host_name_is_told_where_it_stands_and_nothing_else_is[a.b]:
- 'config:8: [setup/slurm] …_groups: ''…'' cannot be a kind of node: use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
- 'config:16: [cluster/slurm] …_nodes: ''…'' cannot be a kind of node: use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
test_kind_that_is_no_host_name_is_told_where_it_stands_and_nothing_else_is[big_mem]:
- 'config:8: [setup/slurm] …_groups: ''…'' cannot be a kind of node: use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
- 'config:16: [cluster/slurm] …_nodes: ''…'' cannot be a kind of node: use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
test_kind_that_is_no_host_name_is_told_where_it_stands_and_nothing_else_is[big_nodes]:
- 'config:8: [setup/slurm] …_groups: ''…'' cannot be a kind of node: use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
- 'config:16: [cluster/slurm] …_nodes: ''…'' cannot be a kind of node: use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
test_kind_that_is_no_host_name_is_told_where_it_stands_and_nothing_else_is[gpu2]:
- 'config:8: [setup/slurm] …_groups: ''…'' cannot be a kind of node: use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
- 'config:16: [cluster/slurm] …_nodes: ''…'' cannot be a kind of node: use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
test_kind_that_is_no_host_name_is_told_where_it_stands_and_nothing_else_is[my_groups]:
- 'config:8: [setup/slurm] …_groups: ''…'' cannot be a kind of node: use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
- 'config:16: [cluster/slurm] …_nodes: ''…'' cannot be a kind of node: use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
test_kind_that_is_no_host_name_is_told_where_it_stands_and_nothing_else_is[very_big_mem]:
- 'config:8: [setup/slurm] …_groups: ''…'' cannot be a kind of node: use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
- 'config:16: [cluster/slurm] …_nodes: ''…'' cannot be a kind of node: use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
test_kinds_that_differ_only_in_case_are_a_problem:
- 'config:18: [cluster/slurm] Compute_nodes: ''Compute'' and ''compute'' give the same host names'
test_one_mistake_gives_one_located_line[0509393c]:
- config:… expected yes or no, not 'perhaps'
test_one_mistake_gives_one_located_line[0ba5c140]:
- config:… expected yes or no, not 'perhaps'
test_one_mistake_gives_one_located_line[132884cf]:
- 'config:… is missing: user to log in as'
test_one_mistake_gives_one_located_line[13ede81d]:
- 'config:… there is no section [setup/x] (there are: slurm)'
test_one_mistake_gives_one_located_line[16528769]:
- config:… unknown key; did you mean 'frontend_var_proxy_url'?
test_one_mistake_gives_one_located_line[1a3f1bef]:
- 'config:… is missing: which cloud provider to use'
test_one_mistake_gives_one_located_line[3aca840e]:
- config:… there is no kind or node 'compute003' in this template; did you mean 'compute'?
test_one_mistake_gives_one_located_line[3b1bc170]:
- config:… %(b)s names no key of this section or of [DEFAULT]
test_one_mistake_gives_one_located_line[3e243ef8]:
- config:… 'compuet' is no kind of node of [setup/slurm]; did you mean 'compute'?
test_one_mistake_gives_one_located_line[430e98e2]:
- config:… expected a whole number, not 'big'
test_one_mistake_gives_one_located_line[4427b810]:
- config:… unknown key; did you mean 'compute_nodes_min'?
test_one_mistake_gives_one_located_line[4941e293]:
- config:… [setup/slurm] (config:6) has no compuet_groups; it has groups for frontend, compute; did you mean 'compute'?
test_one_mistake_gives_one_located_line[4f6f8892]:
- 'config:… is missing: where the machines are'
test_one_mistake_gives_one_located_line[61302088]:
- config:… expected a whole number, not 'two'
test_one_mistake_gives_one_located_line[645a0719]:
- config:… expected a whole number, not ''
test_one_mistake_gives_one_located_line[785ca253]:
- config:… means the same as 'compute_nodes' (config:16); remove one
test_one_mistake_gives_one_located_line[80462656]:
- 'config:… ''global'' cannot be a kind of node: global_var_NAME is a variable of all kinds'
test_one_mistake_gives_one_located_line[85df51c6]:
- config:… unknown key; did you mean 'flavor'?
test_one_mistake_gives_one_located_line[8ba5b22f]:
- 'config:… is missing: name of a [login/…] section'
test_one_mistake_gives_one_located_line[8ed9bb2a]:
- config:… there are no nodes of kind 'compte' in [cluster/slurm]; did you mean 'compute'?
test_one_mistake_gives_one_located_line[913d1e1c]:
- config:… there is no section [cloud/her]; did you mean 'here'?
test_one_mistake_gives_one_located_line[94944542]:
- config:… key 'x' comes before the first [SECTION]
test_one_mistake_gives_one_located_line[9936ca52]:
- config:… expected one of azure, ec2_boto, free, google, libcloud, opennebula, openstack, toy, not 'gogle'; did you mean 'google'?
test_one_mistake_gives_one_located_line[a0fd0518]:
- config:… expected one of ansible, free, not 'ansibel'; did you mean 'ansible'?
test_one_mistake_gives_one_located_line[acc7737f]:
- config:… unknown key; did you mean 'compute_groups'?
test_one_mistake_gives_one_located_line[b8b07373]:
- config:… expected more than 0 seconds
test_one_mistake_gives_one_located_line[ba9616e3]:
- config:… expected 0 or more nodes, not -1
test_one_mistake_gives_one_located_line[bdb2d9c1]:
- config:… there is no computer_nodes in this section; did you mean 'compute'?
test_one_mistake_gives_one_located_line[c21a6792]:
- config:… unknown key; the number of nodes of kind 'compute' is written 'compute_nodes'
test_one_mistake_gives_one_located_line[c67716a4]:
- config:… is missing; nodes of kind frontend, compute need it
test_one_mistake_gives_one_located_line[c9a9e3c7]:
- config:… expected a section such as [cluster/NAME]
test_one_mistake_gives_one_located_line[cc1c9d7e]:
- config:… unknown key; did you mean 'flavor'?
test_one_mistake_gives_one_located_line[d1b2c305]:
- config:… there is no kind or node 'fronted' in this template; did you mean 'frontend'?
test_one_mistake_gives_one_located_line[d476de61]:
- config:… unknown key; did you mean 'global_var_proxy_url'?
test_one_mistake_gives_one_located_line[e27fd5cb]:
- config:… expected 1 or more, not '0'
test_one_mistake_gives_one_located_line[edd27a23]:
- config:… unknown key; did you mean 'retries'?
test_one_mistake_gives_one_located_line[f02e9edb]:
- 'config:… no nodes: set KIND_nodes, as in compute_nodes=2'
test_one_mistake_gives_one_located_line[f1cb3bc3]:
- config:… expected [SECTION], KEY=VALUE or a comment
test_one_mistake_gives_one_located_line[fc18efeb]:
- config:… 3 is more than compute_nodes=2 (config:16)
test_problems_are_voluptuous_errors_too:
- expected a whole number, not 'x'
test_proxy_command_that_does_not_exist_is_a_problem[/no/such/program]:
- '…[cluster/slurm] ssh_proxy_command: there is no program ''…'
test_proxy_command_that_does_not_exist_is_a_problem[A=1 B= no-such-program]:
- '…[cluster/slurm] ssh_proxy_command: there is no program ''…'
test_proxy_command_that_does_not_exist_is_a_problem[exec no-such-program]:
- '…[cluster/slurm] ssh_proxy_command: there is no program ''…'
test_proxy_command_that_does_not_exist_is_a_problem[no-such-program %%h]:
- '…[cluster/slurm] ssh_proxy_command: there is no program ''…'
test_proxy_command_that_does_not_exist_is_a_problem[~/no-such-program %h %p]:
- '…[cluster/slurm] ssh_proxy_command: there is no program ''…'
test_template_whose_header_is_broken_is_told_with_the_line:
- 'There is no template ''slurm'' in …

  …:9: expected a section such as [cluster/NAME]'
- No [cluster/NAME] section was found there.
test_unknown_template_is_told_with_the_nearest:
- There is no template 'slrum' in …/config; did you mean 'slurm'?
test_what_is_for_a_kind_without_nodes_is_a_warning[13782ae0]:
- …config:… there are no nodes of kind 'gpu' in [cluster/slurm]
test_what_is_for_a_kind_without_nodes_is_a_warning[95bcf459]:
- …config:… 'gpu' is no kind of node of [cluster/slurm]
test_what_is_for_a_kind_without_nodes_is_a_warning[d95bd873]:
- '…config:… ''gpu_2'' cannot be a kind of node: use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
