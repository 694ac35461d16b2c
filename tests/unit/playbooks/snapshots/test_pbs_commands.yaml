test_missing_output_directory_is_rejected:
- 'qsub: -o logs/%j.out: directory … does not exist: create it first

  '
test_resource_option_that_conflicts_with_a_script_directive_is_rejected:
- 'qsub: the command line: -l ngpus=1: would replace -l nodes=2:ppn=8 of job.pbs, line 1: specify the full layout, e.g. -l nodes=2:ppn=4:gpus=1

  '
test_unquoted_value_with_comma_is_rejected:
- 'qsub: -v b.txt: expected NAME or NAME=VALUE; quote values containing commas

  '
test_unsupported_directive_is_rejected_with_line_number[-N 'a-quotation]:
- 'qsub: job.pbs, line 2: No closing quotation

  '
test_unsupported_directive_is_rejected_with_line_number[-N a/b-a/b]:
- 'qsub: job.pbs, line 2: -N a/b: expected a name without ''/''

  '
test_unsupported_directive_is_rejected_with_line_number[-T prologue--T prologue]:
- 'qsub: job.pbs, line 2: -T prologue: option not supported by Slurm

  '
test_unsupported_directive_is_rejected_with_line_number[-W block=yes-block=yes]:
- 'qsub: job.pbs, line 2: -W block=yes: expected block=true or block=false

  '
test_unsupported_directive_is_rejected_with_line_number[-W depend=on:2-depend=on:2]:
- 'qsub: job.pbs, line 2: -W depend=on:2: expected after, afterok, afternotok or afterany, followed by job IDs

  '
test_unsupported_directive_is_rejected_with_line_number[-W stagein=a@b:c-'stagein']:
- 'qsub: job.pbs, line 2: -W stagein=a@b:c: attribute ''stagein'' is not supported by Slurm

  '
test_unsupported_directive_is_rejected_with_line_number[-Y--Y]:
- 'qsub: job.pbs, line 2: option -Y not recognized

  '
test_unsupported_directive_is_rejected_with_line_number[-a noon--a noon]:
- 'qsub: job.pbs, line 2: -a noon: expected a time as hhmm or CCYYMMDDhhmm

  '
test_unsupported_directive_is_rejected_with_line_number[-j x-oe|eo|n]:
- 'qsub: job.pbs, line 2: -j x: expected oe|eo|n

  '
test_unsupported_directive_is_rejected_with_line_number[-l cput=3600-cput=3600]:
- 'qsub: job.pbs, line 2: -l cput=…: resource not supported by Slurm: remove or replace it

  '
test_unsupported_directive_is_rejected_with_line_number[-l mem=lots-mem=lots]:
- 'qsub: job.pbs, line 2: -l mem=lots: expected a size such as 4gb

  '
test_unsupported_directive_is_rejected_with_line_number[-l nodes=1,select=1-'nodes']:
- 'qsub: job.pbs, line 2: -l select=1: cannot be combined with ''nodes''

  '
test_unsupported_directive_is_rejected_with_line_number[-l nodes=1:ppn=x-'x']:
- 'qsub: job.pbs, line 2: -l nodes=1:ppn=x: expected a number, not ''x''

  '
test_unsupported_directive_is_rejected_with_line_number[-l select=1:bigmem=1-'bigmem']:
- 'qsub: job.pbs, line 2: -l select=1:bigmem=1: unsupported node resource ''bigmem''

  '
test_unsupported_directive_is_rejected_with_line_number[-l walltime=1h-walltime=1h]:
- 'qsub: job.pbs, line 2: -l walltime=1h: expected a duration such as 01:30:00, or a number of seconds

  '
test_unsupported_directive_is_rejected_with_line_number[-p 10--p 10]:
- 'qsub: job.pbs, line 2: -p 10: expected 0 or less: Slurm does not allow users to raise job priority

  '
test_unsupported_directive_is_rejected_with_line_number[-q fast-main, long]:
- 'qsub: job.pbs, line 2: -q fast: unknown queue; available queues: main, long

  '
test_unsupported_directive_is_rejected_with_line_number[1ed95df9]:
- 'qsub: job.pbs, line 2: -l nodes=1:ppn=1+1:ppn=4: mixed node sizes are not supported: request the same resources on each

  '
test_unsupported_directive_is_rejected_with_line_number[job-'job']:
- 'qsub: job.pbs, line 2: expected options such as -N NAME, not ''job''

  '
test_invalid_option_error_points_to_command_line[--input-x---input]:
- 'qsub: the command line: option --input not recognized; put the script''s own options after --

  '
test_invalid_option_error_points_to_command_line[-F-it's--F it's]:
- 'qsub: the command line: -F it''s: invalid shell quoting: No closing quotation

  '
test_invalid_option_error_points_to_command_line[-l-cput=1--l cput=1]:
- 'qsub: the command line: -l cput=1: resource not supported by Slurm: remove or replace it

  '
