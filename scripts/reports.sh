# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154
# Summarises JUnit's reports. The caller sets `root` to the checkout.

# usage: reports_since FILE   prints the reports that are newer than FILE
reports_since() { find "$root"/*/*/target/test-reports -name 'TEST-*.xml' -newer "$1" -print0 2>/dev/null || true; }

# usage: summarise FILE   prints the output of failed tests, a line for each module and `N passed, N failed`, and fails if a test failed
summarise() {
  local marker
  for marker in "$root"/*/*/target/test-reports/failed; do
    [ ! "$marker" -nt "$1" ] || { echo "--- the end of ${marker%/*}/output.txt:"; tail -n 60 "${marker%/*}/output.txt"; }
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

# Prints the 50 classes whose test methods took longest in each module's last run.
slowest_classes() {
  grep -sHo '<testcase [^>]*>' "$root"/*/*/target/test-reports/TEST-*.xml \
    | sed -nE "s#^$root/(.*)/target/.* classname=\"([a-z0-9]+\.)*([^\"\$]+)[^\"]*\" time=\"([0-9.,]+)\".*#\4 \1 \3#p" | tr -d , \
    | awk '{ seconds[$2 " " $3] += $1 } END { for (class in seconds) printf "%7.1f s  %s\n", seconds[class], class }' | sort -rn | sed -n 1,50p \
    || fail "There are no reports. Run ./build test first." 1
}

# usage: omissions FOLDERS EXCLUDED_TAGS   counts the classes below FOLDERS that have one of the tags, and names the command that runs them
omissions() {
  local tag count reason
  for tag in ${2//|/ }; do
    # shellcheck disable=SC2086 # a list of folders
    count=$(cd "$root" && grep -rlx --include='*Test.java' --exclude-dir={target,node_modules} " *@Tag(\"$tag\")" $1 | wc -l) || continue
    case $tag in
      slow) reason='are slow (./build test --slow)' ;;
      soak) reason='repeat or observe for a long time (./build soak)' ;;
      conformance) reason='need the public test vectors in ../shared/vectors (./build test -Dstatemesh.vectors=DIR)' ;;
      *) reason='need root or further programs (./build verify)' ;;
    esac
    echo "Left out: the tests tagged '$tag' in $count classes, which $reason."
  done
}
