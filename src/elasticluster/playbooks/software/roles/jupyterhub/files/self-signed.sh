#!/bin/sh
# Creates PREFIX.crt and PREFIX.key, unless they are valid for another month, so that a printed fingerprint lasts.
# Arguments: PREFIX; the node's address.
set -eu
prefix=$1 names=DNS:localhost,IP:127.0.0.1
case $2 in *[!0-9.]* | '' | 127.0.0.1) ;; *) names=$names,IP:$2 ;; esac
! openssl x509 -noout -checkend 2592000 -in "$prefix.crt" >/dev/null 2>&1 || exit 0
mkdir -p "${prefix%/*}"
rm -f "$prefix.crt"
umask 077
# macOS rejects a longer validity.
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 825 -subj "/CN=JupyterHub on $(uname -n)" \
  -addext "subjectAltName=$names" -addext extendedKeyUsage=serverAuth -addext basicConstraints=critical,CA:FALSE \
  -config /dev/null -keyout "$prefix.key" -out "$prefix.new"
mv "$prefix.new" "$prefix.crt"
echo changed
