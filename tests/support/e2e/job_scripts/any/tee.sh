#!/bin/bash
# expect: logged twice
exec 3>&1 > >(tee pipeline.log) 2>&1
echo "logged twice"
exec >&3 2>&3
wait $!
