#!/bin/sh
# Controls the hub's automatic updates. Arguments: `hold`, `on` or `off`, and the file that holds them during a setup.
set -eu
unit=/etc/systemd/system/jupyterhub-update

case $1 in
hold)
  touch "$2"
  [ ! -e "$unit.service" ] || systemctl stop jupyterhub-update.service
  [ ! -e /var/lib/jupyterhub/before-upgrade/handover ] || echo interrupted
  exit
  ;;
on)
  [ "$(systemctl show --value --property=NeedDaemonReload jupyterhub-update.service)" = no ] || systemctl daemon-reload
  if ! { systemctl is-enabled --quiet jupyterhub-update.timer && systemctl is-active --quiet jupyterhub-update.timer; }; then
    systemctl enable --now --quiet jupyterhub-update.timer
    echo changed
  fi
  ;;
off)
  if [ -e "$unit.timer" ]; then
    systemctl disable --now --quiet jupyterhub-update.timer
    rm -f /etc/jupyterhub/update.py /etc/jupyterhub/update.json "$unit.service" "$unit.timer"
    echo changed
  fi
  ;;
esac
rm -f "$2"
