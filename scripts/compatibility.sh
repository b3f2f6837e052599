# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154
# Compares the product's public Java API and its chain with those of a release. The caller has run `set_up` and sourced maven.sh.
# The release whose public API and zone folders must keep working.
last_release=5662684c
japicmp=com.github.siom79.japicmp:japicmp:0.26.2:jar:jar-with-dependencies
# Records in package-private interfaces are marked public, but no program outside their package can name them.
# shellcheck disable=SC2016
inaccessible='net.statemesh.cli.apps.RolloutVerdict$*;net.statemesh.cli.apps.Sources$*'

# usage: compatibility [COMMIT]   fails if a program that was compiled against that release would no longer link
compatibility() {
  local release=${1:-$last_release} old libraries tool
  find_release "$release"
  build_libraries
  tool=$(fetched_jar "$japicmp")
  # All modules are compared as one set, because a class may move to another module.
  "$JAVA_HOME/bin/java" -jar "$tool" --old "$(own_jars "$old")" --new "$(own_jars "$libraries")" \
    --old-classpath "$(printf '%s:' "$old"/*.jar)" --new-classpath "$(printf '%s:' "$libraries"/*.jar)" --ignore-missing-classes \
    --exclude "$inaccessible" --only-incompatible --error-on-binary-incompatibility | sed '/^Comparing/d; /^WARNING: You are using the option/d' \
    || fail "The public API is not compatible with $release. Restore the members that are marked above." 1
  say "The public API is binary compatible with $release."
}

# usage: beside_release CLASS   runs a chain check of tests/bench against the last release with protocol version 1
beside_release() {
  local old output=$root/tests/bench/target/packaging
  find_release 7f33df8
  build_without_lint bench -Dmaven.test.skip=false -DskipTests
  "$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED -XX:+UseSerialGC -Dstatemesh.root="$root" -cp "$output/classes:$output/lib/*" \
    "net.statemesh.bench.chain.$1" "$old"
}

# usage: find_release COMMIT   sets `old` to the folder with the release's jars, and builds them if they are missing
find_release() {
  local commit
  commit=$(release_commit "$1") || exit
  old=$root/.build/releases/$commit
  [ -d "$old" ] || build_release "$commit" "$old"
}

release_commit() {
  git -C "$root" rev-parse --quiet --verify "$1^{commit}" || fail "This clone has no commit $1. If it is a shallow clone, run: git fetch --unshallow" 1
}

# Prints the `statemesh` executable of the last release, which is packaged and trained once.
packaged_release() {
  local commit checkout
  commit=$(release_commit "$last_release") || exit
  checkout=$root/.build/releases/$commit.checkout
  if [ ! -d "$checkout" ]; then
    say "Packaging release $last_release. Later runs reuse it."
    rm -rf "$checkout.new"; mkdir -p "$checkout.new"
    git -C "$root" archive "$commit" | tar -x -C "$checkout.new" && mv "$checkout.new" "$checkout" || exit
  fi
  "$checkout/build" train >&2 && echo "$checkout/statemesh"
}

own_jars() { printf '%s\n' "$1"/*-SNAPSHOT.jar | paste -sd ';'; }

# usage: build_release COMMIT FOLDER   leaves the release's jars and their dependencies in FOLDER
build_release() (
  local sources=$2.sources
  say "Building release ${1:0:7}. Later runs reuse it."
  rm -rf "$sources"; mkdir -p "$sources"; trap 'rm -rf "$sources"' EXIT
  git -C "$root" archive "$1" | tar -x -C "$sources"
  sed -i '/-Xplugin:ErrorProne/d' "$sources/pom.xml" # The linters do not change the API, and would take minutes.
  root=$sources build_without_lint launcher -Dmaven.test.skip=true
  mv "$(find "$sources" -type d -path '*/launcher/target/*' -name lib)" "$2"
)
