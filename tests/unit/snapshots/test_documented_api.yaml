test_module_that_cannot_work_any_more_says_so[providers.azure_provider-message0]:
- This version of ElastiCluster does not include AzureCloudProvider, the provider for Microsoft Azure. Use elasticluster.DockerProvider or a custom provider.
test_module_that_cannot_work_any_more_says_so[providers.libcloud_provider-message1]:
- This version of ElastiCluster does not include LibCloudProvider, the provider for Apache Libcloud. Use elasticluster.DockerProvider or a custom provider.
test_module_that_cannot_work_any_more_says_so[providers.opennebula-message2]:
- This version of ElastiCluster does not include OpenNebulaCloudProvider, the provider for OpenNebula. Use elasticluster.DockerProvider or a custom provider.
test_module_that_cannot_work_any_more_says_so[utils-message3]:
- …The undocumented module `elasticluster.utils` was removed…
