# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
# Sourced: the zone `prod` on a real Kubernetes, with a chain, and one node that is elected. Needs $root and $work.

product=$root/launcher/target/statemesh
programs=$work/cluster/bin
administrator=$work/cluster/admin.kubeconfig
processes=()

# The operator joins the oldest supported version, unless STATEMESH_KUBERNETES names another.
kubernetes() { STATEMESH_KUBERNETES=${STATEMESH_KUBERNETES:-1.20} "$root/tests/contract/kubernetes/kubernetes" "$@" --folder "$work/cluster"; }
kubectl() { "$programs/kubectl" --kubeconfig="$administrator" --cache-dir="$work/kubectl" "$@"; }
statemesh() { "$product/bin/statemesh" "$@" --data "$work/zone"; }

# usage: as_owner CHAIN_COMMAND...
as_owner() { statemesh chain "$@" --rpc "$rpc" --key "$work/chain/account.key" --quiet >/dev/null; }

# usage: pay ADDRESS MESH
pay() { as_owner send "$1" "$2"; }

# usage: new_account KEY_FILE   prints its address
new_account() { statemesh chain keys new "$1" --unencrypted --quiet; }

# usage: run ROLE   with $work/ROLE.json
run() {
  "$product/bin/statemesh" run "$1" --config "$work/$1.json" >"$work/$1.log" 2>&1 &
  processes+=($!)
}

# usage: tower NODE FIELD
tower() { statemesh towers -o json | jq -er --arg node "$1" ".[] | select(.node == \$node) | .$2"; }

start_chain() {
  "$(<"$product/complete")/bin/java" "@$product/jvm/cli.args" -cp "$product/lib/*" net.statemesh.launcher.rehearsal.RehearsalZone "$work/chain"
  jq --arg rpc "${rpc#http://}" '{folder, network, validatorKey, rpcListen: $rpc, gossipListen: "127.0.0.1:0"}' \
    "$work/chain/chain/validator-1/validator.json" >"$work/validator.json"
  run validator
  await 'the chain' 60 statemesh chain status --rpc "$rpc"
  as_owner regions create europe
  as_owner zones create prod --region europe --status live
}

start_first_tower() {
  mkdir "$work/tower"
  pay "$(new_account "$work/tower/operator.key")" 5
  as_owner zones admit prod "$first_node" "$(new_account "$work/tower/node.key")"
  jq -n --arg folder "$work/tower" --arg rpc "$rpc" --arg node "$first_node" '{$folder, rpc: [$rpc], zone: "prod", $node}' >"$work/tower.json"
  run tower
}

# usage: install_zone [OPTION...]
install_zone() {
  statemesh zone install --kubeconfig "$administrator" --name prod --domain example.net --registry "$network.1:5000" --chain "$rpc" \
    --nodes statemesh.net/zone=prod --quiet "$@" >/dev/null
}

start_zone() {
  say "starting Kubernetes, a chain and a zone"
  kubernetes up --nodes 1 >/dev/null
  network=10.$(<"$work/cluster/network").0
  rpc=http://$network.1:8545
  first_node=$(ls "$work/cluster/nodes")
  start_chain
  start_first_tower
  kubectl label node "$first_node" statemesh.net/zone=prod >/dev/null
  install_zone
  statemesh zone folder "$work/zone" --kubeconfig "$administrator" --quiet
  kubectl label node "$first_node" "statemesh.net/node-key=$(tower "$first_node" nodeKey)" >/dev/null
  # before that, a new machine would get work without being elected
  await "the zone's first election" 180 tower "$first_node" elected
}

stop_zone() {
  [ ${#processes[@]} = 0 ] || { kill "${processes[@]}"; wait "${processes[@]}"; }
  kubernetes down
}
