#!/bin/sh
# Raises a new server's job counter to the argument, and leaves the server stopped. Prints "changed" if it tried.
# OpenPBS has no command for this, so the counter is changed in its database. That is one transaction, and
# PostgreSQL refuses the single-user mode while its server is running.
set -e
# shellcheck source=/dev/null
. /etc/pbs.conf
stamp=$PBS_HOME/elasticluster-first-job
[ ! -e "$stamp" ] || exit 0
echo changed
# shellcheck source=/dev/null
. "$PBS_EXEC/libexec/pbs_db_env"
data=$PBS_HOME/datastore
cd "$data"

systemctl stop pbs
echo "UPDATE pbs.server SET sv_jobidnumber = GREATEST(sv_jobidnumber, $1)" |
  runuser -u "$(stat --format=%U "$data")" -- "$PGSQL_BIN/postgres" --single -D "$data" -c exit_on_error=on pbs_datastore >/dev/null
touch "$stamp"
