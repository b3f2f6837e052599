# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
# Checks of the machine that take milliseconds and run before anything is installed or built. The caller defines `fail MESSAGE [STATUS]`.
# macOS ships Bash 3.2, which must be able to parse this file.

require_linux_on_x86_64() {
  local platform
  platform=$(uname -sm)
  [ "$platform" = 'Linux x86_64' ] || fail "This machine is $platform, and StateMesh builds and runs only on Linux x86_64.
  Run the command in an x86-64 virtual machine or on a server with Debian 12 or 13, or with Ubuntu 22.04 or 24.04."
}

# usage: require_zone_privileges COMMAND   COMMAND is what the user typed, for the advice. The product repeats these checks in `Preflight`.
require_zone_privileges() {
  local missing=''
  [ "$(id -u)" = 0 ] || fail "A zone needs root, because it creates network namespaces and runs containers. Nothing was built.
  Run: sudo $1" 4
  [ "$(awk '{ print $3 }' /proc/self/uid_map)" = 4294967295 ] || missing+=$'\n  - The user root is mapped to an unprivileged user by a user namespace.'
  has_capability 21 || missing+=$'\n  - The capability CAP_SYS_ADMIN is missing.'
  has_capability 12 || missing+=$'\n  - The capability CAP_NET_ADMIN is missing.'
  if [ -e /sys/fs/cgroup/cgroup.controllers ]; then [ -w /sys/fs/cgroup ]; else [ -w /sys/fs/cgroup/memory ]; fi \
    || missing+=$'\n  - The control groups in /sys/fs/cgroup are missing or read-only.'
  [ -z "$missing" ] || fail "A zone cannot run here. This is usually an unprivileged container. Nothing was built.$missing
  Run the command on the host, in a virtual machine, or in a privileged container."
}

# usage: has_capability NUMBER   the numbers are those of linux/capability.h
has_capability() { (( 16#$(awk '$1 == "CapEff:" { print $2 }' /proc/self/status) >> $1 & 1 )); }
