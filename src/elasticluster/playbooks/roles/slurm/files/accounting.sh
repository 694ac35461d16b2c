#!/bin/sh
# Set up Slurm accounting. Runs on the slurmdbd node.
#   database NAME
#       Create the database. The slurm user authenticates by socket, without a password.
#   register FILE NAME CLUSTER ACCOUNT USER...
#       Register the cluster, account and users, then copy slurmdbd's cluster ID into the state file FILE.
#       slurmctld exits if the IDs differ, as they can after enabling accounting or switching databases.
#   limit CLUSTER LOGIN [CPUS GPUS MINUTES]
#       Set the limits of the default QOS, where -1 means none, and give root and LOGIN a QOS without limits.
#       Without numbers, undo this if it has been done.
# The last line of output is "changed" if anything changed.
set -eu

create_database() {
  database=$1
  ! runuser -u slurm -- mariadb --execute='SELECT 1' "$database" >/dev/null 2>&1 || return 0
  mariadb <<SQL
CREATE DATABASE IF NOT EXISTS \`$database\`;
CREATE USER IF NOT EXISTS slurm@localhost IDENTIFIED VIA unix_socket;
GRANT ALL ON \`$database\`.* TO slurm@localhost;
SQL
  echo changed
}

add() { # $1: association line to look for; remaining arguments go to `sacctmgr add`
  line=$1
  shift
  ! printf '%s\n' "$associations" | grep -Fixq "$line" || return 0
  sacctmgr --immediate --quiet add "$@"
  echo changed
}

register() {
  file=$1 database=$2 cluster=$3 account=$4
  shift 4
  associations=$(sacctmgr --noheader --parsable2 list associations cluster="$cluster" format=account,user)
  add 'root|' cluster "$cluster"
  add "$account|" account "$account" cluster="$cluster"
  # One request for all users, because a class may have hundreds.
  missing=$(printf '%s\n' "$@" | grep -Fixv "$(printf '%s\n' "$associations" | awk -F '|' -v account="$account" \
    'tolower($1) == tolower(account) { print $2 }')" | paste -sd , -)
  [ -z "$missing" ] || add "$account|$missing" user "$missing" account="$account" cluster="$cluster"
  sync_cluster_id
}

sync_cluster_id() {
  [ -e "$file" ] || return 0 # slurmctld has never run
  stored=$(cat "$file")
  case $stored in *"|"*) ;; *) return 0 ;; esac # no cluster ID before 24.11
  query="SELECT id FROM cluster_table WHERE deleted = 0 AND name = '$cluster'" # sacctmgr does not show it
  cluster_id=$(runuser -u slurm -- mariadb --batch --skip-column-names --execute="$query" "$database")
  [ -n "$cluster_id" ] && [ "$stored" != "${stored%|*}|$cluster_id" ] || return 0
  systemctl stop slurmctld # running jobs are unaffected
  sed -i "s/|.*/|$cluster_id/" "$file"
  echo changed
}

limit() {
  cluster=$1 users=root,$2 exempt=unlimited
  shift 2
  before=$(show_limits)
  if [ $# != 0 ]; then
    printf '%s\n' "$before" | grep -q "^$exempt|" || sacctmgr --immediate --quiet add qos $exempt
    modify user where cluster="$cluster" name="$users" set "qos+=$exempt"
    modify user where cluster="$cluster" name="$users" set defaultqos=$exempt
    # Without the flag, a job that exceeds a limit on its own would wait forever.
    modify qos normal set flags+=DenyOnLimit maxtresperuser="cpu=$1,gres/gpu=$2" maxwall="$3"
  elif printf '%s\n' "$before" | grep -qx "root|$exempt"; then # otherwise, any limits are an administrator's
    modify qos normal set flags-=DenyOnLimit maxtresperuser=cpu=-1,gres/gpu=-1 maxwall=-1
    modify user where cluster="$cluster" name="$users" set defaultqos=normal # their jobs keep the other QOS
  else
    return 0
  fi
  [ "$(show_limits)" = "$before" ] || echo changed
}

show_limits() {
  sacctmgr --noheader --parsable2 list qos format=name,maxtresperuser,maxwall
  sacctmgr --noheader --parsable2 list associations cluster="$cluster" users="$users" format=user,defaultqos
}

modify() { # sacctmgr fails if there is nothing to change
  reply=$(sacctmgr --immediate modify "$@" 2>&1) || case $reply in
    *"Nothing modified"*) ;;
    *) printf '%s\n' "$reply" >&2 && return 1 ;;
  esac
}

verb=$1
shift
case $verb in
  database) create_database "$@" ;;
  register) register "$@" ;;
  limit) limit "$@" ;;
esac
