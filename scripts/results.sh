# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154
# Runs one step of a suite, and keeps its result in a folder. The caller has sourced reports.sh and tests.sh.
#
# The folder has the step's `output.txt`, a file `result` with `PASSED FAILED SECONDS COMMIT`, and the `seconds` of its last pass.

class_timeout_seconds=9000

# usage: run_class FOLDER CLASS TAGS RESULT_FOLDER   prints the output. CLASS is a simple name.
run_class() {
  local started=$SECONDS status=0 passed failed
  mkdir -p "$4"; rm -f "$4"/{result,TEST-*.xml}
  timeout=$class_timeout_seconds junit "$1" execute --scan-classpath="$root/$1/target/test-classes" --include-classname=".*\\.$2" --include-tag="$3" \
    --details=tree --reports-dir="$4" 2>&1 | tee "$4/output.txt" || status=$?
  passed=$(sed -nE 's/^\[ +([0-9]+) tests successful +\]$/\1/p' "$4/output.txt")
  failed=$(sed -nE 's/^\[ +([0-9]+) tests failed +\]$/\1/p' "$4/output.txt")
  # A class can also fail in its setup or teardown, exceed the time limit, or run no test. Only the selected journeys may all be on the other engine.
  [ "${passed:-0}" != 0 ] || [ "$3" = journeys ] || status=1
  [ "$status" = 0 ] || [ "${failed:-0}" != 0 ] || failed=1
  write_result "$4" "${passed:-0}" "${failed:-0}" $((SECONDS - started))
}

# usage: run_command RESULT_FOLDER COMMAND...   A command counts as one test.
run_command() {
  local started=$SECONDS failed=0
  mkdir -p "$1"
  "${@:2}" > "$1/output.txt" 2>&1 < /dev/null || failed=1
  write_result "$1" $((1 - failed)) "$failed" $((SECONDS - started))
}

# usage: write_result RESULT_FOLDER PASSED FAILED SECONDS
write_result() {
  echo "$2 $3 $4 $(current_commit)" > "$1/result"
  ! has_passed "$1" || echo "$4" > "$1/seconds"
}

current_commit() { git -C "$root" describe --always --dirty 2>/dev/null || true; }

has_passed() { grep -qsE '^[1-9][0-9]* 0 ' "$1/result"; }

# usage: summarise_results RESULTS_FOLDER STEP...   prints the failed tests, a line for each step and `N passed, N failed`
# It fails if a test failed, a step has no result, or no test ran.
summarise_results() {
  local step
  for step in "${@:2}"; do find "$1/$step" -name 'TEST-*.xml' -print0 2>/dev/null || true; done | list_failures
  for step in "${@:2}"; do echo "$step $(cat "$1/$step/result" 2>/dev/null || echo 0 1 0)"; done | awk '
    { printf "%-44s %5d passed %s %6d s  %s\n", $1, $2, $3 ? sprintf("%3d failed", $3) : "          ", $4, $5; passed += $2; failed += $3 }
    END { printf "%d passed, %d failed\n", passed, failed; exit failed > 0 || passed == 0 }'
}
