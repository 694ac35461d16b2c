test_stop_that_waits_in_vain_keeps_the_cluster:
- still listed after 600 s
