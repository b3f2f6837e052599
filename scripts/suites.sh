# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154
# Runs the end-to-end suites one class at a time, so that only one zone runs and an interrupted suite can be resumed.
# The caller has sourced maven.sh, reports.sh, tests.sh, upstream.sh, s3-tools.sh and compatibility.sh.

class_timeout_seconds=9000
# User namespaces need containerd 2, which no stable release of Debian has.
current_runtime_suite=forky
# shellcheck disable=SC2034 # read by ./build
mesh_packages=(wireguard-go:wireguard-go wireguard-tools:wg nftables:nft conntrack:conntrack iputils-ping:ping socat:socat)
# shellcheck disable=SC2034
vm_packages=(qemu-system-x86:qemu-system-x86_64 ovmf:/usr/share/OVMF dropbear-bin:dropbear kmod:depmod zstd:zstd e2fsprogs:mke2fs openssh-client:ssh
  syslinux:syslinux syslinux-common:/usr/lib/syslinux/mbr mtools:mcopy dosfstools:mkfs.vfat fdisk:sfdisk)
# The system properties of the suite's JVMs.
properties=()

# Installs the programs that end-to-end tests use, then packages the product with its AOT caches, which make its many starts faster.
prepare_zone_tests() {
  [ "$(id -u)" = 0 ] || fail "These tests start zones, which needs root. Run the command with sudo." 4
  set_up "${test_packages[@]}" containerd:containerd runc:runc iproute2:ip xfsprogs:mkfs.xfs docker-registry:docker-registry buildah:buildah \
    skopeo:skopeo umoci:umoci kubernetes-client:kubectl curl:curl openssl:openssl "$@"
  "$root/build" train
}

# The journeys need these programs, and so do the suites that open a zone of the last release with them.
# shellcheck disable=SC2120 # ./build passes further packages
prepare_journeys() {
  prepare_zone_tests "${mesh_packages[@]}" "${vm_packages[@]}" prometheus:promtool prometheus-alertmanager:amtool \
    chromium:chromium tcpdump:tcpdump procps:pgrep vde2:wirefilter "$@"
  install_s3_clients
  install_seaweedfs || say "The tests with a customer's own bucket will fail. Put SeaweedFS's weed on the PATH, or install micromamba, which fetches it."
  # `vms enable` downloads the kernel that the package lists name, and the archive keeps only recent ones.
  ! command -v apt-get >/dev/null || flock /var/lib/dpkg apt-get -qq update || say "The package lists could not be updated."
}

# usage: use_binaries [DIR]   DIR has the executables of etcd and Kubernetes
use_binaries() {
  local binaries
  if [ -n "${1:-}" ]; then binaries=$(realpath "$1"); else binaries=$(upstream_binaries); fi
  [ -z "$binaries" ] || properties+=("-Dstatemesh.binaries=$binaries")
}

use_oldest_binaries() {
  local binaries
  binaries=$(upstream_kubernetes=$upstream_kubernetes.0 upstream_binaries)
  [ -z "$binaries" ] || properties+=("-Dstatemesh.binaries.oldest=$binaries")
}

use_current_runtime() {
  local binaries
  binaries=$(upstream_runtime_suite=$current_runtime_suite upstream_binaries)
  [ -z "$binaries" ] || properties+=("-Dstatemesh.binaries.runtime=$binaries")
}

# Only conda-forge packages OpenTofu and its Kubernetes provider.
use_opentofu() {
  local folder=$root/.build/opentofu
  [ -x "$folder/bin/tofu" ] || conda_environment "$folder" opentofu=1.11 terraform-provider-kubernetes=3.1.0 \
    || say "The test of OpenTofu will fail. Install micromamba, which fetches it."
  properties+=("-Dstatemesh.opentofu=$folder")
}

use_release() {
  local release
  release=$(packaged_release) || exit
  properties+=("-Dstatemesh.release=$release")
}

# Installs the package into a Debian image once, which each test of bare machines would otherwise do for itself.
use_machine_image() {
  local work=$root/.build/machine-image
  say "Building the image of the bare machines."
  rm -rf "$work"; mkdir -p "$work"
  "$root/tests/acceptance/machines/machine" "$work" image >&2 || fail "The image of the bare machines could not be built."
  properties+=("-Dstatemesh.image=$work/image")
}

# usage: suite NAME TAGS [--resume] [CLASS...]   or   suite NAME TAGS MAVEN_ARG...
# TAGS is a JUnit tag expression. A CLASS is a simple name, and Outer.Inner selects a nested class.
suite() {
  local name=$1 tags=$2 results=$root/.build/suites/$1 resume='' classes folder class count=0; shift 2
  [ "${1:-}" != --resume ] || { resume=yes; shift; }
  if [[ ${1:-} == -* ]]; then
    [[ $name == contract || ($* == *-Dtest=* && $* != *Upgrade*) ]] || use_release
    reported run_tests -fae -Dtiers.included="$tags" -Dtiers.excluded= "${properties[@]}" "$@"
    return
  fi
  compile_tests || return
  classes=$(suite_classes "$tags" "$@") || return
  [ -n "$resume" ] || [ $# -gt 0 ] || rm -rf "$results"
  [[ $classes != *UpgradeTest* ]] || use_release
  [[ $classes != *RollingUpgradeTest* ]] || { install_packages "${repository_packages[@]}"; use_oldest_binaries; }
  [[ $classes != *OutsideClientsTest* ]] || use_opentofu
  [[ $classes != *UntrustedCodeTest* ]] || use_current_runtime
  [[ $classes != *MachinesTest* && $classes != *GuestNodeTest* && $classes != *PackageUpgradeTest* ]] || use_machine_image
  while read -r folder class; do
    count=$((count + 1))
    [ -z "$resume" ] || ! has_passed "$results/$class" || continue
    say "[$count/$(wc -l <<<"$classes")] ${class##*.}"
    run_class "$folder" "$class" "$tags" "$results/$class" > /dev/null
    has_passed "$results/$class" || say "${class##*.} FAILED. Its output is in ${results#"$root"/}/$class/output.txt."
  done <<<"$classes"
  summarise_classes "$results" "$classes" || { say "To run only what has not passed: ./build $name --resume"; return 2; }
}

# usage: suite_classes TAGS [CLASS...]   prints `FOLDER CLASS` for the named classes, or for each class that has a test with these tags
suite_classes() {
  local tags=$1 all='' folder name found; shift
  for folder in $(all_modules); do
    grep -rqsF "@Tag(\"${tags%% *}\")" "$root/$folder/src/test/java" || continue
    [ $# = 0 ] || [ -n "$(for name; do find "$root/$folder/src/test/java" -name "${name%%.*}.java"; done)" ] || continue
    found=$(junit "$folder" discover --scan-classpath="$root/$folder/target/test-classes" --include-tag="$tags" --details=flat) || return
    # The segment after the engine names the class, but its type differs for a parameterized class.
    all+=$(sed -nE "s#.*\[engine:junit-jupiter\]/\[[^:]+:([^]]+).*#$folder \1#p" <<<"$found" | sort -u)$'\n'
  done
  [ $# -gt 0 ] || grep . <<<"$all" || fail "No test has the tags '$tags'."
  for name; do
    found=$(grep -E "\.${name%%.*}$" <<<"$all") || fail "This suite has no class ${name%%.*}. docs/internals/testing.md says which suite runs what." 1
    if [[ $name == *.* ]]; then echo "$found\$${name#*.}"; else echo "$found"; fi
  done
}

# usage: run_class FOLDER CLASS TAGS RESULT_FOLDER   prints the output, and writes `PASSED FAILED SECONDS COMMIT` into RESULT_FOLDER/result
run_class() {
  local started=$SECONDS status=0 passed failed selector=class:$2
  [[ $2 != *\$* ]] || selector="uid:[engine:junit-jupiter]/[class:${2//\$/]/[nested-class:}]"
  rm -rf "$4"; mkdir -p "$4"
  timeout=$class_timeout_seconds junit "$1" execute --select="$selector" --include-tag="$3" --details=tree --reports-dir="$4" 2>&1 \
    | tee "$4/output.txt" || status=$?
  passed=$(sed -nE 's/^\[ +([0-9]+) tests successful +\]$/\1/p' "$4/output.txt")
  failed=$(sed -nE 's/^\[ +([0-9]+) tests failed +\]$/\1/p' "$4/output.txt")
  # A class can also fail in its setup or teardown, exceed the time limit, or run no test. Only the selected journeys may all be on the other engine.
  [ "${passed:-0}" != 0 ] || [ "$3" = journeys ] || status=1
  [ "$status" = 0 ] || [ "${failed:-0}" != 0 ] || failed=1
  echo "${passed:-0} ${failed:-0} $((SECONDS - started)) $(current_commit)" > "$4/result"
}

current_commit() { git -C "$root" describe --always --dirty 2>/dev/null || true; }

has_passed() { grep -qsE '^[1-9][0-9]* 0 ' "$1/result"; }

# usage: summarise_classes RESULTS_FOLDER CLASSES   prints the failed tests, a line for each class and `N passed, N failed`, and fails if a test failed or none ran
summarise_classes() {
  local class names
  mapfile -t names < <(cut -d ' ' -f 2 <<<"$2")
  for class in "${names[@]}"; do find "$1/$class" -name 'TEST-*.xml' -print0; done | list_failures
  for class in "${names[@]}"; do echo "${class##*.} $(< "$1/$class/result")"; done | awk -v current="$(current_commit)" '
    $5 != current { earlier++ }
    { printf "%-32s %5d passed %s %6d s  %s\n", $1, $2, $3 ? sprintf("%3d failed", $3) : "          ", $4, $5; passed += $2; failed += $3 }
    END {
      if (earlier) printf "%d of these classes ran on other code than %s. A run without --resume repeats them.\n", earlier, current
      printf "%d passed, %d failed\n", passed, failed
      exit failed > 0 || passed == 0
    }'
}

# usage: journeys [--engine ENGINE | --zone DIR] [--faults[=NAMES] | --no-faults] [--finish=NAMES] [--binaries DIR] [--user-namespaces] [NAME...]
journeys() {
  local engine='' zone='' faults='' binaries='' runtime='' selected=() classes='' class results=$root/.build/suites/journeys
  while [ $# -gt 0 ]; do
    case $1 in
      --engine | --zone | --binaries) [ $# -gt 1 ] || fail "$1 needs a value." 1; printf -v "${1#--}" %s "$2"; shift ;;
      --faults) faults=all ;;
      --faults=?*) faults=${1#*=} ;;
      --no-faults) faults=none ;;
      --finish=?*) properties+=("-Dstatemesh.finish=${1#*=}") ;;
      --user-namespaces) runtime=$current_runtime_suite; properties+=(-Dstatemesh.userNamespaces=true) ;;
      -*) fail "There is no option '$1'. Run ./build help." 1 ;;
      *) selected+=("$1") ;;
    esac
    shift
  done
  [[ -z $binaries || -z $runtime ]] || fail "--binaries and --user-namespaces both choose the container runtime. Use only one of them." 1
  if [ -n "$zone" ]; then
    [ -r "$zone/zone.json" ] || fail "--zone: '$zone' is not the folder of a zone that \`statemesh up\` started, such as ~/.statemesh/local-1." 1
    [ ${#selected[@]} -gt 0 ] || fail "--zone needs the names of journeys, such as volumes. docs/reference/support-matrix.md lists them." 1
    if [ -d "$zone/nodes/control-1" ]; then engine=kubernetes; else engine=embedded; fi
    properties+=("-Dstatemesh.zone=$(realpath "$zone")")
    faults=${faults:-none}
  fi
  case $engine in
    '') classes='RegionJourneysTest KubernetesJourneysTest' ;;
    embedded) classes=RegionJourneysTest ;;
    kubernetes) classes=KubernetesJourneysTest ;;
    *) fail "--engine: '$engine' is neither embedded nor kubernetes." 1 ;;
  esac
  prepare_journeys
  [ "$engine" = embedded ] || upstream_runtime_suite=$runtime use_binaries "$binaries"
  properties+=("-Dstatemesh.faults=${faults:-all}" "-Dstatemesh.journeys=$(IFS=,; echo "${selected[*]}")")
  compile_tests -pl acceptance -am || return
  classes=$(for class in $classes; do echo "tests/acceptance net.statemesh.acceptance.journeys.$class"; done)
  while read -r _ class; do
    say "Starting ${class##*.}."
    # JUnit's own tree and stack traces would repeat the progress lines, so they are only in the output file.
    run_class tests/acceptance "$class" journeys "$results/$class" | sed -un '/^SLF4J/d; /^╷$/,$!p'
  done <<<"$classes"
  summarise_classes "$results" "$classes"
}
