#!/bin/sh
#CONDOR should_transfer_files = yes
#CONDOR transfer_input_files = samples.txt
#CONDOR transfer_output_files = sorted.txt
# expect: in scratch
sort -r samples.txt >sorted.txt
[ "$(pwd -P)" = "$_CONDOR_SCRATCH_DIR" ] && echo "in scratch"
