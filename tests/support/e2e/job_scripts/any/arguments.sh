#!/bin/sh
# arguments: 'two words' "it's" '$HOME' '*' --flag=1
# expect: 5: [two words][it's]
printf '%s: ' "$#"
printf '[%s]' "$@"
echo
