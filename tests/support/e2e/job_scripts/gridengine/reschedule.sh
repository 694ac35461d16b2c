#!/bin/sh
#$ -r y
# expect: restarted 1
echo "restarted $RESTARTED"
[ "$RESTARTED" != 0 ] || exit 99
