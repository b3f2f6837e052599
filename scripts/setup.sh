# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154,SC2034
# Sets up a machine for building and testing. The caller sets `root` and has sourced jdk.sh, node.sh and packages.sh.
maven_version=3.10.3
maven_home=$root/.build/apache-maven-$maven_version
dependency_plugin=org.apache.maven.plugins:maven-dependency-plugin:3.11.0

# The tests pack images with the first three, and use volumes through third-party NBD clients.
test_packages=(busybox-static:busybox catatonit:catatonit apache2-bin:/usr/sbin/apache2 libnbd-bin:nbdcopy qemu-utils:qemu-io
  git:git curl:curl postgresql pgbackrest:/usr/bin/pgbackrest redis-tools:/usr/bin/redis-check-rdb)

# usage: install_build_packages [PACKAGE[:FILE]...]   installs what every build needs, and these packages, in one step
install_build_packages() {
  local wanted
  require_node
  mapfile -t wanted < <(jdk_packages)
  [ -x "$maven_home/bin/mvn" ] || wanted+=(maven:mvn)
  install_packages "${wanted[@]}" "${native_packages[@]}" "$@"
}

# usage: set_up [PACKAGE[:FILE]...]   afterwards the packages, a JDK in JAVA_HOME and Maven are there
set_up() {
  install_build_packages "$@"
  if ! find_jdk || [ ! -x "$maven_home/bin/mvn" ]; then
    mkdir -p "$root/.build"
    {
      flock 8
      find_jdk || { download_jdk && find_jdk; } || exit
      [ -x "$maven_home/bin/mvn" ] || download_maven
    } 8< "$root/.build"
  fi
}

# The machine's own Maven fetches the pinned version, so that the user's mirror and proxy settings apply.
download_maven() (
  local draft
  say "Downloading Maven $maven_version into .build."
  draft=$(mktemp -d); trap 'rm -rf "$draft"' EXIT
  cd "$draft" || exit # outside the checkout, whose .mvn folder has options that an older Maven rejects
  mvn -q -B "$dependency_plugin:unpack" -Dartifact=org.apache.maven:apache-maven:$maven_version:zip:bin \
    -DoutputDirectory="$draft" > log 2>&1 || { cat log >&2; fail "Maven could not be downloaded. Check the network, or set a mirror in ~/.m2/settings.xml." 1; }
  chmod +x "$draft/${maven_home##*/}/bin/mvn"
  rm -rf "$maven_home" "$maven_home.new"
  cp -r "$draft/${maven_home##*/}" "$maven_home.new"
  mv "$maven_home.new" "$maven_home"
)
