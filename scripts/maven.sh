# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154,SC2034
# Runs Maven. The caller has run `set_up`.

# Maven's own -q hides why something does not compile.
quiet=-Dorg.slf4j.simpleLogger.defaultLogLevel=warn

# usage: fetched_jar GROUP:ARTIFACT:VERSION[:jar:CLASSIFIER]   prints the path of a self-contained tool, which is downloaded once
fetched_jar() {
  local folder=$root/.build/tools/${1//:/-}
  compgen -G "$folder/*.jar" \
    || { run_mvn -q -N "$dependency_plugin:copy" -Dartifact="$1" -DoutputDirectory="$folder" >&2 && compgen -G "$folder/*.jar"; }
}

# Prints the class path of the linters. On Maven's own class path they load and warm up once instead of twice for each module, which saves
# two of five minutes of CPU time.
linter_path() {
  local list=$root/.build/linter.classpath
  [ "$list" -nt "$root/pom.xml" ] || "$maven_home/bin/mvn" -q -f "$root/.mvn/linter" "$dependency_plugin:build-classpath" \
    -DincludeScope=runtime -Dmdep.outputFile="$list" -Dmdep.regenerateFile=true >&2 || return
  cat "$list"
}

# usage: run_mvn ARG...   modules may be named by artifact id (`-pl zone,api`). Maven's start script takes no class path, so this replaces it.
# Every caller builds up to the phase `package`: Maven recompiles everything when modules see each other as folders in one run and as jars in the next.
run_mvn() {
  local each before='' arguments=() options class_path
  for each; do
    case $before in -pl | --projects) each=$(sed -E 's#(^|,)([!+-]?)#\1\2:#g; s#:([^,]*/|:)#\1#g' <<<"$each") ;; esac
    arguments+=("$each"); before=$each
  done
  class_path=$(echo "$maven_home"/boot/plexus-classworlds-*.jar)
  [[ " $* " != *' -Plint '* ]] || class_path+=:$(linter_path) || return
  mapfile -t options < <(tr -s ' ' '\n' <"$root/.mvn/jvm.config")
  # shellcheck disable=SC2086 # MAVEN_OPTS holds several options
  (cd "$root" && exec "$JAVA_HOME/bin/java" "${options[@]}" ${MAVEN_OPTS:-} -classpath "$class_path" -Dclassworlds.conf="$maven_home/bin/m2.conf" \
    -Dmaven.home="$maven_home" -Dmaven.multiModuleProjectDirectory="$root" org.codehaus.plexus.classworlds.launcher.Launcher "${arguments[@]}")
}

# Filters Maven's output: it keeps warnings and errors, and prints a line when a module's compilation or tests start.
maven_progress() {
  sed -unE '
    # Modules that contain only tests cause these warnings.
    /^\[WARNING\] (JAR will be empty|I\/O error reading dependency state)/ d
    # The dependency plugin reports each jar that it copies again.
    /^\[WARNING\] Overwriting / d
    /^\[(WARNING|ERROR)\]/,/^\[INFO\]/ { /^\[INFO\]/! p }
    s/^\[INFO\] Building ([a-z-]+) [^ ]+ +\[([0-9]+)\/([0-9]+)\]$/build: [\2\/\3] \1/p
    /^\[INFO\] --- surefire:[^ ]+:test / h
    /^\[INFO\]  T E S T S/ { g; s/.* @ ([^ ]+) ---$/build: Testing \1./p }'
}

# usage: build_without_lint MODULE [ARG...]   builds a module and its dependencies below target/packaging, without their tests
build_without_lint() {
  rm -rf "$root/$(module_folder "$1")/target/packaging/lib" # Otherwise the previous version of a library stays on the class path.
  run_mvn package -Dstatemesh.packaging -T 1C -pl "$1" -am "${@:2}" | maven_progress >&2
}

# usage: lint [MAVEN_ARG...]   checks the format, and compiles the sources and tests with Error Prone and NullAway
# Tests and packaging reuse its classes.
lint() {
  local stamps=$root/.build/lint status=0 compiler=''
  mkdir -p "$stamps"
  # The first run checks every source, which takes long enough to repay the JVM's optimizing compiler.
  [ -e "$stamps/ended" ] || compiler=-XX:TieredStopAtLevel=4
  rm -rf "$stamps/passed" "$root/product/launcher/target/lib"
  delete_classes_newer_than "$stamps/ended"
  touch "$stamps/started"
  MAVEN_OPTS="$compiler ${MAVEN_OPTS:-}" run_mvn package -Plint -T 1C -DskipTests "$@" | maven_progress >&2 || status=$?
  touch "$stamps/ended"
  [ "$status" = 0 ] || return "$status"
  [ $# -gt 0 ] || mv "$stamps/started" "$stamps/passed"
  say "The format check, Error Prone and NullAway found nothing."
}

# usage: delete_classes_newer_than FILE   Maven would not compile them again, so the linters would miss their sources.
delete_classes_newer_than() {
  local folder
  for folder in "$root"/*/*/target/{classes,test-classes}; do
    [ -d "$folder" ] || continue
    if [ ! -e "$1" ] || [ -n "$(find "$folder" -name '*.class' -newer "$1" -print -quit)" ]; then find "$folder" -name '*.class' -delete; fi
  done
}

# usage: build_libraries [MAVEN_ARG...]   sets `libraries` to a folder with the product's jars. The caller has sourced product.sh.
build_libraries() {
  libraries=$root/product/launcher/target/lib
  if [ $# -gt 0 ] || [ ! -d "$libraries" ] || has_changed_since "$root/.build/lint/passed"; then
    libraries=$root/product/launcher/target/packaging/lib
    build_without_lint launcher "$@"
  fi
}

all_modules() { sed -nE 's#^ *<module>(.*)</module>$#\1#p' "$root/pom.xml"; }

# usage: module_folder MODULE   prints the folder of a module, which is named by its artifact id or its folder
module_folder() {
  if [[ $1 == */* && -f $root/$1/pom.xml ]]; then echo "${1%/}"
  else (cd "$root" && { grep -lxF "  <artifactId>$1</artifactId>" -- */*/pom.xml || compgen -G "*/$1/pom.xml" || true; } | xargs -r dirname); fi
}
