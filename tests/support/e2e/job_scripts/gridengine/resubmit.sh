#!/bin/sh
#$ -N chain -cwd -j y -o chain.log
# expect: round 1
round=${1:-1}
echo "round $round"
case $round in
1) qsub -hold_jid "$JOB_ID" "$JOB_SCRIPT" 2 >/dev/null ;;
2) qsub -hold_jid "$JOB_ID" "$0" 3 >/dev/null ;;
esac
exit $((round + 10))
