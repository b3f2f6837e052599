# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154
# Installs and builds what the end-to-end tests use, and passes it to them in `properties`.
# The caller has sourced tests.sh, upstream.sh, s3-tools.sh and releases.sh.

# User namespaces need containerd 2, which no stable release of Debian has.
current_runtime_suite=forky
mesh_packages=(wireguard-go:wireguard-go wireguard-tools:wg nftables:nft conntrack:conntrack iputils-ping:ping socat:socat)
vm_packages=(qemu-system-x86:qemu-system-x86_64 ovmf:/usr/share/OVMF dropbear-bin:dropbear kmod:depmod zstd:zstd e2fsprogs:mke2fs openssh-client:ssh
  syslinux:syslinux syslinux-common:/usr/lib/syslinux/mbr mtools:mcopy dosfstools:mkfs.vfat fdisk:sfdisk)

require_root() { [ "$(id -u)" = 0 ] || fail "These tests start zones, which needs root. Run the command with sudo." 4; }

# Installs the programs that end-to-end tests use, then packages the product with its AOT caches, which make its many starts faster.
prepare_zone_tests() {
  require_root
  set_up "${test_packages[@]}" containerd:containerd runc:runc iproute2:ip xfsprogs:mkfs.xfs docker-registry:docker-registry buildah:buildah \
    skopeo:skopeo umoci:umoci kubernetes-client:kubectl curl:curl openssl:openssl "$@"
  "$root/build" train
}

prepare_journeys() {
  prepare_zone_tests "${mesh_packages[@]}" "${vm_packages[@]}" prometheus:promtool prometheus-alertmanager:amtool \
    chromium:chromium tcpdump:tcpdump procps:pgrep vde2:wirefilter "$@"
  install_s3_clients
  install_seaweedfs || say "The tests with a customer's own bucket will fail. Put SeaweedFS's weed on the PATH, or install micromamba, which fetches it."
  # `vms enable` downloads the kernel that the package lists name, and the archive keeps only recent ones.
  ! command -v apt-get >/dev/null || flock /var/lib/dpkg apt-get -qq update || say "The package lists could not be updated."
}

prepare_suites() {
  prepare_journeys keepalived:keepalived patroni:patroni fonts-inter libnss3-tools:certutil iptables:iptables postgresql-client:psql \
    redis-tools:redis-cli mosquitto-clients:mosquitto_pub bind9-dnsutils:dig ngtcp2-client:gtlsclient unbound:unbound pebble:pebble \
    mmdebstrap:mmdebstrap fio:fio rsync:rsync sqlite3:sqlite3 libsecp256k1-dev "${repository_packages[@]}"
}

# The variable STATEMESH_BINARIES can name a folder with the executables of etcd and Kubernetes.
use_binaries() {
  local binaries
  if [ -n "${STATEMESH_BINARIES:-}" ]; then binaries=$(realpath "$STATEMESH_BINARIES"); else binaries=$(upstream_binaries); fi
  [ -z "$binaries" ] || properties+=("-Dstatemesh.binaries=$binaries")
}

use_oldest_binaries() {
  local binaries
  binaries=$(upstream_kubernetes=$upstream_kubernetes.0 upstream_binaries)
  [ -z "$binaries" ] || properties+=("-Dstatemesh.binaries.oldest=$binaries")
}

# Gives the nodes on Kubernetes a runtime with which pods run in user namespaces.
use_user_namespaces() {
  upstream_runtime_suite=$current_runtime_suite use_binaries
  properties+=(-Dstatemesh.userNamespaces=true)
}

# Only conda-forge packages OpenTofu and its Kubernetes provider.
use_opentofu() {
  local folder=$root/.build/opentofu
  [ -x "$folder/bin/tofu" ] || conda_environment "$folder" opentofu=1.11 terraform-provider-kubernetes=3.1.0 \
    || say "The test of OpenTofu will fail. Install micromamba, which fetches it."
  properties+=("-Dstatemesh.opentofu=$folder")
}

# usage: use_release COMMIT
use_release() {
  local release
  release=$(packaged_release "$1") || exit
  properties+=("-Dstatemesh.release=$release")
}

# Installs the package into a Debian image once, which each test of bare machines would otherwise do for itself.
use_machine_image() {
  local work=$root/.build/machine-image
  if [ ! "$work/complete" -nt "$product/complete" ]; then
    say "Building the image of the bare machines."
    rm -rf "$work"; mkdir -p "$work"
    "$root/tests/acceptance/machines/machine" "$work" image >&2 || fail "The image of the bare machines could not be built."
    touch "$work/complete"
  fi
  properties+=("-Dstatemesh.image=$work/image")
}
