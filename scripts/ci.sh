# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154
# Selects and runs the checks that a change needs. The same commits always get the same checks. The caller has sourced maven.sh, changes.sh and tests.sh.

# A clone does not know which of its commits were checked before. These hours before its last commit count as one change.
recent_hours=4
smoke_journey=workloads
# A change gets these journeys if it affects everything, or more journeys than fit into the budget.
representative_journeys='workloads databases console billing'
# Each journey's estimated minutes on a fast host. The budget is what the representative set takes.
declare -A journey_minutes=([files]=4 [vms]=3 [workloads]=1 [databases]=3 [buckets]=2 [volumes]=2 [console]=1 [regions]=5 [bridge]=4 [access]=1
  [isolation]=2 [ingress]=1 [failover]=1 [mesh]=1 [chain]=1 [towers]=4 [machines]=4 [billing]=2 [open]=6)
budget_minutes=7
# Only the embedded engine has a local region and a local bridge, so these journeys need a second zone.
embedded_journeys='regions|bridge'
# The slow tests of more modules than this would not fit either.
max_slow_modules=2

# usage: continuous_integration [--list] [COMMIT]
continuous_integration() {
  local list='' base files linted slow journeys
  [ "${1:-}" != --list ] || { list=yes; shift; }
  install_packages git:git
  if [ $# -gt 0 ]; then base=$1; else base=$(recent_base); fi
  files=$(changed_files "$base") || return
  say "$(grep -c . <<<"$files") files have changed since ${base:0:12}."
  linted=$(select_linted_modules <<<"$files")
  slow=$(select_slow_modules <<<"$files")
  journeys=$(select_journeys <<<"$files")
  [ -n "$list" ] || run_checks "$linted" "$slow" "$journeys"
}

# usage: run_checks LINTED_MODULES SLOW_MODULES JOURNEYS
# The steps run one after the other, because a zone that shares its CPUs with a build can miss its deadlines.
# shellcheck disable=SC2086,SC2046 # lists of names
run_checks() {
  local folder on_embedded
  ci_step shellcheck
  ci_step typescript
  [ -z "$1" ] || ci_step lint $1
  ci_step test
  for folder in $2; do ci_step test --slow "$folder"; done
  ci_step journeys --engine kubernetes --user-namespaces --faults=node-loss $(grep -vxE "$embedded_journeys" <<<"$3")
  on_embedded=$(grep -xE "$embedded_journeys" <<<"$3") || true
  [ -z "$on_embedded" ] || ci_step journeys --engine embedded --no-faults $on_embedded
  ci_step alert-rules
  say "All checks passed in $((SECONDS / 60)) min $((SECONDS % 60)) s."
}

ci_step() {
  say "Minute $((SECONDS / 60)): ./build $1"
  "$root/build" "$@"
}

# Prints the commit before the recent ones. If the clone has none, it prints Git's empty tree, from which everything differs.
recent_base() {
  local last
  last=$(git -C "$root" log -1 --format=%ct)
  git -C "$root" rev-list -1 --first-parent --min-age=$((last - recent_hours * 3600)) HEAD | grep . || git -C "$root" hash-object -t tree /dev/null
}

# The following three functions read file names. They print what they select, and say why.
select_linted_modules() {
  local folders
  folders=$(sed '/^$/d' | affected_modules)
  if [ "$folders" = "$(all_modules)" ]; then say "Lint all modules, because the change affects each."
  else say "Lint the modules that contain or depend on these files: $(xargs <<<"${folders:-none}")"; fi
  echo "$folders"
}

select_slow_modules() {
  local folders
  folders=$(modules_with_tags slow "$(sed -n '\#^[^/]*/[^/]*/src/#p' | cut -d / -f 1-2 | sort -u)")
  if [ "$(wc -w <<<"$folders")" -gt "$max_slow_modules" ]; then
    say "Left out for time: the slow tests of $(wc -w <<<"$folders") changed modules (./build test --slow --changed)."
  elif [ -n "$folders" ]; then
    say "Run the slow tests of the changed modules: $(xargs <<<"$folders")"
    echo "$folders"
  fi
}

select_journeys() {
  local affected names journey file reason='' minutes=0 left_out
  affected=$(affected_journeys | awk '!seen[$1]++')
  names=$({ echo "$smoke_journey"; cut -d ' ' -f 1 <<<"$affected"; } | awk 'NF && $1 != "all" && !seen[$1]++')
  for journey in $names; do minutes=$((minutes + journey_minutes[$journey])); done
  [ "$minutes" -le "$budget_minutes" ] || reason='the affected journeys would take too long'
  file=$(sed -n 's/^all //p' <<<"$affected")
  [ -z "$file" ] || reason="$file affects every journey"
  if [ -z "$reason" ]; then
    say "Run the smoke journey $smoke_journey."
    while read -r journey file; do [ -z "$journey" ] || say "Run the journey $journey, because $file has changed."; done <<<"$affected"
    echo "$names"
  else
    say "Run the representative journeys, because $reason: $representative_journeys"
    ! left_out=$(grep -vxF "${representative_journeys// /$'\n'}" <<<"$names") || say "Left out for time: ./build journeys $(xargs <<<"$left_out")"
    tr ' ' '\n' <<<"$representative_journeys"
  fi
}

# Reads file names, and prints `JOURNEY FILE` for the journeys of each file's first matching rule in .ci/journeys.txt.
affected_journeys() {
  local rules rule file journey
  mapfile -t rules < <(grep -vE '^(#|$)' "$root/.ci/journeys.txt")
  while read -r file; do
    for rule in "${rules[@]}"; do
      # shellcheck disable=SC2053 # the rule begins with a pattern
      [[ -n $file && ${file,,} == ${rule%% *} ]] || continue
      for journey in ${rule#* }; do [ "$journey" = - ] || echo "$journey $file"; done
      break
    done
  done
}
