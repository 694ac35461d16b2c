---
argument_specs:
  main:
    short_description: What all nodes of a cluster have in common
    description:
      - Makes a bare system one that Ansible can work on, names it, installs packages, and mounts the shared C(/home).
    options:
      common_packages:
        type: list
        elements: str
        default: []
        description: Further packages for every node, by their names in the distribution.
      common_users:
        type: dict
        default: {}
        description:
          - >-
            Users to make on all nodes beside the one who logs in, each with the number that it has everywhere, as in
            C({alice: 2001, bob: 2002}). Those that are taken away later stay.
      common_user_keys:
        type: dict
        default: {}
        description:
          - >-
            Public SSH keys by which these users log in, one for each: C({alice: ssh-ed25519 AAAA… alice}). They may have
            others in their home directories.
      common_mounts:
        type: list
        elements: str
        default: []
        description:
          - >-
            File systems that exist already, to be mounted: lines of C(fstab), as in
            C(10.0.0.5:/export /data nfs rw,hard,_netdev,nofail).
      common_shared_home:
        type: str
        choices: [volume, nfs, none]
        default: "{{ elasticluster.shared_home }}"
        description:
          - How C(/home) is shared. V(volume) says that the provider has done it, as it does for containers on one
            computer. V(nfs) exports it from O(common_home_server). V(none) leaves it alone.
          - By default as the provider says, else V(nfs).
      common_home_server:
        type: str
        default: "{{ elasticluster.home_server }}"
        description:
          - Name of the node that exports C(/home) by NFS; empty for none.
          - >-
            By default the one that was chosen at the cluster's first setup: the node in group C(nfs_server), else the
            master of the first batch or data system, else the node that users log in to.
      common_home_clients:
        type: list
        elements: str
        default: "{{ elasticluster.nodes.keys() | difference([common_home_server]) | sort }}"
        description:
          - Names of the nodes that mount C(/home) by NFS.
          - By default all other nodes.
      common_roles:
        type: list
        elements: str
        default: "{{ elasticluster.roles }}"
        description:
          - Without effect, as each role installs its own packages.
          - By default the roles in use.
      common_resolver:
        type: str
        choices: [provider, frontend]
        default: "{{ elasticluster.resolver }}"
        description:
          - Who tells nodes each other's addresses. V(provider) says that its name service does, as that of a container
            engine. V(frontend) makes the master of the first service do so, by C(dnsmasq); where there is no such node,
            or its address inside the cluster is not known, nothing is done. A node goes on asking the frontend if this
            is changed later.
          - By default as the provider says, else V(frontend).
      common_proxy_url:
        type: str
        default: ""
        description:
          - HTTP proxy through which packages come, C(http://HOST:PORT); for the package manager only, from the very
            first package on. Everybody on the nodes can read it, so it may hold no password.
      common_package_mirror:
        type: str
        default: ""
        description:
          - Where the distribution's own packages come from instead, such as C(http://HOST/debian); other sources, such
            as EPEL, stay. Nodes that have it keep it if it is taken away later.
      common_security_mirror:
        type: str
        default: ""
        description:
          - The same for the security updates of Debian, which have an archive of their own.
          - By default O(common_package_mirror) with C(-security) at its end.
      common_upgrade_packages:
        type: bool
        default: false
        description: Whether all that is installed is upgraded at every setup.
      common_reboot:
        type: bool
        default: false
        description:
          - Whether a node is rebooted in its first setup if a kernel was installed since it came up; never a container,
            which has no kernel of its own. Later kernels wait for a boot that somebody else sees to.
      common_disable_selinux:
        type: bool
        default: false
        description: Whether SELinux only complains (C(permissive)), now and after a boot; not undone if taken away later.
      common_ssh_password_auth:
        type: bool
        description:
          - Whether users may log in by password.
          - By default as the image has it.
      common_firewall:
        type: bool
        default: true
        description: Whether nodes use nftables to limit unauthenticated ports to the cluster's subnets.
      common_trusted_networks:
        type: list
        elements: str
        default: []
        description:
          - Other IPv4 or IPv6 networks that may reach the unauthenticated ports, such as C(10.8.0.0/16). Hosts in them can
            run code on the cluster and read its data.
