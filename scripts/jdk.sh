# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154
# Finds or downloads a JDK. The caller sets `root` to the checkout and defines `say MESSAGE` and `fail MESSAGE [STATUS]`.
wanted_java=25

# The Eclipse Temurin build for machines whose distribution has no JDK 25. A mirror has the same paths as the vendor's releases.
jdk_vendor=https://github.com/adoptium/temurin25-binaries/releases/download
jdk_archive=jdk-25.0.4%2B7/OpenJDK25U-jdk_x64_linux_hotspot_25.0.4_7.tar.gz
jdk_sha256=e58fcdcd637b25c03ca84cbbcefc70d11efb8f4b4cbd05decc9f661769d77f94

# usage: read_java_version FOLDER   sets `java_version` without starting a process, because every command waits for this
read_java_version() {
  local line
  java_version=0
  [ -x "$1/bin/javac" ] && [ -r "$1/release" ] || return 0
  while read -r line; do
    case $line in JAVA_VERSION=*) line=${line#*\"}; java_version=${line%%[!0-9]*} ;; esac
  done < "$1/release"
}

# usage: take_jdk FOLDER...   exports the first suitable folder as JAVA_HOME
take_jdk() {
  local home
  for home; do
    read_java_version "$home"
    [ "${java_version:-0}" -ge "$wanted_java" ] && { export JAVA_HOME=$home; return 0; }
  done
  return 1
}

# Prints the home directory of the user, also under sudo.
user_home() { if [ -n "${SUDO_UID:-}" ]; then getent passwd "$SUDO_UID" | cut -d : -f 6 || true; else echo "${HOME:-/root}"; fi; }

find_jdk() {
  local home compiler
  take_jdk "${packaged_jdk:-}" "${JAVA_HOME:-}" /usr/lib/jvm/*25* /usr/lib/jvm/*2[6-9]* /opt/jdk* /opt/java* "$root/.build/jdk" && return
  # sudo passes on neither JAVA_HOME nor PATH, so this also looks where users install a JDK for themselves.
  home=$(user_home)
  compiler=$(realpath -q "$(command -v javac)" || true)
  take_jdk "${compiler%/bin/javac}" "$home"/.sdkman/candidates/java/* "$home"/.jdks/*
}

# Prints the packages that a machine without a JDK needs: the distribution's JDK where there may be one, and what a download needs.
jdk_packages() {
  ! find_jdk || return 0
  grep -qsx VERSION_CODENAME=bookworm /etc/os-release || echo "openjdk-$wanted_java-jdk-headless?"
  printf '%s\n' curl:curl ca-certificates:/etc/ssl/certs/ca-certificates.crt
}

# Downloads the pinned JDK into .build/jdk. Nothing is unpacked before its checksum is verified.
download_jdk() (
  local url=${STATEMESH_JDK_MIRROR:-$jdk_vendor} wanted=${STATEMESH_JDK_SHA256:-$jdk_sha256} draft found progress=--silent
  url=${url%/}/$jdk_archive
  mkdir -p "$root/.build"
  draft=$(mktemp -d "$root/.build/jdk.XXXXXX"); trap 'rm -rf "$draft"' EXIT
  say "This machine has no JDK $wanted_java. Downloading Eclipse Temurin (about 140 MB) into .build/jdk."
  [ ! -t 2 ] || progress=--progress-bar
  curl --fail --location --show-error "$progress" --retry 2 --connect-timeout 20 --speed-limit 1000 --speed-time 60 --output "$draft/archive" "$url" \
    || fail "The JDK could not be downloaded. Do one of the following, and run the command again:
  - Install a JDK $wanted_java or later below /usr/lib/jvm, or set JAVA_HOME to one.
  - Set STATEMESH_JDK_MIRROR to a server that has the file $jdk_archive." 1
  found=$(sha256sum < "$draft/archive"); found=${found%% *}
  [ "$found" = "${wanted,,}" ] || fail "The downloaded JDK has the SHA-256 checksum $found instead of $wanted, and was deleted.
  Check STATEMESH_JDK_MIRROR. If your mirror serves another build on purpose, set STATEMESH_JDK_SHA256 to its checksum." 1
  mkdir "$draft/jdk"
  if ! tar -xzf "$draft/archive" -C "$draft/jdk" --strip-components=1 --no-same-owner || ! take_jdk "$draft/jdk"; then
    fail "The downloaded archive does not contain a JDK $wanted_java or later. Check STATEMESH_JDK_MIRROR." 1
  fi
  # The machine's trust store also has the CAs that its administrator added, such as that of a company's proxy.
  [ ! -s /etc/ssl/certs/java/cacerts ] || ln -sf /etc/ssl/certs/java/cacerts "$draft/jdk/lib/security/cacerts" 2>/dev/null || true
  rm -rf "$root/.build/jdk"
  mv "$draft/jdk" "$root/.build/jdk"
)
