#!/bin/bash
# expect: SigIgn
umask
ulimit -Ss -Sc -Sn -Sv -St
nice
grep -E '^Sig(Ign|Blk)' /proc/self/status
ls /proc/self/fd
echo "options $-, stdin $(readlink /proc/self/fd/0), $(wc -c) bytes"
for descriptor in 0 1 2; do [ -t $descriptor ] && echo "$descriptor is a terminal"; done
yes | head -n 1
echo "pipeline ${PIPESTATUS[*]}"
