# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154
# Summarises JUnit's reports. The caller sets `root` to the checkout.

# usage: reports_since FILE   prints the reports that are newer than FILE
reports_since() { find "$root" -path '*/target/surefire-reports/TEST-*.xml' -newer "$1" -print0; }

# usage: summarise FILE   prints the output of failed tests, a line for each module and `N passed, N failed`, and fails if a test failed
summarise() {
  local log
  reports_since "$1" | xargs -0 -r grep -lE '<(failure|error)[ >]' | sed -E 's#TEST-([^/]*)\.xml$#\1-output.txt#' | while read -r log; do
    [ ! -s "$log" ] || { echo "--- the end of $log:"; tail -n 60 "$log"; }
  done
  reports_since "$1" | list_failures
  reports_since "$1" | xargs -0 -r grep -Ho -m1 '<testsuite [^>]*>' | sed -E "s#^$root/##; s#/target/[^:]*:# #" | awk '
    function attribute(name) { return match($0, " " name "=\"[0-9.]+") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : 0 }
    attribute("tests") + 0 > 0 { if (!($1 in tests)) modules[++n] = $1; tests[$1] += attribute("tests") - attribute("skipped"); bad[$1] += attribute("errors") + attribute("failures"); seconds[$1] += attribute("time") }
    END {
      for (i = 1; i <= n; i++) { r = modules[i]; printf "%-25s %6d passed %s %7.1f s\n", r, tests[r] - bad[r], bad[r] ? sprintf("%3d failed", bad[r]) : "          ", seconds[r]; all += tests[r]; failed += bad[r] }
      printf "%d passed, %d failed\n", all - failed, failed; exit failed > 0
    }'
}

# Reads the NUL-separated names of reports, and prints a line for each failed test with the start and the end of its message.
list_failures() {
  xargs -0 -r awk '
    function attribute(name,   rest) {
      if (!match($0, " " name "=\"")) return ""
      rest = substr($0, RSTART + RLENGTH); sub(/".*/, "", rest); gsub(/(&#10;|[ \t])+/, " ", rest); sub(/^ /, "", rest)
      gsub(/&quot;/, "\"", rest); gsub(/&lt;/, "<", rest); gsub(/&gt;/, ">", rest); gsub(/&apos;/, "\047", rest); gsub(/&amp;/, "\\&", rest)
      return length(rest) <= 700 ? rest : substr(rest, 1, 300) " [...] " substr(rest, length(rest) - 399)
    }
    /<testcase / { test = attribute("classname") "." attribute("name"); sub(/^([a-z0-9_]+\.)*/, "", test) }
    /<(failure|error)[ >]/ { print "failed: " test ": " attribute("message") }'
}

# usage: omissions FOLDERS EXCLUDED_TAGS SEEDS   names the test classes below FOLDERS that have one of the tags, and says why they were left out
omissions() {
  local tag classes reason
  for tag in ${2//,/ }; do
    # shellcheck disable=SC2086 # a list of folders
    classes=$(cd "$root" && grep -rlx --include='*Test.java' --exclude-dir=.build " *@Tag(\"$tag\")" $1 | sed -E 's#.*/(.*)\.java#\1#' | sort -u | paste -sd ' ') || continue
    case $tag in
      acceptance) reason='they need root and start real zones, containers or third-party clients (./build acceptance)' ;;
      kubernetes) reason='they need root and a real Kubernetes (./build contract)' ;;
      machines) reason='they need root and start control machines and enrolled nodes (./build machines)' ;;
      journeys) reason='they need root and start a region and a zone on upstream Kubernetes (./build journeys)' ;;
      slow) reason='they are the slowest seeded and vector tests (./build test --slow)' ;;
      conformance) reason='they need the public test vectors in ../shared/vectors, which are not part of the repository (./build conformance DIR)' ;;
      long) reason='each takes minutes (./build conformance, ./build acceptance)' ;;
    esac
    echo "Left out: the tests tagged '$tag', because $reason:"
    fold -s -w 130 <<<"$classes" | sed 's/^/  /'
  done
  [ "$3" = all ] || echo "Left out: nine tenths of the seeds of the long seeded tests, to save time (./build test --all-seeds)."
}
