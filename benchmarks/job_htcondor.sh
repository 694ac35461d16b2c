#!/bin/sh
# Run one job on each of three single-CPU nodes concurrently, and print the host names.
set -eu
until condor_q >/dev/null 2>&1; do sleep 0.1; done
cat >job.sub <<'END'
executable = /bin/sh
arguments = "-c 'touch begun.$(Process); until ls begun.0 begun.1 begun.2; do sleep 0.1; done >&2; hostname'"
output = job.$(Process)
log = job.log
queue 3
END
condor_submit job.sub >&2
condor_wait -wait 60 job.log >&2
cat job.?
