#!/bin/sh
# Print the bin directory of MATLAB Parallel Server, or fail with the reason it is unusable.
# Argument: the MATLAB root. If empty, search the standard locations.
set -eu
found=
if [ -n "$1" ]; then
  set -- "$1"
else
  set -- /opt/matlab /opt/MATLAB/R* /usr/local/matlab /usr/local/MATLAB/R* # the last match is used
fi
for root; do
  [ ! -e "$root/toolbox" ] || found=$root
done
fail() {
  echo "$1" >&2
  exit 1
}
commands=$found/toolbox/parallel/bin
[ -n "$found" ] || fail "MATLAB not found in $*: use an image that includes it, or set matlab_root"
[ -x "$commands/mjs" ] || fail "MATLAB in $found lacks Parallel Server or is older than R2019b: choose another image"
[ -x "$commands/resize" ] || fail "MATLAB in $found is older than R2022a: choose an image with a newer release"
echo "$commands"
# R2026b and later bundle no Java, and download one at startup unless the node has it.
if [ -d "$found/sys" ] && [ ! -d "$found/sys/java/jre" ]; then echo needs-java; fi
