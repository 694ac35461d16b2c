test_gc3pie_export_warns_if_the_login_node_is_behind_a_gateway:
- compute001 is reached through frontend001, which the GC3Pie configuration omits. Save the output of `elasticluster ssh-config slurm` to a file and set `ssh_config` in [auth/…] to its path.
test_gc3pie_export_warns_about_a_proxy_command:
- The GC3Pie configuration omits the cluster's proxy command. If the frontend requires it, set `ssh_config` in [auth/…] to a file that contains the ProxyCommand.
