test_third_party_setup_failure_leaves_cluster_not_ready:
- ScriptSetup reported a failure
- 'On worker002 the script ended with 3: no disk'
test_third_party_section_error_is_reported_with_location[0acad2c7]:
- '…:20: [cluster/loop] max_sessions: expected an integer, not ''many'''
test_third_party_section_error_is_reported_with_location[151d64d7]:
- '…:3: [cloud/here] fodler: unknown key; did you mean ''folder''?'
test_third_party_section_error_is_reported_with_location[306ce91b]:
- '…:11: [setup/script] scirpt: unknown key; did you mean ''script''?'
test_third_party_section_error_is_reported_with_location[9f21c4cf]:
- '…:2: [cloud/here] provider: The cloud provider ''loopback_could:LoopbackCloud'' cannot be imported: No module named ''loopback_could'''
test_third_party_section_error_is_reported_with_location[c29243ea]:
- '…:10: [setup/script] provider: The setup provider ''script_setup:Script'' cannot be imported: module ''script_setup'' has no attribute ''Script'''
