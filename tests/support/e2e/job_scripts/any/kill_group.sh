#!/bin/bash
# expect: handled 1
trap '((++count))' TERM
sleep 60 &
sleep 1
kill 0
wait
sleep 3
echo "handled $count"
