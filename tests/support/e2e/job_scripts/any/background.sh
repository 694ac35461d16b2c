#!/bin/bash
# expect: both done
(sleep 1 && echo first >first.txt) &
(echo second >second.txt) &
wait
echo "both done, $(jobs -r | wc -l) left"
sleep 60 & # a monitor that is never stopped
