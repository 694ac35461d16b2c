#!/bin/bash
#$ -l s_rt=0:0:10,h_rt=0:5:0
# expect: out of time
save() {
    trap '' USR1 # Grid Engine repeats it
    echo "out of time"
    exit 9
}
trap save USR1
(trap '' USR1 && exec sleep 200) &
wait
