#!/bin/sh
# Enables home.mount and waits until it is mounted. Prints "changed" if it was not.
# Argument: yes if the unit file has just changed. A pending mount then uses the old server and is restarted.
set -eu
systemctl is-enabled --quiet home.mount && systemctl is-active --quiet home.mount || echo changed
systemctl enable --quiet home.mount # this also reloads the unit file
verb=start
if [ "$1" = yes ] && [ "$(systemctl is-active home.mount)" = activating ]; then verb=restart; fi
began=$(date +%s)
if ! systemctl "$verb" home.mount; then
  journalctl --unit=home.mount --since="@$began" --output=cat --no-pager >&2
  exit 1
fi
if ! findmnt --types nfs,nfs4 --mountpoint /home >/dev/null; then # the unit is active for any file system there
  echo "Cannot share /home: this node has its own file system there." \
    "Use an image without one, or set common_shared_home=none." >&2
  exit 1
fi
