#!/bin/bash
# expect: USR1 TERM HUP RTMIN, child alive
sleep 300 &
child=$!
for name in USR1 TERM HUP RTMIN; do
    trap "received+=($name)" $name
    before=${#received[@]}
    scancel --batch --signal="$(kill -l $name)" "$SLURM_JOB_ID"
    while ((${#received[@]} == before)); do sleep 0.2; done
done
kill $child && echo "${received[*]}, child alive"
