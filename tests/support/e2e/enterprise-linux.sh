#!/bin/sh
# Disguises a Debian test container as Rocky Linux 10.1, with real dnf and signed dummy RPMs served on port 8000.
# shellcheck disable=SC2016
set -eu
mkdir -p /srv/repo /etc/yum.repos.d /etc/pki/rpm-gpg /etc/dnf
cd /srv/repo
gpg --batch --quiet --passphrase= --quick-generate-key test@example.org rsa2048 sign
gpg --armor --export >key

build() { # REPOSITORY NAME VERSION [HEADER [DIRECTORY]]
  cat >/tmp/spec <<END
Name: $2
Version: $3
Release: 1
Summary: Dummy
License: MIT
BuildArch: noarch
${4-}
%description
%install
mkdir -p %{buildroot}${5-}
%files
${5-}
END
  rpmbuild --quiet -bb --define "_rpmdir $PWD/$1" --define '__os_install_post %{nil}' /tmp/spec
}

vendor=vendor/htcss-downloads.chtc.wisc.edu/repo
condor=$vendor/25.0/el10/$(uname -m)/release
for name in epel-release dnf-plugins-core openssh-clients iproute nftables; do build base $name 1; done
for name in prometheus node-exporter; do build epel/10/Everything $name 1 'Requires: library'; done
for version in 1 2; do build files slurm $version '' /var/spool/slurm/ctld; done
for name in vulnerable ordinary; do build files $name 1 && build base $name 2; done
build crb library 1
build "$condor" condor 1
find . -name '*.rpm' -exec rpmsign --define '_gpg_name test@example.org' --addsign {} +
build "$condor" unsigned 1
install -D key $vendor/keys/HTCondor-25.0-Key
for directory in base crb epel/10/Everything "$condor"; do createrepo_c --quiet "$directory"; done
cat >/tmp/updateinfo.xml <<END
<updates><update type="security"><id>RLSA-1</id><pkglist><collection>
<package name="vulnerable" epoch="0" version="2" release="1" arch="noarch"/>
</collection></pkglist></update></updates>
END
modifyrepo_c /tmp/updateinfo.xml base/repodata
systemd-run --quiet python3 -m http.server --bind 127.0.0.1 --directory /srv/repo 8000

add_repository() { printf '[%s]\nname=%s\ngpgcheck=1\ngpgkey=file:///srv/repo/key\n%b\n' "$1" "$1" "$2" >"/etc/yum.repos.d/$1.repo"; }
add_repository base baseurl=file:///srv/repo/base
add_repository crb 'baseurl=file:///srv/repo/crb\nenabled=0'
add_repository epel '#baseurl=http://127.0.0.1:1/pub/epel/10/Everything/\nmetalink=http://127.0.0.1:1/metalink'
printf '#!/bin/sh\nsed -i s/enabled=0/enabled=1/ /etc/yum.repos.d/crb.repo\n' >/usr/bin/crb
chmod +x /usr/bin/crb
echo '[main]' >/etc/dnf/dnf.conf
mkdir -p /etc/rpm /etc/dnf/vars
echo '%_dbpath /var/lib/rpm' >/etc/rpm/macros # Debian's default is in the home directory
echo 10 >/etc/dnf/vars/releasever
rpm --install base/noarch/epel-release-* base/noarch/dnf-plugins-core-*

rm /usr/bin/apt-get /etc/debian_version
echo 'Rocky Linux release 10.1' >/etc/redhat-release
printf 'NAME="Rocky Linux"\nID=rocky\nID_LIKE=rhel\nVERSION_ID=10.1\nPRETTY_NAME=Rocky\n' >/etc/os-release
