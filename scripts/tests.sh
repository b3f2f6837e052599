# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154
# Runs tests with JUnit's launcher. The caller has run `set_up` and sourced maven.sh, reports.sh and changes.sh.

# Some tests wait and others compute, so one JVM more than there are CPUs keeps them busy.
test_jvms=$(($(nproc) + 1))
module_timeout_seconds=1800
# These tags take a test out of `./build test`, because it needs root or further programs.
end_to_end_tags='acceptance|kubernetes|machines|journeys'
# The system properties of the tests' JVMs.
properties=()

fetch_junit() {
  console=$(fetched_jar "org.junit.platform:junit-platform-console-standalone:$(sed -nE 's#.*<junit.version>(.*)<.*#\1#p' "$root/pom.xml")")
}

# usage: junit FOLDER COMMAND ARG...   starts JUnit's launcher in a compiled module
junit() (
  # Kubernetes clients and Netty encrypt each key of an in-memory key store, by default with 10,000 rounds of PBKDF2.
  local options=(-XX:+UseTransparentHugePages -Dkeystore.pkcs12.keyPbeIterationCount=1)
  cd "$root/$1" || exit
  # Most modules' tests end before the optimizing compiler pays off.
  grep -q '<test.optimizingCompiler>true<' pom.xml || options+=(-XX:TieredStopAtLevel=1)
  exec nice -n "${niceness:-0}" timeout --foreground --kill-after=10 "${timeout:-$module_timeout_seconds}" "$JAVA_HOME/bin/java" -ea --enable-native-access=ALL-UNNAMED \
    --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC "${options[@]}" -Dstatemesh.root="$root" -Dstatemesh.vectors="$root/../shared/vectors" \
    -Dstatemesh.seeds=quick "${properties[@]}" -cp "$PWD/target/test-classes:$PWD/target/classes:$(< target/test.classpath):$console" \
    org.junit.platform.console.ConsoleLauncher "${@:2}" --disable-banner --disable-ansi-colors < /dev/null
)

# usage: test_modules FOLDERS JUNIT_ARG...   runs each module's tests in a JVM of its own, and summarises them
test_modules() {
  local folders=" ${1//$'\n'/ } " started status=0
  fetch_junit || return
  started=$(mktemp)
  compiled_modules "$folders" | {
    local folder
    while read -r folder; do
      [[ $folders == *" $folder "* && -d $root/$folder/src/test/java ]] || continue
      [ "$(jobs -rp | wc -l)" -lt "$test_jvms" ] || wait -n || true
      test_module "$folder" "${@:2}" &
    done
    wait
  } || status=2
  summarise "$started" || status=2
  [ -z "$(find "$root"/*/*/target/test-reports/failed -newer "$started" 2>/dev/null)" ] || status=2
  rm -f "$started"
  return "$status"
}

# usage: compiled_modules FOLDERS   prints each module's folder as soon as it is compiled, so that its tests can start
compiled_modules() {
  local name
  if is_compiled; then largest_first "$1"; return; fi
  compile "$1" | tee >(maven_progress >&2) | sed -unE 's/^\[INFO\] --- jar:[^ ]+:jar .* @ ([^ ]+) ---$/\1/p' \
    | while read -r name; do module_folder "$name"; done
}

# usage: largest_first FOLDERS   A module with many tests that started last would run alone, and leave the other CPUs idle.
largest_first() {
  local folder
  for folder in $1; do echo "$(find "$root/$folder/src" -name '*Test.java' | wc -l) $folder"; done | sort -rn | cut -d ' ' -f 2
}

# usage: test_module FOLDER JUNIT_ARG...   creates the file `failed` among the reports unless the tests pass
test_module() {
  local reports=$root/$1/target/test-reports started=$SECONDS status=0
  rm -rf "$reports"; mkdir -p "$reports"; touch "$reports/failed"
  # Maven's remaining modules come first, because their tests cannot start before they are compiled.
  niceness=5 junit "$1" execute --scan-classpath="$root/$1/target/test-classes" "${@:2}" --details=summary --reports-dir="$reports" \
    > "$reports/output.txt" 2>&1 || status=$?
  if [ "$status" = 0 ] && [ -s "$reports/TEST-junit-jupiter.xml" ]; then
    rm "$reports/failed"
    say "The tests of $1 passed in $((SECONDS - started)) s."
  else
    say "The tests of $1 FAILED (exit status $status). Their output is in $1/target/test-reports."
  fi
}

# usage: test_command [--slow] [--all-seeds] [--changed [COMMIT] | MODULE [PREFIX]] [-DNAME=VALUE...]
test_command() {
  local excluded="$end_to_end_tags|soak" included='' changed='' operands=() argument folders filters=() status=0
  for argument; do
    case $argument in
      --slow) included=slow ;;
      --all-seeds) properties+=(-Dstatemesh.seeds=all) ;;
      --changed) changed=yes ;;
      -D?*=*) properties+=("$argument") ;;
      -*) fail "There is no option '$argument'. Run ./build help." 1 ;;
      *) operands+=("$argument") ;;
    esac
  done
  if [ -n "$changed" ]; then folders=$(changed_files "${operands[0]:-}" | affected_modules) || return
  elif [ ${#operands[@]} = 0 ]; then folders=$(all_modules)
  else
    folders=$(module_folders "${operands[0]}") || return
    [ -n "$(find "$root/$folders/src" -name "${operands[1]:-}*" -name '*Test.java')" ] \
      || fail "No class of ${operands[0]} has a name that begins with '${operands[1]:-}' and ends with 'Test'." 1
    filters=("--include-classname=.*\\.(?=${operands[1]:-})[^.]*Test")
  fi
  # A module that is named gets its slow tests too.
  [[ -n $included || ${#filters[@]} -gt 0 || " $* " == *' --all-seeds '* ]] || excluded+='|slow'
  [[ -d $root/../shared/vectors || $* == *-Dstatemesh.vectors=* ]] || excluded+='|conformance'
  [ -z "$included" ] || folders=$(modules_with_tags "$included" "$folders")
  [ -n "$folders" ] || { say "There is nothing to test."; return 0; }
  test_modules "$folders" --include-tag="${included:+$included & }!($excluded)" "${filters[@]}" || status=$?
  omissions "$folders" "$excluded"
  return "$status"
}

# usage: modules_with_tags TAGS FOLDERS   prints those of the folders in which a test has one of the tags, which `|` separates
modules_with_tags() {
  local folder
  for folder in $2; do ! grep -rqsE "^ *@Tag\(\"($1)\"\)" "$root/$folder/src/test/java" || echo "$folder"; done
}

# The tests that compare generated files with their sources also write them.
regenerate_docs() {
  properties+=(-Dregenerate=true)
  test_modules "$(module_folders api launcher architecture)" '--include-classname=.*\.(CustomResourceDefinitions|GeneratedPages|GoldenOutput)Test'
}
