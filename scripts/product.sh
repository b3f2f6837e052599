# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154
# The packaged product of a checkout, and the training of its AOT caches. The caller sets `root` to the checkout.
product=$root/launcher/target/statemesh
product_scripts=$root/product/launcher/src/main/product

# The product is stale if a source is newer, if the JDK is gone, or if the checkout was moved: its class path has absolute paths.
is_stale() {
  has_changed_since "$product/complete" || [[ $(< "$product/classpath") != "$product"/* ]] || [ ! -x "$(< "$product/complete")/bin/java" ]
}

# usage: has_changed_since FILE   succeeds if the file is missing, or older than a source of the product
has_changed_since() {
  [ ! -e "$1" ] || [ -n "$(find "$root/pom.xml" "$root/examples" "$root/clients/console/package-lock.json" \
    "$root"/{foundation,region,zone,node,chain,storage,money,clients,product}/*/{pom.xml,src/main} -newer "$1" -print -quit 2>/dev/null)" ]
}

# Trains the AOT caches at the lowest priority, once for each packaged product. Until they exist, processes only start more slowly.
# The training waits up to three minutes for the current command to end, so that it does not slow that command down.
train_in_background() {
  [ -z "${STATEMESH_NO_TRAINING:-}" ] && [ -w "$product/aot" ] && [ ! -e "$product/aot/training.pid" ] || return 0
  (
    set -m # The training gets its own process group, which Ctrl-C does not reach and `stop_training` ends as a whole.
    trap '' HUP
    cd / || exit
    # shellcheck disable=SC2016
    bash -c 'exec 7>> "$1/aot/training.pid" && flock --nonblock 7 || exit; echo $$ >&7
      timeout --foreground 180 tail --pid="$3" -f /dev/null
      exec nice -n 19 "$2" "$1"' training "$product" "$product_scripts/train" $$ < /dev/null > "$product/aot/training.log" 2>&1 9>&- &
  )
}

# The lock on the pid file shows that the pid still is the training's. A training by another user cannot be stopped, and discards its result.
stop_training() {
  local file=$product/aot/training.pid
  [ -s "$file" ] && ! flock --nonblock "$file" true && kill -- "-$(tail -n 1 "$file")" 2>/dev/null || return 0
  flock --timeout 20 "$file" true || true
}

# usage: train_in_foreground [ROLE...]   The PID file keeps a training in the background from starting afterwards.
train_in_foreground() {
  stop_training
  : >> "$product/aot/training.pid"
  "$product_scripts/train" "$product" "$@"
}

# Trains the caches now, unless they are complete. Only root can train the agent.
train_now() {
  . "$product/bin/caches.sh"
  ! caches_fit "$product" || [ ! -e "$product/aot/master.aot" ] || { [ "$(id -u)" = 0 ] && [ ! -e "$product/aot/agent.aot" ]; } || return 0
  say "Training the AOT caches, which takes one or two minutes."
  train_in_foreground
}

# Trains the caches of the CLI and the storage service, and the one that all other processes can share. A training in the background
# would slow down the zone's first minutes. The zone also works if the training fails.
train_before_up() {
  [ -z "${STATEMESH_NO_TRAINING:-}" ] && [ -w "$product/aot" ] || return 0
  . "$product/bin/caches.sh"
  ! caches_fit "$product" || return 0
  say "Training the AOT caches that make commands and the zone start faster. This takes about a minute, once."
  train_in_foreground cli controllers storage < /dev/null >&2 || true
}
