#!/bin/sh
# Print the end of the logs of whichever Grid Engine daemons run on this node.
spool=/var/spool/gridengine
tail -v -n 1000 "$spool/qmaster/messages" "$spool"/execd/*/messages 2>/dev/null | cut -c -1000
