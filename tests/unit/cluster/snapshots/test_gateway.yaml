test_gc3pie_is_not_told_of_a_gateway_and_users_are:
- GC3Pie is not told that compute001 is reached through frontend001. Let `ssh_config` in the section [auth/…] name a file that holds what `elasticluster ssh-config slurm` prints.
test_gc3pie_is_not_told_of_a_proxy_command_and_users_are:
- GC3Pie is not told the cluster's proxy command. If the frontend is reached only by that, let `ssh_config` in the section [auth/…] name a file with that ProxyCommand.
