# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154
# Runs tests. The caller has run `set_up` and sourced maven.sh, reports.sh and upstream.sh.

# Some tests wait and others compute, so one JVM more than there are CPUs keeps them busy.
test_jvms=$(($(nproc) + 1))
module_timeout_seconds=1800
# shellcheck disable=SC2034 # read by ./build
mesh_packages=(wireguard-go:wireguard-go wireguard-tools:wg nftables:nft conntrack:conntrack iputils-ping:ping socat:socat)

# usage: reported COMMAND...   runs the command, then summarises the test reports that it wrote
reported() {
  local started status=0
  started=$(mktemp)
  "$@" || status=$?
  summarise "$started" || status=2
  rm -f "$started"
  return "$status"
}

# usage: run_tests ARG...   runs tests through Maven. Their output goes into files, and the summary shows that of failed tests.
run_tests() { run_mvn package -Dmaven.test.redirectTestOutputToFile=true -Dsurefire.failIfNoSpecifiedTests=false "$@" | maven_progress; }

# usage: module_tests FOLDER [PREFIX]   prints the module's test classes as Maven's -Dtest takes them
module_tests() { (cd "$root/$1/src/test/java" && find . -name "${2:-}*" -name '*Test.java' -printf '%P\n' | sed 's/\.java$//' | paste -sd,); }

# usage: run_all_tests EXCLUDED_TAGS SEEDS
# Maven would make each module wait for the tests of its dependencies. Here Maven only lints and compiles, and a module's tests start in a
# JVM of their own as soon as the module is compiled.
run_all_tests() {
  local console
  console=$(fetched_jar "org.junit.platform:junit-platform-console-standalone:$(sed -nE 's#.*<junit.version>(.*)<.*#\1#p' "$root/pom.xml")") || return
  export -f test_module module_folder say
  run_mvn package -T 1C -Pcheck -DskipTests | tee >(maven_progress >&2) | sed -unE 's/^\[INFO\] --- jar:[^ ]+:jar .* @ ([^ ]+) ---$/\1/p' \
    | root=$root console=$console excluded=$1 seeds=$2 timeout=$module_timeout_seconds xargs -r -n 1 -P "$test_jvms" bash -c 'test_module "$1"' bash
}

# usage: test_module MODULE   starts a JVM with the options that the root pom.xml gives Surefire
test_module() {
  local folder reports options=() tags tag status=0
  folder=$(module_folder "$1")
  [ -d "$root/$folder/src/test/java" ] || return 0
  cd "$root/$folder" || return
  reports=target/surefire-reports
  rm -rf "$reports"; mkdir -p "$reports"
  grep -q '<test.jvm/>' pom.xml || options+=(-XX:TieredStopAtLevel=1)
  for tag in ${excluded//,/ }; do tags+=("--exclude-tag=$tag"); done
  # Maven's remaining modules come first, because their tests cannot start before they are compiled.
  nice -n 5 timeout --foreground --kill-after=10 "$timeout" "$JAVA_HOME/bin/java" -ea --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
    -XX:+UseSerialGC "${options[@]}" -Dstatemesh.root="$root" -Dstatemesh.vectors="$root/../shared/vectors" -Dstatemesh.seeds="$seeds" \
    -cp "$PWD/target/test-classes:$PWD/target/classes:$(< target/test.classpath):$console" org.junit.platform.console.ConsoleLauncher execute \
    --scan-classpath="$PWD/target/test-classes" "${tags[@]}" --disable-banner --disable-ansi-colors --details=summary --reports-dir="$reports" \
    > "$reports/junit-jupiter-output.txt" 2>&1 < /dev/null || status=$?
  if [ "$status" = 0 ] && [ -s "$reports/TEST-junit-jupiter.xml" ]; then say "The tests of $folder passed in $SECONDS s."; return 0; fi
  say "The tests of $folder FAILED (exit status $status). Their output is in $folder/$reports."
  [ -s "$reports/TEST-junit-jupiter.xml" ] || tail -n 30 "$reports/junit-jupiter-output.txt" >&2
  return 1
}

# usage: test_command [--all-seeds] [MODULE [PREFIX] | MAVEN_ARG...]
test_command() {
  local excluded=acceptance,kubernetes,long seeds=quick folder classes
  [ "${1:-}" != --all-seeds ] || { seeds=all; shift; }
  [ -d "$root/../shared/vectors" ] || excluded+=,conformance
  if [ $# = 0 ]; then
    reported with_omissions . "$excluded" "$seeds" run_all_tests "$excluded" "$seeds"
  elif [[ $1 == -* ]]; then
    reported with_omissions . "$excluded" "$seeds" run_tests -T "$test_jvms" -Pcheck -Dtiers.excluded="$excluded" -Dstatemesh.seeds="$seeds" "$@"
  else
    folder=$(module_folder "$1")
    [ -n "$folder" ] || fail "There is no module '$1'. ARCHITECTURE.md lists the modules." 1
    [ -d "$root/$folder/src/test/java" ] && classes=$(module_tests "$folder" "${2:-}") && [ -n "$classes" ] \
      || fail "No class of $1 has a name that begins with '${2:-}' and ends with 'Test'." 1
    reported with_omissions "$folder" "$excluded" "$seeds" run_tests -T 1C -pl "$folder" -am -Dtiers.excluded="$excluded" -Dstatemesh.seeds="$seeds" -Dtest="$classes"
  fi
}

# usage: with_omissions FOLDER EXCLUDED_TAGS SEEDS COMMAND...   runs the command, then says which tests below FOLDER it left out
with_omissions() {
  local status=0
  "${@:4}" || status=2
  omissions "$1" "$2" "$3"
  return "$status"
}

# usage: run_zone_tests TAGS [DIR] [ARG...]   runs the tests of the module `acceptance` that JUnit's tag expression selects
# DIR has the executables of etcd and Kubernetes.
run_zone_tests() {
  local selection=$1 binaries; shift
  if [[ ${1:--} == -* ]]; then binaries=$(upstream_binaries); else binaries=$(realpath "$1"); shift; fi
  reported run_tests -fae -pl acceptance -am -Dtiers.included="$selection" -Dtiers.excluded= ${binaries:+"-Dstatemesh.binaries=$binaries"} "$@"
}

# Installs the programs that end-to-end tests use, then packages the product with its AOT caches, which make its many starts faster.
prepare_zone_tests() {
  [ "$(id -u)" = 0 ] || fail "These tests start zones, which needs root. Run the command with sudo." 4
  set_up "${test_packages[@]}" containerd:containerd runc:runc iproute2:ip xfsprogs:mkfs.xfs docker-registry:docker-registry buildah:buildah \
    skopeo:skopeo umoci:umoci kubernetes-client:kubectl curl:curl openssl:openssl postgresql:/usr/bin/pg_ctlcluster "$@"
  "$root/build" train
}
