#$ -S /bin/bash
#$ -j y
#$ -o logs/$JOB_NAME.$JOB_ID.out
# expect: profile function
shopt login_shell
from_profile
echo "$SHELL $BASH_ENV" >&2
echo "$PATH" | cut -d: -f2-
#$ -N late_directive
echo "$JOB_NAME"
