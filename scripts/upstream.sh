# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
# Assembles a folder for `--binaries` from package archives, for test machines that cannot reach the pinned downloads. Kubernetes comes from
# conda-forge. etcd comes from Debian 13, because conda-forge and Debian 12 only have 3.4. The caller defines `say`.

upstream_kubernetes=1.34
upstream_debian_suite=trixie
# With a suite, the folder also gets its containerd, and runc from conda-forge.
upstream_runtime_suite=''

# Prints the folder. Without micromamba or a Debian archive it prints nothing, and the product uses its pinned downloads.
upstream_binaries() (
  set -e
  local folder=${XDG_CACHE_HOME:-$HOME/.cache}/statemesh-upstream/$upstream_kubernetes-$upstream_debian_suite${upstream_runtime_suite:+-$upstream_runtime_suite} archive
  if [ ! -e "$folder/SHA256SUMS" ]; then
    command -v micromamba >/dev/null && command -v apt-get >/dev/null || return 0
    # shellcheck disable=SC2016
    archive=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p)
    [ -n "$archive" ] || return 0
    assemble_upstream "$folder" "$archive" >&2
  fi
  echo "$folder"
)

# usage: assemble_upstream FOLDER DEBIAN_ARCHIVE   micromamba and apt-get verify what they download, and the machine's package lists stay as they are
assemble_upstream() (
  set -e
  say "Fetching Kubernetes $upstream_kubernetes and etcd into $1."
  mkdir -p "${1%/*}"
  work=$(mktemp -d "$1.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  cd "$work"
  mkdir bin
  chmod 755 .
  unpack_debian "$2" "$upstream_debian_suite" etcd-server etcd-client
  if [ -n "$upstream_runtime_suite" ]; then
    unpack_debian "$2" "$upstream_runtime_suite" containerd
    micromamba create -y -q -p "$1-runc" --override-channels -c conda-forge runc
    cp debian/usr/bin/containerd{,-shim-runc-v2} "$1-runc/bin/runc" bin
  fi
  micromamba create -y -q -p "$work/conda" --override-channels -c conda-forge "kubernetes-server=$upstream_kubernetes" "kubernetes-client=$upstream_kubernetes"
  cp debian/usr/bin/{etcd,etcdctl,etcdutl} conda/bin/{kube-apiserver,kube-controller-manager,kubelet,kubectl} bin
  (cd bin && sha256sum -- *) > SHA256SUMS
  mv SHA256SUMS bin
  mv -T bin "$1"
)

# usage: unpack_debian ARCHIVE SUITE PACKAGE...   unpacks the packages into ./debian
unpack_debian() {
  local package apt=(apt-get -qq -o "Dir::Etc::SourceList=$PWD/sources.list" -o Dir::Etc::SourceParts=- -o "Dir::State::Lists=$PWD/lists" -o "Dir::Cache=$PWD")
  mkdir -p lists/partial
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $1 $2 main" > sources.list
  "${apt[@]}" update
  "${apt[@]}" download "${@:3}"
  for package in *.deb; do dpkg -x "$package" debian; done
}
