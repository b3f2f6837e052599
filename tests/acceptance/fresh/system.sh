# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154
# A minimal Debian or Ubuntu in its own mount and PID namespaces. The caller sets root, here, cache, work, disk, system, suite and variables.
user=newcomer
system_pid=''

create_base() {
  local source=("$suite" "$1.new") archive
  say "Creating a minimal $system. Later runs reuse it."
  if [[ $system == ubuntu:* ]]; then
    archive=$(ubuntu_archive)
    fetch_ubuntu_keys "$archive" "$work/keys"
    chmod a+x "$work" # apt reads the keys as its own user
    source=(--keyring="$work/keys/usr/share/keyrings" "${source[@]}" "deb $archive $suite main universe" "deb $archive $suite-updates main universe")
  fi
  rm -rf "$1.new"
  mmdebstrap --quiet --variant=minbase --mode=root --format=directory --include=apt,git,sudo,libatomic1 "${source[@]}" >&2
  mv "$1.new" "$1"
}

# Copies this machine's Node.js to where nvm would install it. That folder is not on the PATH, so the build must find it.
copy_node() {
  local folder
  folder=$disk/home/$user/.nvm/versions/node/$(node --version)
  install -D "$(node --print process.execPath)" "$folder/bin/node"
  mkdir -p "$folder/lib/node_modules"
  cp -rL "$(dirname "$(realpath "$(command -v npm)")")/.." "$folder/lib/node_modules/npm"
  ln -s ../lib/node_modules/npm/bin/npm-cli.js "$folder/bin/npm"
}

create_system() {
  local base=$cache/$suite-2 # The number changes with the list of packages.
  [ -d "$base" ] || create_base "$base"
  cp -a --reflink=auto "$base" "$disk"
  cp --remove-destination -L /etc/resolv.conf /etc/hosts "$disk/etc/"
  mkdir -p "$disk/usr/local/share/ca-certificates"
  [ ! -d /usr/local/share/ca-certificates ] || cp -rL /usr/local/share/ca-certificates/. "$disk/usr/local/share/ca-certificates/"
  printf '#!/bin/sh\nexit 101\n' | install -m 755 /dev/stdin "$disk/usr/sbin/policy-rc.d" # Packages start no services in the shared network.
  chroot "$disk" useradd --create-home --shell /bin/bash "$user"
  printf '%s\n' "$user ALL=(ALL) NOPASSWD: ALL" 'Defaults logfile=/var/log/sudo.log, !fqdn' 'Defaults env_keep += "STATEMESH_JDK_MIRROR STATEMESH_JDK_SHA256"' \
    | install -m 440 /dev/stdin "$disk/etc/sudoers.d/$user"
  git -c advice.detachedHead=false clone --quiet --no-hardlinks "$root" "$disk/home/$user/statemesh"
  copy_node
  chroot "$disk" chown -R "$user:" "/home/$user"
  [ -z "${NODE_EXTRA_CA_CERTS:-}" ] || echo cafile=/etc/ssl/certs/ca-certificates.crt > "$disk/home/$user/.npmrc"
}

start_system() {
  mkfifo "$work/started"
  unshare --mount --pid --kill-child "$here/init" "$disk" > "$work/started" < /dev/null &
  system_pid=$!
  read -r _ < "$work/started" || fail "The system did not start."
}

# All processes and mounts of the system end with its first process. If that died of SIGKILL, unshare would print an error.
# The signal is repeated because the kernel discards it until the first process has a handler.
stop_system() {
  [ -n "$system_pid" ] || return 0
  while [ -d "/proc/$system_pid" ]; do
    { kill "$(first_process)" || true; } 2>/dev/null
    sleep 0.1
  done
  wait "$system_pid" 2>/dev/null
}

first_process() { tr -d ' ' < "/proc/$system_pid/task/$system_pid/children"; }

# usage: as_user COMMAND...   runs the command in the checkout, with a locale that is neither installed nor UTF-8
as_user() { enter '' "$@"; }

# The same in a chroot, where the kernel refuses to create user namespaces.
as_confined_user() { enter /confined "$@"; }

enter() {
  nsenter --target "$(first_process)" --mount --pid --root --wd ${1:+chroot "$1"} setpriv --reuid="$user" --regid="$user" --init-groups \
    env --ignore-environment --chdir="/home/$user/statemesh" HOME="/home/$user" PATH=/usr/local/bin:/usr/bin:/bin LANG=tr_TR.ISO-8859-9 \
    "${variables[@]}" "${@:2}" < /dev/null
}
