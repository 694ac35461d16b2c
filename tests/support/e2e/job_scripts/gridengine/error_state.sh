#!/bin/sh
# expect: input is missing
echo "input is missing" >&2
exit 100
