#!/bin/sh
# Prints the directory of a release if it is missing, and "outdated" if it came from another archive.
# Arguments: the directory, the link to it, the digest of the source, and the cache directory to create.
set -eu
folder=$1 link=$2 key=$3 cache=$4
mkdir -p "$cache"
if [ ! -e "$folder" ]; then
  printf '%s\n' "$folder"
  exit
fi
if [ -e "$folder/.elasticluster-source" ] && ! grep -qxF "$key" "$folder/.elasticluster-source"; then echo outdated; fi
# The link is missing after an interrupted run, and stale after a return to an earlier version.
if [ ! -e "$link" ] || { [ -L "$link" ] && [ "$(readlink -f "$link")" != "$(readlink -f "$folder")" ]; }; then
  ln -sfn "$folder" "$link"
  echo changed
fi
