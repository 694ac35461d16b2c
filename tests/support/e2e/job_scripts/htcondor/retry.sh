#!/bin/sh
#CONDOR max_retries = 2
# expect: attempt 2
echo attempt >>attempts
echo "attempt $(wc -l <attempts)"
[ "$(wc -l <attempts)" = 2 ]
