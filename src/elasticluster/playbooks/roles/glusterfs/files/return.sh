#!/bin/sh
# Restore this server's peer UUID, then sync the peer list and volume definition.
# Arguments: an existing peer, followed by the lines of glusterd.info.
set -eu
peer=$1
shift
printf '%s\n' "$@" >/var/lib/glusterd/glusterd.info
systemctl restart glusterd
gluster peer probe "$peer"
synced='test -e /var/lib/glusterd/vols/glusterfs/trusted-glusterfs.tcp-fuse.vol &&
  ! gluster peer status | grep ^State: | grep -v "Peer in Cluster"'
for _ in 1 2 3 4 5 6 7 8; do
  if timeout 5 sh -c "until $synced; do sleep 0.5; done"; then exit 0; fi
  systemctl restart glusterd # glusterd requests the volume definition on startup
done
echo "timed out fetching the volume definition from $peer" >&2
exit 1
