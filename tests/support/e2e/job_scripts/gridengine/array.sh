#!/bin/sh
#$ -t 1-3:2 -tc 1
#$ -o logs/ -e compute001:errors/$JOB_NAME/,errors/$JOB_NAME/
#$ -i samples.txt
# expect: gamma
sed -n "${SGE_TASK_ID}p"
