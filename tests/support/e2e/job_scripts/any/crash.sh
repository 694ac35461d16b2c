#!/bin/bash
# expect: crashing
ulimit -c 0
echo crashing
kill -SEGV $$
