# SPDX-License-Identifier: Apache-2.0
# Sourced by commands that have `say` and `fail`: packages of Debian and Ubuntu.

# shellcheck disable=SC2034 # for tests that take parts of Ubuntu 22.04
ubuntu_archive=http://archive.ubuntu.com/ubuntu

# usage: install_packages PACKAGE[:PROGRAM]...   those whose program is not found, or that are not installed where none is named
install_packages() {
  local each missing=()
  for each in "$@"; do has_package "$each" || missing+=("${each%%:*}"); done
  [ ${#missing[@]} -gt 0 ] || return 0
  [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null || fail "packages are missing (${missing[*]}): install them, or run this as root on Debian or Ubuntu" 1
  say "installing ${missing[*]}"
  await_packages
  # two apt-get at a time refuse each other
  flock /var/lib/dpkg apt-get -qq -o DPkg::Lock::Timeout=1800 update >&2
  DEBIAN_FRONTEND=noninteractive flock /var/lib/dpkg apt-get -qq -o DPkg::Lock::Timeout=1800 install -y --no-install-recommends "${missing[@]}" >/dev/null
}

# New machines update themselves for minutes, and apt-get refuses to start meanwhile: waits for half an hour at most, and says for whom.
await_packages() {
  local pid told='' second
  for second in $(seq 1800); do
    pid=$(lock_holder /var/lib/dpkg/lock-frontend || lock_holder /var/lib/apt/lists/lock) || return 0
    [ "$pid" = "$told" ] || say "waiting for $(tr '\0' ' ' 2>/dev/null < "/proc/$pid/cmdline")(pid $pid), which is at work on this machine's packages"
    told=$pid; sleep 1
  done
}

# pid of the process that has locked a file as apt-get and dpkg do it, fcntl(2)
lock_holder() {
  [ -e "$1" ] && awk -v inode=":$(stat -c %i "$1")" 'substr($6, length($6) - length(inode) + 1) == inode { print $5; found = 1; exit } END { exit !found }' /proc/locks
}

has_package() {
  case $1 in
    *:*) command -v "${1#*:}" >/dev/null ;;
    *) dpkg-query -W -f '${db:Status-Status}' "$1" 2>/dev/null | grep -qx installed ;;
  esac
}
