#!/bin/bash
#CONDOR kill_sig = SIGUSR1
# expect: checkpoints: 1
trap 'echo checkpoint >>count' USR1
ssh frontend001 condor_rm "$(sed -n 's/^ClusterId = //p' "$_CONDOR_JOB_AD")" >/dev/null 2>&1
until [ -e count ]; do sleep 0.2; done
sleep 3
echo "checkpoints: $(wc -l <count)"
