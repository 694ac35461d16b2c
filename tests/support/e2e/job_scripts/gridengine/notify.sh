#!/bin/bash
#$ -notify
# expect: warnings: 1
trap 'echo warning >>count' USR2
(trap '' USR2 && qdel "$JOB_ID" >/dev/null)
until [ -e count ]; do sleep 0.2 || true; done 2>/dev/null
sleep 3
echo "warnings: $(wc -l <count)"
