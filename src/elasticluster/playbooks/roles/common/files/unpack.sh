#!/bin/sh
# Unpacks a release archive atomically, stripping its top-level directory.
# Arguments: the directory to create, the link to it, the verified archive, the digest of its source, and "keep" or
# "delete" for the archive.
set -eu
folder=$1 link=$2 archive=$3 key=$4 afterwards=$5
rm -rf "$folder.new"
mkdir -p "$folder.new"
tar -xf "$archive" --no-same-owner --strip-components=1 -C "$folder.new"
echo "$key" >"$folder.new/.elasticluster-source"
mv -T "$folder.new" "$folder"
ln -sfn "$folder" "$link"
[ "$afterwards" = keep ] || rm -f "$archive" "$archive.checksum"
