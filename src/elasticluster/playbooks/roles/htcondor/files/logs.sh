#!/bin/sh
# Print the end of the logs of whichever HTCondor daemons run on this node.
cd /var/log/condor 2>/dev/null || exit 0
tail -v -n 300 MasterLog StartLog CollectorLog ShadowLog SchedLog 2>/dev/null | cut -c -1000
