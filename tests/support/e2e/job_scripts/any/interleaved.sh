#!/bin/bash
# expect: warning 300
for step in {1..300}; do
    echo "step $step"
    ((step % 3)) || echo "warning $step" >&2
done
seq 20000
set -x
printf 'no newline'
