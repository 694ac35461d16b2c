#!/bin/sh
# Keeps one password file per user, readable only by that user, and prints the users whose file was created or deleted.
# A user who loses the file also loses the notebook server, which would go on serving open sessions.
#
# usage: passwords.sh DIRECTORY USER...
set -eu
mkdir -p "$1"
cd "$1"
shift
for file in *; do
  case " $* * " in *" $file "*) continue ;; esac
  rm -- "$file"
  echo "$file"
  find /proc/[0-9]*/cmdline -user "$file" -exec grep -lsz '/jupyterhub-singleuser$' {} + 2>/dev/null |
    cut -d / -f 3 | while read -r pid; do kill "$pid" || :; done
done
umask 0377
for user; do
  [ ! -s "$user" ] || continue
  rm -f .new
  head -c 18 /dev/urandom | base64 | tr +/ -_ >.new
  chown "$user" .new
  mv .new "$user"
  echo "$user"
done
