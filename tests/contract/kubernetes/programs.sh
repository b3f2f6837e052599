# SPDX-License-Identifier: Apache-2.0
# The Kubernetes programs: built from Debian's source package, the newest server that Debian has, or conda-forge's of a later version.
kubernetes_programs=(kube-apiserver kube-controller-manager kube-scheduler kubelet kube-proxy kubectl)

# Prints the version to run. Only micromamba can fetch the default one.
chosen_version() {
  if [ -n "${STATEMESH_KUBERNETES:-}" ]; then echo "$STATEMESH_KUBERNETES"
  elif command -v micromamba >/dev/null || [ -d "$cache/1.34" ]; then echo 1.34
  else say "micromamba is missing, so this uses Kubernetes 1.20 instead of 1.34"; echo 1.20; fi
}

# Leaves their folder in $provided, and their version in $version.
provide_programs() {
  version=$(chosen_version)
  mkdir -p "$cache"
  exec 8>"$cache/lock"
  flock 8 # whoever comes second finds the programs made
  if [ "$version" = 1.20 ]; then make_programs; else fetch_programs "$version"; fi
  exec 8>&-
}

# usage: fetch_programs VERSION   earlier kubelets than 1.31 have the code of clouds in them, which asks a metadata address
fetch_programs() {
  [[ $1 =~ ^1\.([0-9]+)(\.[0-9]+)?$ ]] && [ "${BASH_REMATCH[1]}" -ge 31 ] || fail "STATEMESH_KUBERNETES: '$1' is neither 1.20 nor a version from 1.31 on, such as 1.34" 1
  provided=$cache/$1/bin
  [ ! -x "$provided/kube-apiserver" ] || return 0
  command -v micromamba >/dev/null || fail "Kubernetes $1 is fetched by micromamba: install that, or set STATEMESH_KUBERNETES=1.20" 1
  say "fetching Kubernetes $1"
  micromamba create -y -q -p "$cache/$1" -c conda-forge "kubernetes-server=$1" "kubernetes-client=$1" >&2
}

make_programs() {
  local each missing=()
  provided=$cache/bin
  mkdir -p "$provided"
  for each in "${kubernetes_programs[@]}"; do [ -x "$provided/$each" ] || missing+=("$each"); done
  [ ${#missing[@]} -gt 0 ] || return 0
  say "building Kubernetes in $cache, once: about 9 minutes on two cores"
  install_packages golang-go dpkg-dev golang-github-modern-go-reflect2-dev gcc libc6-dev
  fetch_source
  build_programs "${missing[@]}"
}

is_oldest() { [ -e "$folder/oldest" ]; }

# usage: if_oldest OPTION   prints it for 1.20, which needs it, and not for later versions, which refuse it
if_oldest() { ! is_oldest || echo "$1"; }

# What answers for names in the cluster. Debian has no package of it; conda-forge has.
find_name_server() {
  name_server=$(command -v coredns || echo "$cache/coredns/bin/coredns")
  [ ! -x "$name_server" ] || return 0
  command -v micromamba >/dev/null || { name_server=''; say "no coredns here, so the cluster answers for no names: put it on the PATH, or install micromamba, which fetches it"; return; }
  say "fetching coredns"
  micromamba create -y -q -p "$cache/coredns" -c conda-forge coredns >&2
}

# The archives that the machine's packages come from, as source archives, without touching the machine's own list.
fetch_source() {
  local lists=$cache/apt each
  compgen -G "$cache/src/kubernetes-*/" >/dev/null && return 0
  mkdir -p "$lists/sources" "$lists/state/partial" "$cache/src"
  for each in /etc/apt/sources.list /etc/apt/sources.list.d/*.list; do
    [ ! -f "$each" ] || sed -n 's/^deb /deb-src /p' "$each" >"$lists/sources/$(basename "$each")"
  done
  for each in /etc/apt/sources.list.d/*.sources; do
    [ ! -f "$each" ] || sed 's/^Types:.*/Types: deb-src/' "$each" >"$lists/sources/$(basename "$each")"
  done
  local apt=(apt-get -qq -o "Dir::Etc::SourceList=/dev/null" -o "Dir::Etc::SourceParts=$lists/sources" -o "Dir::State::Lists=$lists/state")
  say "fetching the source package"
  "${apt[@]}" update >&2
  (cd "$cache/src" && "${apt[@]}" source kubernetes >/dev/null)
}

build_programs() {
  local tree number=0 each
  tree=$(realpath "$cache"/src/kubernetes-*/)
  prepare_tree "$tree"
  export CGO_ENABLED=0 GO111MODULE=off GOFLAGS='' GOPATH=$cache/gopath GOCACHE=$cache/gocache GOPROXY=off
  mkdir -p "$GOPATH/src/k8s.io"
  ln -sfn "$tree" "$GOPATH/src/k8s.io/kubernetes"
  cd "$GOPATH/src/k8s.io/kubernetes"
  [ -f pkg/generated/openapi/zz_generated.openapi.go ] || generate_openapi
  local stamp='-s -w'
  for each in component-base/version client-go/pkg/version; do
    each=k8s.io/kubernetes/vendor/k8s.io/$each
    stamp+=" -X $each.gitVersion=v1.20.2 -X $each.gitMajor=1 -X $each.gitMinor=20 -X $each.gitTreeState=archive"
  done
  for each in "$@"; do
    say "compiling $each ($((++number)) of $#)"
    go build -tags providerless -p 2 -ldflags "$stamp" -o "$provided/$each.part" "k8s.io/kubernetes/cmd/$each"
    mv "$provided/$each.part" "$provided/$each"
  done
  cd "$here"
}

prepare_tree() {
  # reflect2 1.0.1 of the source crashes when built with Go 1.18 or later; Debian's own 1.0.2 does not
  local reflect2=$1/vendor/github.com/modern-go/reflect2
  rm -rf "$reflect2"
  mkdir "$reflect2"
  cp -L /usr/share/gocode/src/github.com/modern-go/reflect2/*.{go,s} "$reflect2"
  rm -f "$reflect2"/*_test.go
  # the kubelet's credential providers of clouds ask a metadata address at start
  sed -i -E '/pkg\/credentialprovider\/(aws|azure|gcp)"/d' "$1/cmd/kubelet/app/plugins.go"
  # 1.20.2 keeps a pod that has ended until its sandbox is gone, and removes old sandboxes once a minute
  sed -i 's/ContainerGCPeriod = time.Minute/ContainerGCPeriod = 5 * time.Second/' "$1/pkg/kubelet/kubelet.go"
}

# the one generated file that the source package lacks
generate_openapi() {
  local marked
  say "generating OpenAPI definitions"
  go build -p 2 -o "$cache/openapi-gen" k8s.io/kubernetes/vendor/k8s.io/kube-openapi/cmd/openapi-gen
  marked=$(grep -rl --include='*.go' '+k8s:openapi-gen=' pkg cmd plugin staging/src/k8s.io \
    | grep -v -E 'zz_generated|code-generator/|sample-apiserver/|/kube-openapi/|_test.go' | xargs -n1 dirname | sort -u \
    | sed -E -e 's|^staging/src/|k8s.io/kubernetes/vendor/|' -e 's#^(pkg|cmd|plugin)(/|$)#k8s.io/kubernetes/\1\2#' | paste -sd,)
  "$cache/openapi-gen" --logtostderr -i "$marked" -p k8s.io/kubernetes/pkg/generated/openapi -O zz_generated.openapi \
    -h hack/boilerplate/boilerplate.generatego.txt -r "$cache/openapi-violations.txt"
}
