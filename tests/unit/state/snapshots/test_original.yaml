test_file_that_makes_no_sense_is_named[nodes0-problem0]:
- '… is damaged: `nodes` is not a table of kinds of nodes.'
test_file_that_makes_no_sense_is_named[nodes1-problem1]:
- '… is damaged: node 0 of kind compute is not a table with a name.'
test_file_that_makes_no_sense_is_named[nodes2-problem2]:
- '… is damaged: node 1 of kind compute is not a table with a name.'
test_file_that_makes_no_sense_is_named[nodes3-problem3]:
- '… is damaged: node 0 of kind compute is not a table with a name.'
test_file_that_makes_no_sense_is_named[nodes4-problem4]:
- '… is damaged: it holds two nodes called a.'
test_first_write_keeps_the_format_and_a_copy_of_the_old_file[old2-old2.pickle]:
- … was written by the original ElastiCluster; it is kept as ….
test_first_write_keeps_the_format_and_a_copy_of_the_old_file[paused-paused.json]:
- … was written by the original ElastiCluster; it is kept as ….
test_first_write_keeps_the_format_and_a_copy_of_the_old_file[slurm-slurm.yaml]:
- … was written by the original ElastiCluster; it is kept as ….
test_pickle_gets_nothing_that_is_not_harmless[(ios\nsystem\n.-name4]:
- …slurm.pickle asks for os.system…
test_pickle_gets_nothing_that_is_not_harmless[4c01872b]:
- …slurm.pickle asks for an object of …
test_pickle_gets_nothing_that_is_not_harmless[c__builtin__\ngetattr\n.-name1]:
- …slurm.pickle asks for __builtin__.getattr…
test_pickle_gets_nothing_that_is_not_harmless[c_codecs\nencode\n(Vx\nVzip\ntR.-name6]:
- …slurm.pickle asks for the encoding zip…
test_pickle_gets_nothing_that_is_not_harmless[cbuiltins\neval\n(Vprint()\ntR.-name0]:
- …slurm.pickle asks for builtins.eval…
test_pickle_gets_nothing_that_is_not_harmless[celasticlusterx\nCluster\n.-name3]:
- …slurm.pickle asks for elasticlusterx.Cluster…
test_pickle_gets_nothing_that_is_not_harmless[csubprocess\nPopen\n.-name2]:
- …slurm.pickle asks for subprocess.Popen…
test_pickle_that_runs_a_program_is_refused_by_name[0]:
- … asks for posix.system, which does not belong into a cluster's file. Nothing of it was used.
test_pickle_that_runs_a_program_is_refused_by_name[1]:
- … asks for posix.system, which does not belong into a cluster's file. Nothing of it was used.
test_pickle_that_runs_a_program_is_refused_by_name[2]:
- … asks for posix.system, which does not belong into a cluster's file. Nothing of it was used.
test_pickle_that_runs_a_program_is_refused_by_name[3]:
- … asks for posix.system, which does not belong into a cluster's file. Nothing of it was used.
test_pickle_that_runs_a_program_is_refused_by_name[4]:
- … asks for posix.system, which does not belong into a cluster's file. Nothing of it was used.
test_pickle_that_runs_a_program_is_refused_by_name[5]:
- … asks for posix.system, which does not belong into a cluster's file. Nothing of it was used.
test_pickled_stand_in_imports_nothing:
- …it has no version, so this program did not write it…
