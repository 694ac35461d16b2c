#!/bin/bash -eu
# expect: line 5: no-such-program
trap 'echo "failed with $?"' EXIT
echo started
no-such-program
echo unreachable
