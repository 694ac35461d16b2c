#!/bin/sh
# Prints JSON with the release that ElastiCluster has unpacked, if any, and the programs that are missing.
# Arguments: the link to the release, the search path, and the programs.
set -eu
link=$1 path=$2 release='' missing=''
shift 2
[ ! -e "$link/.elasticluster-source" ] || release=$(readlink -f "$link")
for program; do
  (PATH=$path command -v "$program" >/dev/null) || missing="${missing:+$missing, }$program"
done
printf '{"release": "%s", "missing": "%s"}\n' "$release" "$missing"
