# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
# Functions that delete a node's data, but never the contents of a file system that is mounted below it. stop-node sources this file, and
# the Debian maintainer scripts contain a copy.

# usage: mounts_below FOLDER
# Prints the mount points below FOLDER, innermost first. FOLDER itself is omitted, because it may be a separate disk.
mounts_below() {
  findmnt --list --noheadings --output TARGET | awk -v folder="$(realpath -m "$1")/" 'index($0, folder) == 1' | LC_ALL=C sort -r
}

# usage: remove_folder FOLDER
# Deletes FOLDER, or only its contents if it is a symbolic link or a mount point. Fails if anything is mounted below it, because a mounted
# volume holds a customer's data. rm --one-file-system is not enough, because it does not detect bind mounts.
remove_folder() {
  [ -d "$1" ] || return 0
  mounted=$(mounts_below "$1" | head -n 1)
  if [ -n "$mounted" ]; then
    echo "statemesh: $1 is not removed, because $mounted is mounted." >&2
    return 1
  fi
  find "$1/" -mindepth 1 -delete && { [ -L "$1" ] || mountpoint -q "$1" || rmdir "$1"; }
}

# usage: without_aliases UNIT...
# Omits the units that are links to the unit of a shared process. systemctl would apply a command to that process once for each name.
without_aliases() {
  for each; do
    case $(readlink "/etc/systemd/system/$each" || true) in statemesh-*.service) ;; *) echo "$each" ;; esac
  done
}

# Prints the units that `zone create`, `zone join` and `node join` have generated, without their aliases.
generated_units() {
  # shellcheck disable=SC2046 # the names must split into words
  without_aliases $(grep -ls '^# StateMesh replaces this file' /etc/systemd/system/statemesh-*.service | sed 's|.*/||')
}

# Succeeds if `node join` has set up Kubernetes on this machine. Otherwise, any kubelet folders belong to another installation.
has_kubernetes() { [ -d /etc/statemesh/kubernetes ] || [ -d /etc/statemesh/node ]; }

# Deletes the node's Kubernetes data and configuration. /etc/rancher/node/password is kept, because a k3s server rejects a machine that
# rejoins under the same name with a different password.
forget_kubernetes() {
  has_kubernetes || return 0
  [ ! -e /etc/statemesh/kubernetes/k3s.yaml ] || remove_folder /var/lib/rancher/k3s/agent || return
  for folder in /var/lib/kubelet /var/log/pods /var/log/containers /var/lib/statemesh/containerd /var/lib/statemesh/kubelet \
    /run/statemesh/containerd /etc/statemesh/kubernetes; do
    remove_folder "$folder" || return
  done
}
