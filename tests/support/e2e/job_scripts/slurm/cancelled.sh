#!/bin/bash
# expect: checkpoints: 1
trap 'echo checkpoint >>count' TERM
{ scancel "$SLURM_JOB_ID"; } 2>/dev/null
until [ -e count ]; do sleep 0.2 || true; done 2>/dev/null
end=$((SECONDS + 3))
while ((SECONDS < end)); do sleep 0.1 & wait; done 2>/dev/null
echo "checkpoints: $(wc -l <count)"
