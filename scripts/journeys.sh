# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154
# Runs journeys, and shows their progress. The caller has sourced maven.sh, tests.sh, fixtures.sh and results.sh.

# usage: journeys [--engine ENGINE | --zone DIR] [--faults[=NAMES] | --no-faults] [--finish=NAMES] [--user-namespaces] [NAME...]
journeys() {
  local engine='' zone='' faults='' runtime=use_binaries selected=() classes class results=$root/.build/suites/journeys
  while [ $# -gt 0 ]; do
    case $1 in
      --engine | --zone) [ $# -gt 1 ] || fail "$1 needs a value." 1; printf -v "${1#--}" %s "$2"; shift ;;
      --faults) faults=all ;;
      --faults=?*) faults=${1#*=} ;;
      --no-faults) faults=none ;;
      --finish=?*) properties+=("-Dstatemesh.finish=${1#*=}") ;;
      --user-namespaces) runtime=use_user_namespaces ;;
      -*) fail "There is no option '$1'. Run ./build help." 1 ;;
      *) selected+=("$1") ;;
    esac
    shift
  done
  if [ -n "$zone" ]; then
    [ -r "$zone/zone.json" ] || fail "--zone: '$zone' is not the folder of a zone that \`statemesh up\` started, such as ~/.statemesh/local-1." 1
    [ ${#selected[@]} -gt 0 ] || fail "--zone needs the names of journeys, such as volumes. docs/reference/support-matrix.md lists them." 1
    if [ -d "$zone/nodes/control-1" ]; then engine=kubernetes; else engine=embedded; fi
    properties+=("-Dstatemesh.zone=$(realpath "$zone")")
    faults=${faults:-none}
  fi
  case $engine in
    '') classes=(RegionJourneysTest KubernetesJourneysTest) ;;
    embedded) classes=(RegionJourneysTest) ;;
    kubernetes) classes=(KubernetesJourneysTest) ;;
    *) fail "--engine: '$engine' is neither embedded nor kubernetes." 1 ;;
  esac
  require_root
  set_up; fetch_junit; ensure_compiled
  prepare_journeys
  [ "$engine" = embedded ] || "$runtime"
  properties+=("-Dstatemesh.faults=${faults:-all}" "-Dstatemesh.journeys=$(IFS=,; echo "${selected[*]}")")
  for class in "${classes[@]}"; do
    say "Starting $class."
    # JUnit's own tree and stack traces would repeat the progress lines, so they are only in the output file.
    run_class tests/acceptance "$class" journeys "$results/$class" | sed -un '/^SLF4J/d; /^╷$/,$!p'
  done
  summarise_results "$results" "${classes[@]}"
}
