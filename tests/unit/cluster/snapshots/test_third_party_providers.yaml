test_cluster_that_nobody_could_stop_is_not_started:
- Provider tests.unit.cluster.test_third_party_providers:test_cluster_that_nobody_could_stop_is_not_started.<locals>.Local cannot be stored because its class is defined inside a function. Other processes would be unable to stop the cluster.
- Provider tests.unit.cluster.test_third_party_providers:test_cluster_that_nobody_could_stop_is_not_started.<locals>.Local cannot be stored because its class is defined inside a function. Other processes would be unable to stop the cluster.
- Provider tests.unit.cluster.test_third_party_providers:Positional cannot be stored because its constructor takes `*args`. Other processes would be unable to stop the cluster.
- Provider tests.unit.cluster.test_third_party_providers:Positional cannot be stored because its constructor takes `*args`. Other processes would be unable to stop the cluster.
test_exception_of_a_setup_provider_is_the_reason_of_the_failure_without_secrets:
- 'Raising failed: RuntimeError: boom with ********'
test_provider_of_the_program_itself_is_warned_of:
- 'WARNING  elasticluster:… Other programs, including `elasticluster stop`, cannot import provider __main__:Pair. Move its class to an importable module.

  '
