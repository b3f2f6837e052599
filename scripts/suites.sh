# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154
# Runs the suites `verify` and `soak`, whose steps are listed in tests/suites.txt. One step runs at a time, because two CPUs carry only one zone.
# The caller has sourced maven.sh, reports.sh, tests.sh, fixtures.sh and results.sh.

# usage: suite NAME [--resume] [--list] [STEP...] [-DNAME=VALUE...]
suite() {
  local name=$1 results=$root/.build/suites/$1 resume='' list='' wanted=() overrides=() argument steps pending
  for argument in "${@:2}"; do
    case $argument in
      --resume) resume=yes ;;
      --list) list=yes ;;
      -D?*=*) overrides+=("$argument") ;;
      -*) fail "There is no option '$argument'. Run ./build help." 1 ;;
      *) wanted+=("$argument") ;;
    esac
  done
  [ -n "$list" ] || require_root
  set_up; fetch_junit; ensure_compiled
  steps=$(suite_steps "$name" "${wanted[@]}") || return
  mkdir -p "$results"
  [[ -n $resume$list || ${#wanted[@]} -gt 0 ]] || rm -f "$results"/*/result
  pending=$(estimated_steps "$results" "$resume" <<<"$steps")
  [ -z "$list" ] || awk 'NF { printf "%5.1f min  %-10s  %s\n", $1 / 60, $2, $3 }' <<<"$pending"
  say "$(grep -c . <<<"$pending") of $(wc -l <<<"$steps") steps are to run, which takes about $(remaining_time <<<"$pending")."
  [ -z "$list" ] || return 0
  [ -z "$pending" ] || run_steps "$name" "$results" "$pending"
  # shellcheck disable=SC2046 # a list of names
  summarise_results "$results" $(cut -d ' ' -f 3 <<<"$steps") || { say "To run only what has not passed: ./build $name --resume"; return 2; }
}

# usage: suite_tags NAME   prints the tag expression of the suite's test classes
suite_tags() { if [ "$1" = soak ]; then echo soak; else echo "($end_to_end_tags) & !soak"; fi; }

# usage: suite_steps NAME [STEP...]   prints `MINUTES ZONE STEP ARGUMENT...` for the suite's steps, or for the named ones
# The step of a test class is `MODULE:CLASS`. A module's name selects all of its classes.
suite_steps() {
  local plan classes steps name
  plan=$(awk -v suite="$1" '$1 == suite { $1 = ""; print substr($0, 2) }' "$root/tests/suites.txt")
  classes=$(tagged_classes "$(suite_tags "$1")" "${@:2}") || return
  steps=$(expand_plan "$classes" <<<"$plan")
  [ $# -gt 1 ] || { echo "$steps"; return; }
  for name in "${@:2}"; do
    select_steps "$name" <<<"$steps" | grep -q . || fail "The suite $1 has no step, class or module '$name'. Run ./build $1 --list." 1
  done
  select_steps "${@:2}" <<<"$steps"
}

# usage: select_steps NAME...   filters steps by their name, class or module
select_steps() {
  awk -v names=" $* " '{ split($3, part, ":"); if (index(names, " " $3 " ") || index(names, " " part[1] " ") || index(names, " " part[2] " ")) print }'
}

# usage: expand_plan CLASSES   reads a suite's lines, and replaces `*` with the classes that no line names
expand_plan() {
  awk -v classes="${1//$'\n'/ }" '
    { line[NR] = $0; named[$3] }
    END {
      count = split(classes, class, " ")
      for (n = 1; n <= NR; n++) {
        $0 = line[n]
        if ($3 != "*") { print; continue }
        for (i = 1; i <= count; i++) if (!(class[i] in named)) print $1, $2, class[i]
      }
    }'
}

# usage: tagged_classes TAGS [NAME...]   prints `MODULE:CLASS` for each class that has a test with these tags. Names limit the search.
tagged_classes() {
  local folder found name
  for folder in $(modules_with_tags "$(tr -d '()' <<<"${1%% *}")" "$(all_modules)"); do
    [ $# = 1 ] || [ -n "$(for name in "${@:2}"; do [ "${name%:*}" != "${folder#*/}" ] || echo "$folder"; find "$root/$folder/src/test" -name "$name.java"; done)" ] || continue
    found=$(junit "$folder" discover --scan-classpath="$root/$folder/target/test-classes" --include-tag="$1" --details=flat) || return
    # The segment after the engine names the class, but its type differs for a parameterized class.
    sed -nE "s#.*\[engine:junit-jupiter\]/\[[^:]+:[^]]*\.([^].]+)\].*#${folder#*/}:\1#p" <<<"$found" | sort -u
  done
}

# usage: estimated_steps RESULTS RESUME   reads steps, and replaces their minutes with seconds: those of their last pass here, if there was one
estimated_steps() {
  local minutes zone step arguments seconds
  while read -r minutes zone step arguments; do
    [ -z "$2" ] || ! has_passed "$1/$step" || continue
    seconds=$(cat "$1/$step/seconds" 2>/dev/null) || seconds=$(awk "BEGIN { print int($minutes * 60) }")
    echo "$seconds $zone $step $arguments"
  done
}

# Reads estimated steps.
remaining_time() { awk '{ total += $1 } END { minutes = int((total + 59) / 60); print (minutes < 60 ? "" : int(minutes / 60) " h ") minutes % 60 " min" }'; }

# usage: run_steps NAME RESULTS ESTIMATED_STEPS
run_steps() {
  local steps index zone step arguments next_zone
  mapfile -t steps <<<"$3"
  prepare_suites
  # shellcheck disable=SC2064 # the folder is known now
  trap "remove_shared_zone $(printf %q "$2")" EXIT
  remove_shared_zone "$2"
  for index in "${!steps[@]}"; do
    read -r _ zone step arguments <<<"${steps[index]}"
    read -r _ next_zone _ <<<"${steps[index + 1]:-}"
    say "[$((index + 1))/${#steps[@]}] $step (about $(printf '%s\n' "${steps[@]:index}" | remaining_time) left)"
    # shellcheck disable=SC2086 # a list of arguments
    run_step "$1" "$2" "$zone" "$next_zone" "$step" $arguments || true
    has_passed "$2/$step" || say "$step FAILED. Its output is in ${2#"$root"/}/$step/output.txt."
    # A failed test may have left the zone in any state, so the next one gets a new zone.
    { has_passed "$2/$step" && [ "$zone" = "$next_zone" ]; } || remove_shared_zone "$2"
  done
}

# usage: run_step SUITE RESULTS ZONE NEXT_ZONE STEP ARGUMENT...
run_step() (
  local result=$2/$5 argument tags
  tags=$(suite_tags "$1")
  rm -f "$result/result"
  [[ $5 == *:* ]] || { run_command "$result" "$root/build" "${@:6}"; exit; }
  use_binaries
  for argument in "${@:6}"; do
    case $argument in
      -D*) properties+=("$argument") ;;
      again) tags=$(suite_tags verify) ;;
      release) use_release "$last_release" ;;
      release=*) use_release "${argument#*=}" ;;
      *) "use_${argument//-/_}" ;;
    esac
  done
  [ "$3" = - ] || use_shared_zone "$2" "$3" "$4"
  properties+=("${overrides[@]}")
  run_class "$(module_folder "${5%:*}")" "${5#*:}" "$tags" "$result" > /dev/null
)

# usage: use_shared_zone RESULTS ZONE NEXT_ZONE
# The first class starts the zone in this folder. The last one removes it, and checks that nothing is left on the machine.
use_shared_zone() {
  [ -e "$1/shared-zone" ] || mktemp -d -t statemesh-shared.XXXXXX > "$1/shared-zone"
  [ "$2" != kubernetes ] || use_user_namespaces
  properties+=("-Dstatemesh.shared.home=$(< "$1/shared-zone")")
  [ "$2" != "$3" ] || properties+=(-Dstatemesh.shared.keep=true)
}

# usage: remove_shared_zone RESULTS   This is for a zone that a failed or interrupted class has left.
remove_shared_zone() {
  local home
  home=$(cat "$1/shared-zone" 2>/dev/null) || return 0
  [ ! -e "$home/zone" ] || STATEMESH_NO_BUILD=1 "$root/statemesh" down --purge --yes --grace 0 --data "$home/zone" >&2 || return
  rm -rf "$home" "$1/shared-zone"
}
