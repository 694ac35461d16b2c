#!/bin/sh
#CONDOR arguments = $(sample) $(Process)
#CONDOR output = logs/$(sample)/out
#CONDOR error = logs/$(sample)/err
#CONDOR queue sample from (
#CONDOR   alpha
#CONDOR   beta
#CONDOR )
# expect: beta 1
echo "$@"
