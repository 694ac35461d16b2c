#!/bin/sh
# Enables home.mount and waits until it is mounted. Prints "changed" if it was not.
# Argument: the directory on the server. A pending mount of another one is restarted.
set -eu
systemctl is-enabled --quiet home.mount && systemctl is-active --quiet home.mount || echo changed
verb=start
if [ "$(systemctl is-active home.mount)" = activating ] && [ "$(systemctl show --property=What --value home.mount)" != "$1" ]; then
  verb=restart
fi
systemctl enable --quiet home.mount # this also reloads the unit file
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
