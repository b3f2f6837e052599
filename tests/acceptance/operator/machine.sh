# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
# Sourced: a fresh Debian 12 or Ubuntu 22.04 with systemd in namespaces of this machine, at its full speed. Needs first_process, $here, $cache, $work and $system.

disk=$work/disk
base=$cache/$system

# The machine reaches no archive, so what apt will want for the package lies in its cache.
make_base() {
  local wanted ubuntu_archive source=(bookworm "$base")
  wanted=$(sed -nE 's/^(Depends|Recommends): //p' "$here/../../../product/packages/debian/control" | paste -sd ,)
  wanted+=", curl, procps, busybox-static, apache2-bin, docker-registry, libnss-myhostname${more_packages:+, $more_packages}" # for the package's life, and for `up` in it
  ! grep -qsxF "$wanted" "$base.made" || return 0
  say "making a fresh $system below $cache: some minutes, once"
  if [ "$system" = ubuntu ]; then
    ubuntu_archive=$(ubuntu_archive)
    fetch_ubuntu_keys "$ubuntu_archive" "$work/keys"
    chmod a+x "$work" # apt reads the keys as its own user
    source=(--keyring="$work/keys/usr/share/keyrings" jammy "$base" "deb $ubuntu_archive "jammy{,-updates}" main universe")
  fi
  rm -rf "$base"
  mmdebstrap --quiet --variant=minbase --mode=root --format=directory --skip=cleanup/apt --include=apt,systemd-sysv,dbus,netbase \
    --customize-hook="APT_CONFIG=\$MMDEBSTRAP_APT_CONFIG apt-get -qq -y --download-only --install-recommends satisfy '$wanted'" \
    "${source[@]}" >&2
  rm -f "$base"/etc/apt/apt.conf.d/*mmdebstrap "$base/etc/systemd/system/timers.target.wants"/* "$base/etc/resolv.conf"
  echo 'nameserver 127.0.0.1' >"$base/etc/resolv.conf"
  echo "$wanted" >"$base.made"
}

# usage: machine_groups NAME   the machine's control group in each hierarchy. In those of version 1 it stays within the limits of this process;
# in that of version 2 a group with processes passes no controllers on.
machine_groups() {
  local controllers path
  while IFS=: read -r _ controllers path; do
    if [ -n "$controllers" ]; then echo "/sys/fs/cgroup/${controllers#name=}${path%/}/$1"; else echo "$(findmnt -nft cgroup2 -o TARGET)/$1"; fi
  done </proc/self/cgroup
}

# Creates the control groups that standard input lists, and moves this shell into them.
join_groups() {
  local group each
  while read -r group; do
    mkdir "$group"
    for each in cpuset.cpus cpuset.mems; do [ ! -f "$group/../$each" ] || cat "$group/../$each" >"$group/$each"; done
    echo "$BASHPID" >"$group/cgroup.procs"
  done
}

has_started() { first_process && inside systemctl is-active multi-user.target; }

# usage: inside COMMAND...   as root of the machine
inside() {
  nsenter --target "$(first_process)" --all --root --wd env -i HOME=/root PATH=/usr/local/bin:/usr/sbin:/usr/bin DEBIAN_FRONTEND=noninteractive "$@"
}
