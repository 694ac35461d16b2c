test_malformed_legacy_file_is_reported[nodes0-problem0]:
- '… is corrupt: `nodes` must map node kinds to lists of nodes.'
test_malformed_legacy_file_is_reported[nodes1-problem1]:
- '… is corrupt: node 0 of kind compute is not a mapping with a name.'
test_malformed_legacy_file_is_reported[nodes2-problem2]:
- '… is corrupt: node 1 of kind compute is not a mapping with a name.'
test_malformed_legacy_file_is_reported[nodes3-problem3]:
- '… is corrupt: node 0 of kind compute is not a mapping with a name.'
test_malformed_legacy_file_is_reported[nodes4-problem4]:
- '… is corrupt: duplicate node name a.'
test_first_write_keeps_the_format_and_backs_up_the_old_file[old2-old2.pickle]:
- Backed up the ElastiCluster 1.x file … as ….
test_first_write_keeps_the_format_and_backs_up_the_old_file[paused-paused.json]:
- Backed up the ElastiCluster 1.x file … as ….
test_first_write_keeps_the_format_and_backs_up_the_old_file[slurm-slurm.yaml]:
- Backed up the ElastiCluster 1.x file … as ….
test_pickle_with_unsafe_globals_is_rejected[(ios\nsystem\n.-name4]:
- '… was not loaded: it references os.system, which is not allowed in a cluster file.'
test_pickle_with_unsafe_globals_is_rejected[4c01872b]:
- '… was not loaded: it references an instance of <class ''set''>, which is not allowed in a cluster file.'
test_pickle_with_unsafe_globals_is_rejected[c__builtin__\ngetattr\n.-name1]:
- '… was not loaded: it references __builtin__.getattr, which is not allowed in a cluster file.'
test_pickle_with_unsafe_globals_is_rejected[c_codecs\nencode\n(Vx\nVzip\ntR.-name6]:
- '… was not loaded: it references the encoding zip, which is not allowed in a cluster file.'
test_pickle_with_unsafe_globals_is_rejected[cbuiltins\neval\n(Vprint()\ntR.-name0]:
- '… was not loaded: it references builtins.eval, which is not allowed in a cluster file.'
test_pickle_with_unsafe_globals_is_rejected[celasticlusterx\nCluster\n.-name3]:
- '… was not loaded: it references elasticlusterx.Cluster, which is not allowed in a cluster file.'
test_pickle_with_unsafe_globals_is_rejected[csubprocess\nPopen\n.-name2]:
- '… was not loaded: it references subprocess.Popen, which is not allowed in a cluster file.'
test_pickle_that_executes_code_is_rejected[0]:
- '… was not loaded: it references posix.system, which is not allowed in a cluster file.'
test_pickle_that_executes_code_is_rejected[1]:
- '… was not loaded: it references posix.system, which is not allowed in a cluster file.'
test_pickle_that_executes_code_is_rejected[2]:
- '… was not loaded: it references posix.system, which is not allowed in a cluster file.'
test_pickle_that_executes_code_is_rejected[3]:
- '… was not loaded: it references posix.system, which is not allowed in a cluster file.'
test_pickle_that_executes_code_is_rejected[4]:
- '… was not loaded: it references posix.system, which is not allowed in a cluster file.'
test_pickle_that_executes_code_is_rejected[5]:
- '… was not loaded: it references posix.system, which is not allowed in a cluster file.'
test_pickled_elasticluster_names_are_stubbed_not_imported:
- '… is corrupt: the version field is missing or invalid.

  Restore the file from a backup. If you have none, move the file elsewhere; the cluster''s instances will keep running without a local record.'
