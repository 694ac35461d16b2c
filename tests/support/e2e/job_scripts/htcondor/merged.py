#!/usr/bin/python3 -u
#CONDOR getenv = false
#CONDOR environment = "MODE=fast"
#CONDOR input = samples.txt
#CONDOR output = all.log
#CONDOR error = all.log
# expect: fast gamma
import os
import sys

for line in sys.stdin:
    print(os.environ["MODE"], line.strip())
    print("next", file=sys.stderr)
print(os.environ.get("PATH"), os.environ.get("LC_CTYPE"))
