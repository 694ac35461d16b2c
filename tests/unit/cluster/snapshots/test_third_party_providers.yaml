test_provider_that_cannot_be_stored_prevents_start:
- Provider tests.unit.cluster.test_third_party_providers:test_provider_that_cannot_be_stored_prevents_start.<locals>.Local cannot be stored because its class is defined inside a function. Other processes would be unable to stop the cluster.
- Provider tests.unit.cluster.test_third_party_providers:test_provider_that_cannot_be_stored_prevents_start.<locals>.Local cannot be stored because its class is defined inside a function. Other processes would be unable to stop the cluster.
- Provider tests.unit.cluster.test_third_party_providers:Positional cannot be stored because its constructor takes `*args`. Other processes would be unable to stop the cluster.
- Provider tests.unit.cluster.test_third_party_providers:Positional cannot be stored because its constructor takes `*args`. Other processes would be unable to stop the cluster.
test_setup_provider_exception_is_reported_with_secrets_masked:
- 'Raising failed: RuntimeError: boom with ********'
test_provider_defined_in_main_module_triggers_a_warning:
- 'WARNING  elasticluster:… Other programs, including `elasticluster stop`, cannot import provider __main__:Pair. Move its class to an importable module.

  '
