#!/bin/sh
# Print the end of the logs of whichever OpenPBS daemons run on this node.
for directory in /var/spool/pbs/server_logs /var/spool/pbs/mom_logs; do
  # There is one file a day, named YYYYMMDD.
  find "$directory" -type f 2>/dev/null | sort | tail -n 2 | xargs -r tail -v -n 500 | cut -c -1000
done
