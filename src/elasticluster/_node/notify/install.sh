#!/bin/sh
# Installs or updates the service that sends notifications. Without an argument, removes it.
# Argument: the service's command line. Standard input: its settings, which include the secret URL.
set -eu
name=elasticluster-notify
home=/var/lib/$name unit=/etc/systemd/system/$name.service changed=

if [ $# = 0 ]; then
  [ ! -e $unit ] || systemctl -q disable --now $name
  rm -rf $home $unit
  exit 0
fi

put() { # PATH, with the contents on standard input
  cat >"$1.new"
  if [ "$(cat "$1" 2>/dev/null)" = "$(cat "$1.new")" ]; then
    rm "$1.new"
  else
    sync "$1.new"
    mv "$1.new" "$1"
    changed="$changed $1"
  fi
}

umask 077
mkdir -p $home
put $home/settings.json
put $home/start <<END
exec $1
END
umask 022
put $unit <<END
[Unit]
Description=ElastiCluster notifications
After=network.target
[Service]
ExecStart=/bin/sh $home/start
Restart=always
RestartSec=10
OOMScoreAdjust=-900
[Install]
WantedBy=multi-user.target
END
case $changed in *$unit*) systemctl daemon-reload ;; esac
systemctl -q is-enabled $name || systemctl -q enable $name
case $changed in *$home/start*) action=restart ;; *) action=start ;; esac
systemctl $action --no-block $name
