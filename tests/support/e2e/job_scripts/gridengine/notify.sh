#!/bin/bash
#$ -notify
# expect: still running after the warning
# Grid Engine itself may send the warning twice, so the script does not count the signals.
trap ': >warned' USR2
(trap '' USR2 && qdel "$JOB_ID" >/dev/null)
until [ -e warned ]; do sleep 0.2 || true; done 2>/dev/null
trap '' USR2
sleep 3
echo "still running after the warning"
