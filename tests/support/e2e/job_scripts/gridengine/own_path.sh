#!/bin/bash
#$ -cwd
# expect: own_path.sh found
self=$(qstat -j "$JOB_ID" | sed -n 's/^script_file: *//p')
. "$(dirname "$self")/lib/settings.sh"
echo "$JOB_NAME $SETTING"
realpath "$self"
