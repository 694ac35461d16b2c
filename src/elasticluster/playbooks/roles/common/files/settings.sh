# shellcheck shell=sh disable=SC2034,SC2154
# Functions for bootstrap.sh, which defines `changed` and `family`.

# Writes a file, or deletes it if TEXT is empty. Returns 1 if nothing changed.
update_file() { # PATH TEXT
  if [ "$(cat "$1" 2>/dev/null)" = "$2" ]; then return 1; fi
  if [ -n "$2" ]; then
    printf '%s\n' "$2" >"$1.new"
    chmod 0644 "$1.new"
    mv -f "$1.new" "$1"
  else
    rm -f "$1"
  fi
  changed=true
}

# Makes Ansible's apt module update the package lists. It dates them by the stamp, or else by their directory.
expire_lists() {
  touch -c -d @0 /var/lib/apt/lists /var/lib/apt/periodic/update-success-stamp
}

# Sets the package manager proxy, or removes it if URL is empty.
use_proxy() { # URL
  if [ "$family" = debian ]; then
    text=
    if [ -n "$1" ]; then
      text="// Written by ElastiCluster: do not edit here.
Acquire::http::Proxy \"$1\";
Acquire::https::Proxy \"$1\";"
    fi
    update_file /etc/apt/apt.conf.d/90elasticluster-proxy "$text" || :
  else
    text=$(dnf_conf "$1" </etc/dnf/dnf.conf) # a separate command, so that set -e catches a failure
    update_file /etc/dnf/dnf.conf "$text" || :
  fi
}

# Filters dnf.conf to set the proxy, or to remove one that this script added.
dnf_conf() { # URL
  mark='# ElastiCluster has set the next line.'
  if [ -n "$1" ]; then
    sed -e "/^$mark\$/d" -e '/^proxy *=/d' -e "s|^\\[main\\].*|&\\n$mark\\nproxy=$1|"
  else
    sed -e "/^$mark\$/{N;d;}"
  fi
}

# Points the distribution repositories at a mirror, leaving third-party repositories unchanged.
use_mirror() { # URL URL_OF_THE_SECURITY_ARCHIVE
  if [ -z "$1" ]; then return; fi
  if [ "$family" = debian ]; then
    for file in /etc/apt/sources.list /etc/apt/sources.list.d/debian.sources /etc/apt/sources.list.d/ubuntu.sources; do
      [ -s "$file" ] || continue
      text=$(apt_sources "${1%/}" "${2%/}" <"$file")
      if update_file "$file" "$text"; then expire_lists; fi
    done
  else
    for file in /etc/yum.repos.d/almalinux*.repo /etc/yum.repos.d/rocky*.repo; do
      [ -s "$file" ] || continue
      text=$(dnf_repo "${1%/}" <"$file")
      update_file "$file" "$text" || :
    done
  fi
}

# Filters apt sources (one-line or deb822) to use the mirror for this release.
apt_sources() { # URL URL_OF_THE_SECURITY_ARCHIVE
  if [ "$ID" = ubuntu ]; then set -- "$1" "$1"; else set -- "$1" "${2:-$1-security}"; fi
  awk -v mirror="$1" -v security="$2" -v release="$VERSION_CODENAME" '
    function mirror_for(suites,   all, count, i) { # mirror URL for the suites; empty for other releases
      count = split(suites, all, " ")
      for (i = 1; i <= count; i++) if (index(all[i], release) != 1) return ""
      if (!count) return ""
      return suites ~ /-security|\/updates/ ? security : mirror
    }
    function paragraph(   i, url, following) {
      url = mirror_for(suites)
      for (i = 1; i <= lines; i++) {
        if (url && line[i] ~ /^URIs:/) { print "URIs: " url; following = 1 }
        else if (!following || line[i] !~ /^[ \t]/) { print line[i]; following = 0 }
      }
      lines = 0; suites = ""
    }
    match($0, /^deb(-src)?[ \t]+(\[[^]]*\][ \t]+)?/) {
      head = substr($0, 1, RLENGTH); rest = substr($0, RLENGTH + 1)
      split(rest, word); url = mirror_for(word[2])
      if (url) { sub(/^[^ \t]+/, url, rest); $0 = head rest }
    }
    /^[ \t]*$/ { paragraph(); print; next }
    /^Suites:/ { suites = substr($0, 8) }
    { line[++lines] = $0 }
    END { paragraph() }
  '
}

# Filters an Enterprise Linux .repo file to use the mirror.
dnf_repo() { # URL
  sed -e 's/^\(mirrorlist\|metalink\) *=/#&/' -e "s|^#* *baseurl *=.*/\\(\\\$releasever/\\)|baseurl=$1/\\1|"
}

use_epel_mirror() { # URL
  file=/etc/yum.repos.d/epel.repo
  if [ -z "$1" ] || [ ! -s "$file" ]; then return; fi
  text=$(sed -e 's/^metalink *=/#&/' -e "s|^#* *baseurl *=.*/\\([^/]*/Everything/\\)|baseurl=${1%/}/\\1|" "$file")
  update_file "$file" "$text" || :
}

# EPEL and vendor packages depend on the CodeReady Builder repository.
enable_crb() {
  dnf -q repolist --enabled | grep -qiE '^crb|codeready' || { crb enable >&2 && changed=true; }
}

# A headless NVIDIA driver creates /dev/nvidia* on first use, but schedulers look for the devices at startup.
create_gpu_devices() {
  smi=$(command -v nvidia-smi) || return 0
  update_file /etc/systemd/system/elasticluster-gpus.service "# Written by ElastiCluster: do not edit here.
[Unit]
Description=Create NVIDIA device files
Before=slurmd.service condor.service

[Service]
Type=oneshot
ExecStart=-/usr/bin/timeout 120 $smi -L

[Install]
WantedBy=multi-user.target" || :
  systemctl enable --quiet --now elasticluster-gpus
}

# Makes SELinux permanently permissive. Disabling it entirely would require a reboot.
relax_selinux() {
  file=/etc/selinux/config
  [ -s "$file" ] || return 0
  text=$(sed 's/^SELINUX=enforcing/SELINUX=permissive/' "$file")
  update_file "$file" "$text" || :
  if [ "$(getenforce)" = Enforcing ]; then
    setenforce 0
    changed=true
  fi
}
