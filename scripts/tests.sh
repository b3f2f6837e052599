# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154
# Runs tests. The caller has run `set_up` and sourced maven.sh, reports.sh and changes.sh.

# Some tests wait and others compute, so one JVM more than there are CPUs keeps them busy.
test_jvms=$(($(nproc) + 1))
module_timeout_seconds=1800
# The tags of the tests that `./build test` never runs.
suite_tags=acceptance,kubernetes,machines,journeys,long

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

# usage: compile_tests [MAVEN_ARG...]   compiles the modules with their tests, and writes the class paths that `junit` uses
compile_tests() { fetch_junit && run_mvn package -T 1C -Pcheck -DskipTests "$@" | maven_progress | sed -u '/^build: \[/d' >&2; }

fetch_junit() {
  console=$(fetched_jar "org.junit.platform:junit-platform-console-standalone:$(sed -nE 's#.*<junit.version>(.*)<.*#\1#p' "$root/pom.xml")")
}

# usage: junit FOLDER COMMAND ARG...   starts JUnit's launcher in a compiled module, with the options that the root pom.xml gives Surefire
junit() (
  # Kubernetes clients and Netty encrypt each key of an in-memory key store, by default with 10,000 rounds of PBKDF2.
  local options=(-XX:+UseTransparentHugePages -Dkeystore.pkcs12.keyPbeIterationCount=1 "${properties[@]}")
  cd "$root/$1" || exit
  grep -q '<test.jvm/>' pom.xml || options+=(-XX:TieredStopAtLevel=1)
  exec nice -n "${niceness:-0}" timeout --foreground --kill-after=10 "${timeout:-$module_timeout_seconds}" "$JAVA_HOME/bin/java" -ea --enable-native-access=ALL-UNNAMED \
    --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC "${options[@]}" -Dstatemesh.root="$root" -Dstatemesh.vectors="$root/../shared/vectors" \
    -Dstatemesh.seeds="${seeds:-quick}" -cp "$PWD/target/test-classes:$PWD/target/classes:$(< target/test.classpath):$console" \
    org.junit.platform.console.ConsoleLauncher "${@:2}" --disable-banner --disable-ansi-colors < /dev/null
)

# usage: test_modules TAGS SEEDS FOLDER...   runs the tests that JUnit's tag expression selects
# Maven would make each module wait for the tests of its dependencies. Here Maven only compiles, and a module's tests start in a JVM of
# their own as soon as the module is compiled.
test_modules() {
  fetch_junit || return
  export -f test_module junit module_folder say
  run_mvn package -T 1C -Pcheck -DskipTests -pl "$(IFS=,; echo "${*:3}")" -am | tee >(maven_progress >&2) \
    | sed -unE 's/^\[INFO\] --- jar:[^ ]+:jar .* @ ([^ ]+) ---$/\1/p' \
    | root=$root console=$console tags=$1 seeds=$2 folders=${*:3} timeout=$module_timeout_seconds xargs -r -n 1 -P "$test_jvms" bash -c 'test_module "$1"' bash
}

# usage: test_module MODULE
test_module() {
  local folder reports status=0
  folder=$(module_folder "$1")
  [[ " $folders " == *" $folder "* && -d $root/$folder/src/test/java ]] || return 0
  reports=$root/$folder/target/surefire-reports
  rm -rf "$reports"; mkdir -p "$reports"
  # Maven's remaining modules come first, because their tests cannot start before they are compiled.
  niceness=5 junit "$folder" execute --scan-classpath="$root/$folder/target/test-classes" --include-tag="$tags" --details=summary --reports-dir="$reports" \
    > "$reports/junit-jupiter-output.txt" 2>&1 || status=$?
  if [ "$status" = 0 ] && [ -s "$reports/TEST-junit-jupiter.xml" ]; then say "The tests of $folder passed in $SECONDS s."; return 0; fi
  say "The tests of $folder FAILED (exit status $status). Their output is in $folder/target/surefire-reports."
  [ -s "$reports/TEST-junit-jupiter.xml" ] || tail -n 30 "$reports/junit-jupiter-output.txt" >&2
  return 1
}

# usage: test_command [--slow | --all-seeds] [--changed [COMMIT] | MODULE [PREFIX] | MAVEN_ARG...]
test_command() {
  local excluded=$suite_tags included='' seeds=quick folders classes
  case ${1:-} in
    --all-seeds) seeds=all; shift ;;
    --slow) included=slow; shift ;;
    # A module that is named gets all of its tests.
    '' | -*) excluded+=,slow ;;
  esac
  [ -d "$root/../shared/vectors" ] || excluded+=,conformance
  if [ $# = 0 ] || [ "$1" = --changed ]; then
    if [ $# = 0 ]; then folders=$(all_modules); else folders=$(changed_files "${2:-}" | affected_modules) || return; fi
    [ -z "$included" ] || folders=$(for folder in $folders; do ! grep -rqsF '@Tag("slow")' "$root/$folder/src/test" || echo "$folder"; done)
    [ -n "$folders" ] || { say "There is nothing to test."; return 0; }
    # shellcheck disable=SC2086 # a list of folders
    reported with_omissions "${folders//$'\n'/ }" "$excluded" "$seeds" test_modules "${included:+$included & }!(${excluded//,/|})" "$seeds" $folders
  elif [[ $1 == -* ]]; then
    reported with_omissions . "$excluded" "$seeds" run_tests -T "$test_jvms" -Dtiers.included="$included" -Dtiers.excluded="$excluded" -Dstatemesh.seeds="$seeds" "$@"
  else
    folders=$(module_folder "$1")
    [ -n "$folders" ] || fail "There is no module '$1'. ARCHITECTURE.md lists the modules." 1
    [ -d "$root/$folders/src/test/java" ] && classes=$(module_tests "$folders" "${2:-}") && [ -n "$classes" ] \
      || fail "No class of $1 has a name that begins with '${2:-}' and ends with 'Test'." 1
    reported with_omissions "$folders" "$excluded" "$seeds" run_tests -T 1C -pl "$folders" -am -Dtiers.included="$included" -Dtiers.excluded="$excluded" \
      -Dstatemesh.seeds="$seeds" -Dtest="$classes"
  fi
}

# usage: with_omissions FOLDERS EXCLUDED_TAGS SEEDS COMMAND...   runs the command, then says which tests below FOLDERS it left out
with_omissions() {
  local status=0
  "${@:4}" || status=2
  omissions "$1" "$2" "$3"
  return "$status"
}
