# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
# Sourced: removes what a node has stored, and never what is mounted into it.

# usage: mounts_below FOLDER   innermost first, and not the folder itself, which may be a disk of its own
mounts_below() {
  findmnt --list --noheadings --output TARGET | awk -v folder="$(realpath -m "$1")/" 'index($0, folder) == 1' | LC_ALL=C sort -r
}

# usage: remove_folder FOLDER   A volume that is still mounted holds somebody's data, and rm's --one-file-system does not see a bind mount.
remove_folder() {
  [ -d "$1" ] || return 0
  mounted=$(mounts_below "$1" | head -n 1)
  if [ -n "$mounted" ]; then
    echo "statemesh: $1 is not removed, because $mounted is mounted." >&2
    return 1
  fi
  find "$1/" -mindepth 1 -delete && { [ -L "$1" ] || mountpoint -q "$1" || rmdir "$1"; }
}

# Prints the units that `zone create`, `zone join` and `node join` have generated.
generated_units() {
  grep -ls '^# StateMesh replaces this file' /etc/systemd/system/statemesh-*.service | sed 's|.*/||'
}

# Where `node join` has not set it up, a kubelet's folders are somebody else's.
has_kubernetes() { [ -d /etc/statemesh/kubernetes ] || [ -d /etc/statemesh/node ]; }

# k3s's /etc/rancher/node/password stays: with another one its server would not let this machine come back under its name.
forget_kubernetes() {
  has_kubernetes || return 0
  [ ! -e /etc/statemesh/kubernetes/k3s.yaml ] || remove_folder /var/lib/rancher/k3s/agent || return
  for folder in /var/lib/kubelet /var/log/pods /var/log/containers /var/lib/statemesh/containerd /var/lib/statemesh/kubelet \
    /run/statemesh/containerd /etc/statemesh/kubernetes; do
    remove_folder "$folder" || return
  done
}
