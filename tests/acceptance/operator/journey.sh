# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
# Sourced by `operator`: what the operator of the machine Fresh-1 does, and what has to come of it.

node=fresh-1

not() { ! "$@"; }
figure() { echo "operator.$1 $((SECONDS - started)) s"; }
apt() { inside apt-get -qq -y -o Dpkg::Use-Pty=0 "$@" >/dev/null; }
invite() { statemesh zone invite "$1" --cluster-dns "$network.1" --signed-kubelets --quiet; }
token_of() { echo "secret/bootstrap-token-$(jq -r '.token[:6]' "$1")"; }
main_pids() { inside systemctl show --value --property=MainPID statemesh-{tower,containerd,kubelet}; }
containers() { inside ctr --address=/run/statemesh/containerd/containerd.sock --namespace=k8s.io tasks list | grep RUNNING | sort; }
runs_on() { [ "$(kubectl get pods -l statemesh.net/application=shop -o 'jsonpath={.items[*].spec.nodeName}')" = "$1" ]; }
in_notes() { "$product/bin/statemesh" apps exec notes --data "$work/zone" -- "$@"; }
is_healthy() { statemesh volumes info "$1" | grep Healthy; }
answers() { curl -fsS --noproxy '*' --max-time 5 --cacert "$work/zone/ca.crt" --connect-to "::$network.11:" "$url" -o /dev/null; }

# usage: refused CODE WORD...   of statemesh on the machine
refused() {
  ! inside statemesh "${@:2}" </dev/null >"$work/refusal" 2>&1 && grep -q "$1" "$work/refusal" || fail "'${*:2}' was not refused with $1: $(<"$work/refusal")"
}

first_workload() {
  local joining admission
  invite "$disk/srv/prod.invitation"
  statemesh node cordon "$first_node" --quiet
  statemesh apps deploy shop --path "$root/examples/hello" --no-wait --quiet >/dev/null
  started=$SECONDS
  apt install /srv/statemesh.deb
  figure installed
  inside statemesh node join - <"$disk/srv/prod.invitation" 2>&1 | tee "$work/join.log" >&2 &
  joining=$!
  await 'the request for admission' 60 grep -o 'zones admit .* 0x[0-9a-f]*' "$work/join.log"
  read -ra admission <"$work/awaited"
  as_owner "${admission[@]}"
  await 'the amount to pay' 60 grep -o 'send .* to 0x[0-9a-f]*' "$work/join.log"
  read -r _ amount _ _ account <"$work/awaited"
  pay "$account" "$amount"
  wait "$joining"
  figure joined
  await 'a replica on the machine' 240 runs_on "$node"
  figure elected
  tower "$node" elected >/dev/null
  url=$(statemesh apps info shop -o json | jq -er .url)
  await 'the first answer' 120 answers
  figure first_workload
  statemesh node uncordon "$first_node" --quiet
}

everyday() {
  local before
  say "status needs no root, logs come from the kubelet, and the token is in no log or argument"
  inside setpriv --reuid=nobody env HOME=/ statemesh node status >&2
  kubectl certificate approve "$(kubectl get csr -o name --field-selector spec.signerName=kubernetes.io/kubelet-serving | tail -n 1)" >/dev/null
  await 'logs' 60 kubectl logs -l statemesh.net/application=shop
  not grep -qaFf <(jq -r '.token[7:]' "$disk/srv/prod.invitation") "$work/join.log" <(inside journalctl) <(ps -eww -o args)

  say "joining again needs no valid token, and restarts nothing"
  kubectl -n kube-system delete "$(token_of "$disk/srv/prod.invitation")" >/dev/null
  before=$(main_pids)
  inside statemesh node join /srv/prod.invitation --quiet
  [ "$(main_pids)" = "$before" ]

  say "caches are made on the machine; an upgrade restarts the tower and nothing else"
  await 'the caches' 600 test -s "$disk/var/cache/statemesh/processor"
  inside env JDK_JAVA_OPTIONS=-XX:AOTMode=on statemesh --version >/dev/null 2>&1
  [ -s "$disk/var/cache/statemesh/cli.aot" ]
  containers >"$work/containers"
  apt reinstall /srv/statemesh.deb
  inside systemctl stop statemesh-caches
  [ "$(main_pids | head -n 1)" != "$(head -n 1 <<<"$before")" ]
  [ "$(main_pids | tail -n +2)" = "$(tail -n +2 <<<"$before")" ]
  containers | cmp - "$work/containers"
  answers
}

volumes() {
  say "the machine mounts a volume, and may not leave while that needs its copy"
  install_zone --storage
  kubectl create -f - >/dev/null <<<'{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "pages"},
    "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}'
  await 'two copies' 120 is_healthy pages
  statemesh node cordon "$first_node" --quiet
  statemesh apps deploy notes --path "$root/examples/hello" --volume pages:/data --quiet >/dev/null
  statemesh node uncordon "$first_node" --quiet
  inside findmnt --types xfs >/dev/null
  inside systemctl restart statemesh-containerd
  await 'a write' 60 in_notes sh -c 'echo kept >/data/note'
  refused 'need another node' node leave --yes --timeout 60s
  await 'the note on the other node' 120 in_notes sh -c '[ "$(cat /data/note)" = kept ]'
  statemesh apps delete notes --yes --quiet
  statemesh volumes delete pages --purge --yes --quiet
  inside statemesh node join /srv/prod.invitation --quiet
  statemesh node drain "$first_node" --quiet
  statemesh node uncordon "$first_node" --quiet
  runs_on "$node"
}

leaving() {
  local leaving requests=0
  say "leaving asks, drains without a failed request, and leaves keys and mounted volumes alone"
  refused 'Confirmation is required' node leave
  inside sh -c 'install -D /dev/null /srv/volume/data && mkdir -p "$0" && mount --bind /srv/volume "$0"' /var/lib/kubelet/plugins/example/volume
  started=$SECONDS
  inside statemesh node leave --yes --timeout 3m &
  leaving=$!
  while kill -0 "$leaving" 2>/dev/null; do
    answers
    requests=$((requests + 1))
    sleep .2
  done
  wait "$leaving"
  figure left
  echo "operator.answered_while_leaving $requests requests"
  runs_on "$first_node"
  statemesh towers -o json | jq -e --arg node "$node" 'all(.node != $node)' >/dev/null
  [ -e "$disk/srv/volume/data" ]
  [ -s "$disk/var/lib/statemesh/tower/operator.key" ]
  is_clean
}

is_clean() {
  not grep -E 'statemesh|kubepods' <(inside systemd-cgls --no-pager --full)
  not grep -E '^/(var/lib/kubelet|run/statemesh)' <(inside findmnt --list --output TARGET)
  [ -z "$(ls -A "$disk/etc/statemesh" 2>/dev/null || true)" ]
}

mistakes() {
  say "mistakes are named, and change nothing"
  refused SM-INVITE-001 node join prod
  refused SM-JOIN-004 node join /srv/prod.invitation
  invite "$disk/srv/expired.invitation"
  kubectl -n kube-system patch "$(token_of "$disk/srv/expired.invitation")" -p '{"stringData": {"expiration": "2020-01-01T00:00:00Z"}}' >/dev/null
  refused SM-JOIN-004 node join /srv/expired.invitation
  invite "$disk/srv/prod.invitation"
  refused SM-JOIN-002 node join /srv/prod.invitation --name "$first_node"
  cp "$work/tower/operator.key" "$disk/srv/taken.key"
  refused SM-JOIN-003 node join /srv/prod.invitation --operator-key /srv/taken.key
  chmod -x "$disk/usr/local/bin/kubelet"
  refused SM-JOIN-001 node join /srv/prod.invitation
  chmod +x "$disk/usr/local/bin/kubelet"
  is_clean
}

coming_back() {
  say "the machine comes back under its name with another key, in two attempts; a purge then ends its pods and saves both keys"
  account=$(new_account "$disk/srv/own.key")
  refused SM-JOIN-006 node join /srv/prod.invitation --operator-key /srv/own.key --timeout 1s
  pay "$account" 5
  inside statemesh node join /srv/prod.invitation --timeout 2m --quiet -o json | jq -e --arg account "$account" '.operator == $account' >/dev/null
  kubectl get node "$node" -o json | jq -e '(.spec.unschedulable | not) and .metadata.labels["statemesh.net/node-key"]' >/dev/null
  await 'a pod on the machine' 120 inside sh -c 'systemd-cgls --no-pager --full --unit kubepods.slice | grep /pause'
  apt purge statemesh
  is_clean
  [ "$(find "$disk"/var/backups/statemesh-keys.* -name '*.key' | wc -l)" = 2 ]
}

first_workload
everyday
volumes
leaving
mistakes
coming_back
say "all of it holds"
