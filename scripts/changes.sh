# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154
# Finds the modules whose tests a change can affect. The caller sets `root` to the checkout, and has sourced maven.sh.

# usage: changed_files [COMMIT]   prints the files that differ from COMMIT, including new ones
# The default is the commit at which the branch left its upstream, or else the branch main.
changed_files() {
  local base=${1:-}
  [ -n "$base" ] || base=$(git -C "$root" merge-base HEAD '@{upstream}' 2>/dev/null || git -C "$root" merge-base HEAD main 2>/dev/null || echo HEAD)
  git -C "$root" rev-parse --quiet --verify "$base^{tree}" > /dev/null || fail "'$base' is not a commit of this clone." 1
  git -C "$root" -c core.quotePath=false diff --name-only --no-renames "$base" --
  git -C "$root" -c core.quotePath=false ls-files --others --exclude-standard
}

# Reads file names, and prints the folders of the modules that contain them or depend on those, in the order of the root pom.xml.
affected_modules() {
  local file folder modules pending=() name
  local -A affected=()
  modules=$(all_modules)
  while read -r file; do
    folder=$(cut -d / -f 1-2 <<<"$file")
    # These tests read the manual and the sources of all modules.
    affected[tests/architecture]=yes
    # The tests of product/lifecycle read these files.
    case $file in product/launcher/src/main/product/jvm/* | docs/internals/adding.md) affected[product/lifecycle]=yes ;; esac
    if grep -qxF -- "$folder" <<<"$modules"; then pending+=("$folder")
    elif [[ $file == examples/* ]]; then pending+=(clients/deploy product/lifecycle)
    elif [ "$file" = docs/internals/lachesis.md ]; then affected[chain/lachesis]=yes
    elif [[ $file == *.md || $file == docs/* ]]; then affected[tests/acceptance]=yes
    else pending+=(all); fi
  done
  # Any other file belongs to the build.
  [[ " ${pending[*]} " != *' all '* ]] || { echo "$modules"; return; }
  local -A expanded=()
  while [ ${#pending[@]} -gt 0 ]; do
    folder=${pending[-1]}; unset 'pending[-1]'
    [ -z "${expanded[$folder]:-}" ] || continue
    expanded[$folder]=yes affected[$folder]=yes
    name=$(sed -nE 's#^  <artifactId>(.*)</artifactId>$#\1#p' "$root/$folder/pom.xml")
    mapfile -t -O ${#pending[@]} pending < <(cd "$root" && grep -lxF "      <artifactId>$name</artifactId>" -- */*/pom.xml | sed 's#/pom.xml$##')
  done
  for folder in $modules; do [ -z "${affected[$folder]:-}" ] || echo "$folder"; done
}
