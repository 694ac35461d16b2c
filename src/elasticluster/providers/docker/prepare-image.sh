#!/bin/sh
# Turns a base image into a node image. Installs nothing if it already has systemd and an SSH server.
set -eu

has_init() { [ -x /lib/systemd/systemd ] || [ -x /usr/lib/systemd/systemd ]; }
has_sshd() { [ -x /usr/sbin/sshd ]; }

# Includes the firewall and the tools for login nodes, so that setup does not have to install them at every start.
install_packages() {
    if command -v apt-get >/dev/null; then
        export DEBIAN_FRONTEND=noninteractive
        apt-get update
        apt-get install -y --no-install-recommends \
            systemd systemd-sysv dbus openssh-server sudo python3 python3-apt iproute2 nftables \
            ca-certificates curl git less make nano python3-pip python3-venv rsync tmux
        rm -rf /var/lib/apt/lists/*
        # Application images ship this file to prevent packages from starting their services.
        rm -f /usr/sbin/policy-rc.d
    elif command -v dnf >/dev/null; then
        dnf install -y systemd dbus openssh-server sudo python3 iproute nftables \
            git-core less make nano python3-pip rsync tmux
        dnf clean all
    else
        echo "no systemd or no SSH server in this image, and neither apt-get nor dnf to install them" >&2
        exit 1
    fi
}

units=/etc/systemd/system

write_units() {
    cat >"$units/elasticluster-identity.service" <<'UNIT'
[Unit]
Description=User, key and SSH host keys of this node
Before=ssh.service sshd.service ssh.socket sshd-keygen.service sshd-keygen.target

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/sh /usr/lib/elasticluster/first-boot.sh identity
StandardOutput=journal+console
StandardError=journal+console
UNIT
    cat >"$units/elasticluster-userdata.service" <<'UNIT'
[Unit]
Description=image_userdata, run once
After=elasticluster-identity.service network.target ssh.service sshd.service

[Service]
Type=oneshot
RemainAfterExit=yes
TimeoutStartSec=infinity
ExecStart=/bin/sh /usr/lib/elasticluster/first-boot.sh userdata
StandardOutput=journal+console
StandardError=journal+console
UNIT
    mkdir -p "$units/multi-user.target.wants"
    for unit in elasticluster-identity elasticluster-userdata; do
        ln -sf "../$unit.service" "$units/multi-user.target.wants/$unit.service"
    done
}

# Unused consoles, and timers that would hold the package lock during setup.
mask_units() {
    for unit in console-getty.service getty.target getty-static.service \
        apt-daily.timer apt-daily-upgrade.timer fstrim.timer e2scrub_all.timer; do
        ln -sf /dev/null "$units/$unit"
    done
}

# These generators are irrelevant in a container, and account for half the time of each daemon-reload.
mask_generators() {
    mkdir -p /etc/systemd/system-generators
    for generator in bless-boot cryptsetup debug getty gpt-auto hibernate-resume integritysetup run ssh \
        system-update tpm2 veritysetup; do
        ln -sf /dev/null "/etc/systemd/system-generators/systemd-$generator-generator"
    done
}

# Every node downloads the package lists, a third of which is translated descriptions.
shorten_lists() {
    [ ! -d /etc/apt/apt.conf.d ] || echo 'Acquire::Languages "none";' >/etc/apt/apt.conf.d/90elasticluster-languages
}

if ! has_init || ! has_sshd; then
    install_packages
fi
[ ! -x /usr/bin/systemctl ] || systemctl enable sshd.service 2>/dev/null || true
write_units
mask_units
mask_generators
shorten_lists
# Enterprise Linux uses mode 0000, which PAM cannot read under the unix-chkpwd AppArmor profile of Ubuntu hosts.
[ ! -e /etc/shadow ] || chmod u+r /etc/shadow
# Host keys and machine IDs must be unique per node.
rm -f /etc/ssh/ssh_host_* /var/lib/dbus/machine-id
: >/etc/machine-id
# Prevent nodes from rebuilding the image's caches on first boot.
touch /etc/.updated /var/.updated
