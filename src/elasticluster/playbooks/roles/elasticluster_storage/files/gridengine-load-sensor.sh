#!/bin/sh
# Grid Engine's load sensor: reports whether a bucket has failed on this node. See sge_execd(8).
while read -r request && [ "$request" != quit ]; do
    fault=0
    [ ! -e /run/elasticluster-bucket-fault ] || fault=1
    printf 'begin\n%s:bucket_fault:%s\nend\n' "$(uname -n)" "$fault"
done
