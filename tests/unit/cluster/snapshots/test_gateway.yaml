test_gc3pie_is_not_told_of_a_gateway_and_users_are:
- compute001 is reached through frontend001, which the GC3Pie configuration omits. Save the output of `elasticluster ssh-config slurm` to a file and set `ssh_config` in [auth/…] to its path.
test_gc3pie_is_not_told_of_a_proxy_command_and_users_are:
- The GC3Pie configuration omits the cluster's proxy command. If the frontend requires it, set `ssh_config` in [auth/…] to a file that contains the ProxyCommand.
