#!/bin/sh
# Disguises a Debian 14 image as Ubuntu 26.04, with a package mirror on its own disk.
# shellcheck disable=SC2016
set -eu

# Only the profiles of installed programs stay, because an emulated processor compiles them slowly.
for profile in /etc/apparmor.d/*; do
  case ${profile##*/} in
  fusermount3 | hostname | locale | lsblk | ssh-keyscan | systemd-detect-virt | unix-chkpwd | unprivileged_userns | who)
    sed -i -e 's/ flags=(complain)//' -e 's/flags=(complain, */flags=(/' -e 's/, *complain)/)/' "$profile"
    ;;
  *) [ -d "$profile" ] || rm "$profile" ;;
  esac
done

build() { # NAME VERSION [POSTINST]
  mkdir -p "/tmp/$1/DEBIAN" "/tmp/$1/usr/bin"
  printf 'Package: %s\nVersion: %s\nArchitecture: all\nMaintainer: nobody\nDescription: dummy\n' "$1" "$2" >"/tmp/$1/DEBIAN/control"
  printf '#!/bin/sh\n%s\n' "${3-}" >"/tmp/$1/DEBIAN/postinst"
  printf '#!/bin/sh\necho %s\n' "$2" >"/tmp/$1/usr/bin/$1"
  chmod 0755 "/tmp/$1/DEBIAN/postinst" "/tmp/$1/usr/bin/$1"
  dpkg-deb --build "/tmp/$1" . >/dev/null
  rm -r "/tmp/${1:?}"
}

publish() {
  apt-ftparchive packages . >Packages
  apt-ftparchive -o APT::FTPArchive::Release::Origin=Ubuntu release . >/tmp/Release
  mv /tmp/Release .
}

# The image's lists name a version of `greeting` that the mirror has since replaced, and lack `newcomer`.
# The upgrade of `patched` holds the package lock until an apt-get has been waiting for it.
mkdir /srv/mirror
cd /srv/mirror
rm /etc/apt/apt.conf.d/50suites /var/lib/apt/lists/*_*
echo 'deb [trusted=yes] copy:/srv/mirror ./' >/etc/apt/sources.list
build patched 1
dpkg --install patched_1_all.deb
build patched 2 'touch /run/upgrading; until pgrep -x apt-get; do sleep 2; done; sleep 10; pgrep -x apt-get >/var/log/waited'
build greeting 1
publish
apt-get -qq update
rm greeting_1_all.deb
sleep 1 # apt ignores a Release file that is no newer than its copy
build greeting 2
build newcomer 1
publish

cat >/etc/apt/apt.conf.d/60first-boot <<'END'
Unattended-Upgrade::Origins-Pattern { "origin=Ubuntu"; };
Unattended-Upgrade::DevRelease "true";
APT::Get::AllowUnauthenticated "true";
END
cat >/etc/systemd/system/first-boot.service <<'END'
[Unit]
Description=Make the package lists look new, as cloud-init does, and start unattended upgrades
ConditionHost=*frontend001
ConditionPathExists=!/var/log/waited
After=cloud-init-network.service
Before=ssh.service

[Service]
ExecStartPre=touch /var/lib/apt/lists
ExecStart=unattended-upgrade
ExecStartPost=sh -c 'until [ -e /run/upgrading ]; do sleep 1; done'
TimeoutStartSec=10min

[Install]
WantedBy=multi-user.target
END
systemctl -q enable first-boot.service
systemctl -q disable unattended-upgrades.service

sed -i --follow-symlinks -e '/^\(PRETTY_NAME\|NAME\|ID\|VERSION_CODENAME\)=/d' /etc/os-release
printf 'PRETTY_NAME="Ubuntu 26.04 (simulated)"\nNAME=Ubuntu\nID=ubuntu\nID_LIKE=debian\nVERSION_ID=26.04\nVERSION_CODENAME=resolute\n' \
  >>/etc/os-release

# Changing PATH would not do: the node programs reset it.
for new in /usr/lib/cargo/bin/sudo /usr/lib/cargo/bin/visudo /usr/lib/cargo/bin/coreutils/*; do
  for old in "/usr/bin/${new##*/}" "/usr/sbin/${new##*/}"; do
    if [ -e "$old" ]; then
      dpkg-divert --quiet --local --no-rename --divert "$old.gnu" "$old"
      ln -sf "$new" "$old"
    fi
  done
done
