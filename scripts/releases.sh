# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154
# Builds earlier releases from the Git history, for the tests of upgrades. The caller has run `set_up` and sourced maven.sh.

# Zones of this release must upgrade in place.
# shellcheck disable=SC2034 # read by suites.sh
last_release=7f13e7e2

# usage: release_checkout COMMIT   prints a folder with the release's sources
release_checkout() {
  local commit checkout
  commit=$(git -C "$root" rev-parse --quiet --verify "$1^{commit}") || fail "This clone has no commit $1. If it is a shallow clone, run: git fetch --unshallow" 1
  checkout=$root/.build/releases/$commit.checkout
  if [ ! -d "$checkout" ]; then
    say "Building release $1. Later runs reuse it."
    rm -rf "$checkout.new"; mkdir -p "$checkout.new"
    git -C "$root" archive "$commit" | tar -x -C "$checkout.new" && mv "$checkout.new" "$checkout" || exit
  fi
  echo "$checkout"
}

# usage: packaged_release COMMIT   prints the release's `statemesh` executable, which is packaged and trained once
packaged_release() {
  local checkout
  checkout=$(release_checkout "$1") || exit
  "$checkout/build" train >&2 && echo "$checkout/statemesh"
}

# usage: beside_first_protocol CLASS   runs a chain check of tests/bench against the last release with protocol version 1
beside_first_protocol() {
  local checkout output=$root/tests/bench/target
  checkout=$(release_checkout 7f33df8) || exit
  if [ ! -e "$checkout/built" ]; then
    sed -i '/-Xplugin:ErrorProne/d' "$checkout/pom.xml" # The linters would take minutes.
    root=$checkout run_mvn package -Dstatemesh.packaging -Dmaven.test.skip=true -T 1C -pl launcher -am | maven_progress >&2
    touch "$checkout/built"
  fi
  ensure_compiled tests/bench
  "$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED -XX:+UseSerialGC -Dstatemesh.root="$root" -cp "$output/classes:$output/lib/*" \
    "net.statemesh.bench.chain.$1" "$(find "$checkout" -type d -path '*/launcher/target/*' -name lib)"
}
