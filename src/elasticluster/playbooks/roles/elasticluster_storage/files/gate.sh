#!/bin/sh
# gate DAEMON NODE [FAULT]: stops the scheduler from sending jobs to this node, or undoes that if there is no fault.
# Running jobs continue. A node that is closed for any other reason is left alone.
# Grid Engine needs no command, because its load sensor reads the fault.
set -eu
PATH=$PATH:/opt/pbs/bin
daemon=$1 node=$2 fault=${3-}
mark=elasticluster-storage # the schedulers' roles recognize this reason

case $daemon in
slurmd)
    describe() { sinfo --noheader --all --Node --nodes="$node" --format='%T %E'; }
    closed='^(drain|down|fail)'
    close() { scontrol update NodeName="$node" State=DRAIN Reason="$1"; }
    reopen() { scontrol update NodeName="$node" State=UNDRAIN; }
    ;;
condor)
    describe() {
        address=$(head -n 1 "$(condor_config_val STARTD_ADDRESS_FILE)") &&
            condor_status -direct "$address" -constraint PartitionableSlot -af Draining DrainReason
    }
    closed='^true'
    close() { condor_drain -reason "$1" "$node"; }
    reopen() { condor_drain -cancel "$node"; }
    ;;
pbs)
    describe() { pbsnodes -v "$node"; }
    closed='^ *state = .*offline'
    close() { pbsnodes -C "$1" -o "$node"; }
    reopen() { pbsnodes -C "" -r "$node"; }
    ;;
*) exit 0 ;;
esac

systemctl is-active --quiet "$daemon"
state=$(describe)
[ -n "$state" ] || exit 1 # not registered yet
if ! echo "$state" | grep -qE "$closed"; then
    [ -z "$fault" ] || close "$mark: $fault"
elif [ -z "$fault" ] && echo "$state" | grep -q " $mark: "; then
    reopen
fi
