#!/bin/sh
# Limits each user's space and files on the file system that holds /home.
#   setup SIZE|none LOGIN
#       Apply a size such as 5G, now and at every boot. The user LOGIN is exempt, like root.
#       Prints "changed" if anything changed, or the reason why the limit cannot work. The reason starts with
#       "deferred" if a later setup of this node can succeed.
#   on SIZE LOGIN, watch, off
#       Start, run and stop elasticluster-quota.service.
#
# The quotas need neither an fstab option nor ext4's quota feature, either of which can prevent a mount.
# Their file is rebuilt whenever they are turned on, because other clusters may have used the volume meanwhile.
set -eu
unit=elasticluster-quota.service file=elasticluster.quota settings=/run/elasticluster-quota
headroom_kb=8192 max_excess_kb=65536
bytes_per_file=16384 # the default of mke2fs, so that inodes are shared like space

describe_home() { findmnt --noheadings --output "$1" --target /home | tail -n 1; }
list_our_mounts() { findmnt --noheadings --list --output TARGET --options "usrjquota=$file" || :; }
is_on() { quotaon --print-state --user "$1" 2>/dev/null | grep -q ' is on'; }
report() { repquota --user --no-names --output=csv "$1" 2>/dev/null; } # "#UID", with its space in the fourth column
show_limits() { report "$(describe_home TARGET)" | cut -d, -f1,6,10 | grep -v ',0,0$' | sort; }

print_obstacle() {
  point=$(describe_home TARGET) type=$(describe_home FSTYPE)
  if [ -e /run/systemd/container ]; then
    echo "containers have no disk quotas"
  elif [ "$type" != ext4 ]; then
    echo "it needs ext4, but /home is on $type; put /home on a volume"
  elif is_on "$point" && ! list_our_mounts | grep -qxF "$point"; then
    echo "$point already has quotas that ElastiCluster did not set up"
  elif ! modprobe --quiet quota_v2; then
    kernel=$(uname -r)
    flavor=${kernel#*-*-} # as in 6.8.0-1021-aws
    case $flavor in generic*) later=linux-image-$flavor ;; *) later=linux-modules-extra-$flavor ;; esac
    echo "deferred the kernel lacks the module quota_v2; on Ubuntu, add linux-modules-extra-$kernel to common_packages, and $later for later kernels"
  fi
}

delete_file() {
  chattr -i "$1/$file" 2>/dev/null || : # it stays immutable after a power loss
  rm -f "$1/$file" "$1/$file.new"
}

turn_on() {
  kilobytes=$(numfmt --from=iec --to-unit=1024 "$1") login=$(id -u "$2") point=$(describe_home TARGET)
  if ! is_on "$point"; then
    modprobe quota_v2
    # Without an initramfs, the kernel lists a device that does not exist, and the quota tools skip it.
    [ -e /dev/root ] || ! grep -q '^/dev/root ' /proc/mounts || ln -s "$(findmnt --noheadings --nofsroot --output SOURCE /)" /dev/root
    mount -o "remount,usrjquota=$file,jqfmt=vfsv1" "$point"
    delete_file "$point"
    sync --file-system "$point"
    quotacheck --user --create-files --no-remount --format=vfsv1 "$point"
    quotaon --user --format=vfsv1 "$point"
  fi
  echo "$kilobytes $login" >$settings
  set_limits
}

# An NFS client that reaches the limit in a large write may retry it forever (seen with Linux 6.12). It keeps the file open
# meanwhile, so deleting the file frees nothing. A user who is at the limit although their home has shrunk therefore gets
# enough headroom for that write, until the space is free. If their next file takes the headroom first, they get it again.
set_limits() {
  read -r kilobytes login <$settings
  point=$(describe_home TARGET)
  full=$(report "$point" | awk -F, -v least=$((kilobytes - 1024)) '$4 + 0 >= least { printf "%s=%s,", $1, $4 }')
  getent passwd | awk -F: -v login="$login" '$3 >= 1000 && $3 != login && $6 ~ "^/home/" { print $3, $6 }' |
    while read -r uid home; do
      space=$kilobytes
      case $full in *"#$uid="*)
        used=${full#*"#$uid="} visible=$(du -skx "$home" 2>/dev/null | cut -f1)
        excess=$((${used%%,*} + headroom_kb - kilobytes))
        [ "${visible:-0}" -ge $((kilobytes - 2048)) ] || space=$((kilobytes + (excess < max_excess_kb ? excess : max_excess_kb)))
        ;;
      esac
      echo "$uid 0 $space 0 $((kilobytes * 1024 / bytes_per_file))"
    done | setquota --user --batch "$point"
}

turn_off() {
  list_our_mounts | while read -r point; do
    ! is_on "$point" || quotaoff --user "$point"
    mount -o remount,usrjquota= "$point"
    delete_file "$point"
  done
}

run_locked() { # `setup` may run while the service is still starting
  (
    flock 9
    "$@"
  ) 9>/run/elasticluster-quota.lock
}

remove() {
  [ -e /etc/systemd/system/$unit ] || return 0
  systemctl --quiet disable --now $unit
  run_locked turn_off # the service may have failed halfway
  rm -f /etc/systemd/system/$unit /etc/elasticluster/limit-disk.sh
  systemctl daemon-reload
  echo changed
}

set_up() {
  [ "$1" != none ] || {
    remove
    return
  }
  obstacle=$(print_obstacle)
  if [ -n "$obstacle" ]; then
    remove >/dev/null
    echo "$obstacle"
    return
  fi
  before=$(show_limits)
  set +e # `if` would also ignore the errors within the function
  errors=$(set -e && run_locked turn_on "$@" 2>&1)
  status=$?
  set -e
  [ $status = 0 ] || {
    echo "deferred could not turn quotas on: $(printf '%s\n' "$errors" | tail -n 1)"
    return
  }
  if ! systemctl --quiet is-enabled $unit || [ "$(systemctl show --value --property=NeedDaemonReload $unit)" = yes ]; then
    systemctl --quiet enable $unit # also reloads it
  fi
  systemctl start $unit
  [ "$(show_limits)" = "$before" ] || echo changed
}

verb=$1
shift
case $verb in
  setup) set_up "$@" ;;
  on) run_locked turn_on "$@" ;;
  watch) while sleep 30; do run_locked set_limits || :; done ;;
  off) run_locked turn_off ;;
esac
