test_removed_module_raises_a_helpful_import_error[providers.azure_provider-message0]:
- This version of ElastiCluster does not include AzureCloudProvider, the provider for Microsoft Azure. Use elasticluster.DockerProvider or a custom provider.
test_removed_module_raises_a_helpful_import_error[providers.libcloud_provider-message1]:
- This version of ElastiCluster does not include LibCloudProvider, the provider for Apache Libcloud. Use elasticluster.DockerProvider or a custom provider.
test_removed_module_raises_a_helpful_import_error[providers.opennebula-message2]:
- This version of ElastiCluster does not include OpenNebulaCloudProvider, the provider for OpenNebula. Use elasticluster.DockerProvider or a custom provider.
test_removed_module_raises_a_helpful_import_error[utils-message3]:
- …The undocumented module `elasticluster.utils` was removed…
