# Builds a script, and saves the command line that starts it. Sourced by start.sh.
# The kit and its tests are compiled by lib/compile/incremental, into a cache that all checkouts of this user share.

compile_builder() { # JAR, which appears atomically
  local classes=$1.$$ code
  mkdir -p "$classes" &&
    build_tool "$JAVA_HOME/bin/javac" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -g -parameters -proc:none \
      -cp "$classes" -d "$classes" "$root"/lib/compile/incremental/*.java &&
    build_tool "$JAVA_HOME/bin/jar" cfM "$classes.jar" -C "$classes" . &&
    { [ -s "$1" ] || mv "$classes.jar" "$1"; }
  code=$?
  rm -rf "$classes" "$classes.jar"
  return $code
}

build_incrementally() { # SCRIPT [DEPENDENT]; prints the class path. See compile.incremental.BuildCommand.
  local digest builder archive code
  digest=$(cat "$JAVA_HOME/release" "$root"/lib/compile/incremental/*.java | cksum)
  builder=$builds_dir/builder-${digest// /-}.jar
  [ -s "$builder" ] || compile_builder "$builder" >&2 || return
  archive=-XX:SharedArchiveFile=$builder.jsa # of javac's classes; the first build writes it, if the JDK has a base for it
  if ! [ -f "$builder.jsa" ] && [ -f "$JAVA_HOME/lib/server/classes.jsa" ]; then
    archive=-XX:ArchiveClassesAtExit=$builder.$$.jsa
  fi
  build_tool "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseParallelGC -Xms600m -XX:-UsePerfData -Xlog:disable \
    -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Duser.language=en -Duser.country=US \
    "$archive" -cp "$builder" compile.incremental.BuildCommand "$self" "$builds_dir" "$@" </dev/null
  code=$?
  if [ -f "$builder.$$.jsa" ]; then
    if [ $code -eq 0 ]; then mv -f "$builder.$$.jsa" "$builder.jsa"; else rm -f "$builder.$$.jsa"; fi
  fi
  return $code
}

supply_kit() { # SCRIPT_OR_ALIAS that JBang is about to build, so that it need not compile the kit
  build_incrementally "$kit" "$1" >/dev/null || exit
}

command_from_own_build() { # SCRIPT [JVM_OPTION...]; sets $java_command
  local class_path
  class_path=$(build_incrementally "$1") || exit
  shift
  set -f
  java_command=("$JAVA_HOME/bin/java" ${1+"$@"}
    $(sed -n 's/^run.runtimeoption=\([[:print:]]*\).*/\1/p' "$root/jbang.properties") -classpath "$class_path")
  set +f
}

# JBang keeps using a script's jar while the script is unchanged, whatever has become of lib/.
remove_stale_script_jar() {
  local word
  for word in ${java_command[@]+"${java_command[@]}"}; do
    case ${word%%:*} in */"${script##*/}".*/*.jar) rm -f "${word%%:*}" ;; esac
  done
}

command_from_jbang() { # sets $java_command to what JBang prints for $script
  local output code printed word previous=
  refuse_if_moved "$script"
  [ -z "$uses_kit" ] || supply_kit "$script"
  [ -n "$kit_starts_it" ] || remove_stale_script_jar
  output=$(run_jbang_alone "$script")
  code=$?
  [ $code -eq 255 ] || exit_like_jbang $code "$output"
  eval "printed=($output)"
  [ -z "$kit_starts_it" ] || unset "printed[${#printed[@]}-1]" # the main class
  java_command=()
  for word in "${printed[@]}"; do
    # A class archive for each script takes longer to write than it saves.
    case $word in -XX:SharedArchiveFile=* | -XX:ArchiveClassesAtExit=*) continue ;; esac
    if [ -n "$kit_starts_it" ]; then # other scripts share the command, so it loses this one's jar and options
      [ "$previous" != -classpath ] || word=${word#*:}
      case " $jvm_options " in *" $word "*) continue ;; esac
    fi
    java_command+=("$word")
    previous=$word
  done
}

build_and_save() { # sets $java_command
  local text
  trap 'rm -f "$saved.$$" "$saved.$$.time"' EXIT
  : 2>/dev/null >"$saved.$$.time" # the saved command is as old as the sources that the build saw
  if [ -n "$kit_starts_it" ] && [ -z "$libraries" ]; then command_from_own_build "$kit"; else command_from_jbang; fi
  text=$(printf '%s\n' "$saved_key" "${java_command[@]}")
  if [ -n "$libraries" ] || [ "$text" != "$(cat "$saved" 2>/dev/null)" ]; then rm -rf "$saved.cache"; fi
  { printf '%s\n' "$text" >"$saved.$$" && touch -r "$saved.$$.time" "$saved.$$" && mv "$saved.$$" "$saved"; } 2>/dev/null
  rm -f "$saved.$$" "$saved.$$.time"
  trap - EXIT
}
