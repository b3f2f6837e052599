# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154,SC2034
# Runs Maven. The caller has run `set_up` and sourced product.sh.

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
  [[ " $* " != *' -Dstatemesh.lint '* ]] || class_path+=:$(linter_path) || return
  mapfile -t options < <(tr -s ' ' '\n' <"$root/.mvn/jvm.config")
  # shellcheck disable=SC2086 # MAVEN_OPTS holds several options
  (cd "$root" && exec "$JAVA_HOME/bin/java" "${options[@]}" ${MAVEN_OPTS:-} -classpath "$class_path" -Dclassworlds.conf="$maven_home/bin/m2.conf" \
    -Dmaven.home="$maven_home" -Dmaven.multiModuleProjectDirectory="$root" org.codehaus.plexus.classworlds.launcher.Launcher "${arguments[@]}")
}

# Filters Maven's output: it keeps warnings and errors, and prints a line when a module's build starts.
maven_progress() {
  sed -unE '
    # Modules that contain only tests cause these warnings.
    /^\[WARNING\] (JAR will be empty|I\/O error reading dependency state)/ d
    # The dependency plugin reports each jar that it copies again.
    /^\[WARNING\] Overwriting / d
    /^\[(WARNING|ERROR)\]/,/^\[INFO\]/ { /^\[INFO\]/! p }
    s/^\[INFO\] Building ([a-z-]+) [^ ]+ +\[([0-9]+)\/([0-9]+)\]$/build: [\2\/\3] \1/p'
}

# Lint, tests and packaging share each module's `target` folder. This file is as old as the last build of all modules with their tests.
compiled_stamp=$root/.build/compiled

# Succeeds if no source has changed since that build. Maven needs half a minute to find that out.
is_compiled() {
  [ -e "$compiled_stamp" ] && [ -d "$root/product/launcher/target/lib" ] && ! has_changed_since "$compiled_stamp" \
    && [ -z "$(find "$root"/*/*/{pom.xml,src} -newer "$compiled_stamp" -print -quit 2>/dev/null)" ]
}

# usage: compile FOLDERS [MAVEN_ARG...]   compiles these modules and their dependencies with their tests, and prints Maven's output
compile() {
  local folders started=$compiled_stamp.started
  read -ra folders <<<"${1//$'\n'/ }"
  mkdir -p "${started%/*}"; touch "$started"; rm -f "$compiled_stamp"
  delete_copied_libraries
  run_mvn package -T 1C -Pcheck -pl "$(IFS=,; echo "${folders[*]}")" -am "${@:2}" || return
  [ ${#folders[@]} != "$(all_modules | wc -l)" ] || mv "$started" "$compiled_stamp"
}

# usage: ensure_compiled [FOLDERS]   The default is all modules.
ensure_compiled() { is_compiled || compile "${1:-$(all_modules)}" | maven_progress >&2; }

# usage: compile_without_tests MODULE [MAVEN_ARG...]
compile_without_tests() {
  [ $# -gt 1 ] || ! is_compiled || return 0
  rm -f "$compiled_stamp"
  delete_copied_libraries
  run_mvn package -Dstatemesh.packaging -T 1C -pl "$1" -am "${@:2}" | maven_progress >&2
}

# Otherwise the previous version of a library would stay on the class path.
delete_copied_libraries() { rm -rf "$root"/*/*/target/lib; }

# usage: lint FOLDERS   checks the format of these modules, and compiles them with Error Prone and NullAway. An empty list means all.
# The same run compiles the other modules without the linters, so that tests and packaging compile nothing again.
lint() {
  local folders folder status=0 compiler=''
  mapfile -t folders <<<"${1:-$(all_modules)}"
  rm -f "$root"/*/*/target/lint.selected
  for folder in "${folders[@]}"; do
    mkdir -p "$root/$folder/target"
    delete_unlinted_classes "$root/$folder/target"
    touch "$root/$folder/target/lint.selected"
  done
  # The first build compiles every source, which takes long enough to repay the JVM's optimizing compiler.
  [ -d "$root/product/launcher/target/classes" ] || compiler=-XX:TieredStopAtLevel=4
  MAVEN_OPTS="$compiler ${MAVEN_OPTS:-}" compile "$(all_modules)" -Dstatemesh.lint | maven_progress >&2 || status=$?
  for folder in "${folders[@]}"; do touch "$root/$folder/target/lint.ended"; done
  [ "$status" = 0 ] || return "$status"
  say "The format check, Error Prone and NullAway found nothing in ${#folders[@]} modules."
}

# usage: delete_unlinted_classes TARGET_FOLDER   Maven would not compile them again, so the linters would miss their sources.
delete_unlinted_classes() {
  local folder
  for folder in "$1"/{classes,test-classes}; do
    [ -d "$folder" ] || continue
    if [ ! -e "$1/lint.ended" ] || [ -n "$(find "$folder" -name '*.class' -newer "$1/lint.ended" -print -quit)" ]; then find "$folder" -name '*.class' -delete; fi
  done
}

all_modules() { sed -nE 's#^ *<module>(.*)</module>$#\1#p' "$root/pom.xml"; }

# usage: module_folder MODULE   prints the folder of a module, which is named by its artifact id or its folder
module_folder() {
  if [[ $1 == */* && -f $root/$1/pom.xml ]]; then echo "${1%/}"
  else (cd "$root" && { grep -lxF "  <artifactId>$1</artifactId>" -- */*/pom.xml || compgen -G "*/$1/pom.xml" || true; } | xargs -r dirname); fi
}

# usage: module_folders MODULE...   does the same for several modules, and fails if one does not exist
module_folders() {
  local name
  for name; do module_folder "$name" | grep . || fail "There is no module '$name'. ARCHITECTURE.md lists the modules." 1; done
}
