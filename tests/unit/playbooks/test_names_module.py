from elasticluster.playbooks.library.elasticluster_names import format_local_names


def test_only_node_names_are_excluded_from_dns_forwarding():
    hosts = "# Written by ElastiCluster\n10.0.0.1 frontend001\n10.0.0.2 compute001\n"
    assert format_local_names(hosts) == "server=/frontend001/\nserver=/compute001/\n"
