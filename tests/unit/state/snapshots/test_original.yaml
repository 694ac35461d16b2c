test_file_that_makes_no_sense_is_named[nodes0-problem0]:
- '… is corrupt: `nodes` must map node kinds to lists of nodes.'
test_file_that_makes_no_sense_is_named[nodes1-problem1]:
- '… is corrupt: node 0 of kind compute is not a mapping with a name.'
test_file_that_makes_no_sense_is_named[nodes2-problem2]:
- '… is corrupt: node 1 of kind compute is not a mapping with a name.'
test_file_that_makes_no_sense_is_named[nodes3-problem3]:
- '… is corrupt: node 0 of kind compute is not a mapping with a name.'
test_file_that_makes_no_sense_is_named[nodes4-problem4]:
- '… is corrupt: duplicate node name a.'
test_first_write_keeps_the_format_and_a_copy_of_the_old_file[old2-old2.pickle]:
- Backed up the ElastiCluster 1.x file … as ….
test_first_write_keeps_the_format_and_a_copy_of_the_old_file[paused-paused.json]:
- Backed up the ElastiCluster 1.x file … as ….
test_first_write_keeps_the_format_and_a_copy_of_the_old_file[slurm-slurm.yaml]:
- Backed up the ElastiCluster 1.x file … as ….
test_pickle_gets_nothing_that_is_not_harmless[(ios\nsystem\n.-name4]:
- '… was not loaded: it references os.system, which is not allowed in a cluster file.'
test_pickle_gets_nothing_that_is_not_harmless[4c01872b]:
- '… was not loaded: it references an instance of <class ''set''>, which is not allowed in a cluster file.'
test_pickle_gets_nothing_that_is_not_harmless[c__builtin__\ngetattr\n.-name1]:
- '… was not loaded: it references __builtin__.getattr, which is not allowed in a cluster file.'
test_pickle_gets_nothing_that_is_not_harmless[c_codecs\nencode\n(Vx\nVzip\ntR.-name6]:
- '… was not loaded: it references the encoding zip, which is not allowed in a cluster file.'
test_pickle_gets_nothing_that_is_not_harmless[cbuiltins\neval\n(Vprint()\ntR.-name0]:
- '… was not loaded: it references builtins.eval, which is not allowed in a cluster file.'
test_pickle_gets_nothing_that_is_not_harmless[celasticlusterx\nCluster\n.-name3]:
- '… was not loaded: it references elasticlusterx.Cluster, which is not allowed in a cluster file.'
test_pickle_gets_nothing_that_is_not_harmless[csubprocess\nPopen\n.-name2]:
- '… was not loaded: it references subprocess.Popen, which is not allowed in a cluster file.'
test_pickle_that_runs_a_program_is_refused_by_name[0]:
- '… was not loaded: it references posix.system, which is not allowed in a cluster file.'
test_pickle_that_runs_a_program_is_refused_by_name[1]:
- '… was not loaded: it references posix.system, which is not allowed in a cluster file.'
test_pickle_that_runs_a_program_is_refused_by_name[2]:
- '… was not loaded: it references posix.system, which is not allowed in a cluster file.'
test_pickle_that_runs_a_program_is_refused_by_name[3]:
- '… was not loaded: it references posix.system, which is not allowed in a cluster file.'
test_pickle_that_runs_a_program_is_refused_by_name[4]:
- '… was not loaded: it references posix.system, which is not allowed in a cluster file.'
test_pickle_that_runs_a_program_is_refused_by_name[5]:
- '… was not loaded: it references posix.system, which is not allowed in a cluster file.'
test_pickled_stand_in_imports_nothing:
- '… is corrupt: the version field is missing or invalid.

  Restore the file from a backup. If you have none, move the file elsewhere; the cluster''s instances will keep running without a local record.'
