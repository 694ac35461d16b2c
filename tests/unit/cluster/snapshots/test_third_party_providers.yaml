test_cluster_that_nobody_could_stop_is_not_started:
- '…again, and so stop the cluster: ….'
- '…again, and so stop the cluster: ….'
- '…again, and so stop the cluster: ….'
- '…again, and so stop the cluster: ….'
test_exception_of_a_setup_provider_is_the_reason_of_the_failure_without_secrets:
- 'Raising failed: RuntimeError: boom with ********'
test_provider_of_the_program_itself_is_warned_of:
- '…cannot import the provider __main__:Pair: put its class into a module.…'
