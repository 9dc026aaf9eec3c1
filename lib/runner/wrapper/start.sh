# Starts a script with the least work. Sourced by ./jbang, with its arguments.
#
# The command line of a built script is saved in .cache/start/, and reused until one of its inputs changes.
# A single file that needs only the kit and libraries is not even built by JBang: runner.ScriptStart compiles and
# runs it, or the daemon does. Every other command goes to JBang.

kit=$root/lib/Casebook.java
state_dir=$root/.cache/start
[ -d "$state_dir" ] || mkdir -p "$state_dir" 2>/dev/null
if ! [ -w "$state_dir" ]; then # a read-only checkout
  state_dir=$boot_dir/start/${root//[^A-Za-z0-9]/_}
  mkdir -p "$state_dir" 2>/dev/null
fi
if [ -w "$boot_dir" ]; then builds_dir=$boot_dir/builds-$UID; else builds_dir=$jbang_cache/casebook-builds-$UID; fi
case $builds_dir in /*) ;; *) builds_dir=$PWD/$builds_dir ;; esac

. "$wrapper/build.sh"
. "$wrapper/daemon.sh"

# Reads the directives of $script. It sets $jvm_options, $libraries beside the kit, and these flags:
#   uses_kit       it depends on lib/Casebook.java
#   is_one_file    it has no //SOURCES
#   kit_starts_it  it asks for nothing that only JBang can do
#   suits_daemon   it is a case or the runner
#   is_moved       it is a copy whose path to the kit leads nowhere, so that JBang cannot build it
read_directives() {
  local line library path folder=.
  jvm_options= libraries= uses_kit= is_one_file=yes kit_starts_it=yes suits_daemon= is_moved=
  case $script in */*) folder=${script%/*} ;; esac
  set -f
  while IFS= read -r line || [ -n "$line" ]; do
    line=${line%$'\r'}
    case $line in
      "//JAVA 25+" | //MAIN* | //DESCRIPTION* | //DOCS* | //GAV*) ;;
      "//RUNTIME_OPTIONS "*) jvm_options="$jvm_options ${line#* }" ;;
      "//DEPS "*)
        for library in ${line#* }; do
          case $library in /*) path=$library ;; *) path=$folder/$library ;; esac
          if [ "$path" -ef "$kit" ]; then uses_kit=yes
          elif [[ $path == */lib/Casebook.java && ! -e $path ]]; then uses_kit=yes is_moved=yes
          else libraries="$libraries $library"; fi
        done ;;
      //SOURCES*)
        is_one_file= kit_starts_it=
        if (set +f; cd "$folder" && grep -qs '^//DEPS .*lib/Casebook\.java' ${line#* } /dev/null) >/dev/null; then uses_kit=yes; fi ;;
      "//SYSTEM "* | *"Case.run(args, "*) suits_daemon=yes ;;
      //JAVA* | //REPOS* | //FILES* | //MODULE* | //MANIFEST* | //CDS* | //PREVIEW* | //NOINTEGRATIONS* | \
        //COMPILE_OPTIONS* | //NATIVE_OPTIONS* | //JBANG_* | @Grab*) kit_starts_it= ;;
    esac
  done <"$script"
  set +f
  case $jvm_options in *[!A-Za-z0-9\ _.,:=/+@%-]*) kit_starts_it= ;; esac # such as quotes
  [ -n "$uses_kit" ] || kit_starts_it=
  if [ "$script" -ef "$root/run_all.java" ]; then suits_daemon=yes; fi
}

needs_kit() ( # WORD, which may be a script or an alias of this checkout
  case $1 in
    *.java) script=$1; [ -f "$1" ] && { read_directives; [ -n "$uses_kit" ] || [ "$1" -ef "$kit" ]; } ;;
    *) grep -qsF "\"$1\": {" "$root/jbang-catalog.json" && [[ $(pwd -P)/ == "$root"/* ]] ;;
  esac
)

refuse_if_moved() { # WORD that JBang is to build
  if (script=$1; [ -f "$1" ] && read_directives && [ -n "$is_moved" ]); then
    fail "JBang needs the path of the kit in $1: change its line to //DEPS $kit"
  fi
}

# JBang reuses the jar of any script with the same name and content, so the path in that jar may be stale.
script_property() {
  printf '%s\n' "-Dcasebook.script=$(CDPATH= cd -P -- "$(dirname -- "$script")" && pwd)/${script##*/}"
}

supply_kit_if_needed() { # JBANG_ARGUMENT...; sets $script if they name a file that uses the kit
  local word verb=
  script=
  for word in ${1+"$@"}; do
    case $verb,$word in
      ,run | ,build) verb=$word ;;
      *,-*) ;;
      ,info | ,alias | ,edit | ,init) return ;; # these name a script, but build nothing
      *)
        if needs_kit "$word"; then
          refuse_if_moved "$word"
          supply_kit "$word"
          case $word in *.java) script=$word ;; esac
          return
        fi
        case $word in *.java) return ;; esac ;; # any other word may be the value of an option
    esac
  done
}

hand_to_jbang() { # ARGUMENT...
  local output code runner=run_jbang
  supply_kit_if_needed ${1+"$@"}
  case ${1:-} in info | build) runner=run_jbang_alone ;; esac
  output=$($runner ${1+"$@"})
  code=$?
  [ $code -eq 255 ] || exit_like_jbang $code "$output"
  [ -n "$script" ] || eval "exec $output"
  eval "set -- $output"
  case $1 in java | */java) set -- "$1" "$(script_property)" "${@:2}" ;; esac
  exec "$@"
}

name_saved_command() { # sets the file $saved, its first line $saved_key, and $watched, whose edit outdates it
  local name
  saved_key="$JAVA_HOME ${JBANG_DIR:-} ${JBANG_CACHE_DIR:-} ${JBANG_REPO:-} $boot_dir$libraries"
  if [ -n "$kit_starts_it" ]; then # all scripts with the same libraries share it
    name=${libraries//[^A-Za-z0-9]/_}
    saved=$state_dir/kit${name:0:180} watched=$self
  else
    name=$(real_path "$script") name=${name//[^A-Za-z0-9]/_}
    [ ${#name} -le 180 ] || name=${name:${#name}-180}
    saved=$state_dir/$name watched=$script
  fi
}

sources_are_unchanged() { # by their ctime, which also shows an older file that was moved into place
  local links newer
  for links in -P -L; do # a link may be new, or its target
    newer=$(find $links "$watched" "$self" "$root/lib" "$root/jbang.properties" -cnewer "$saved" -print 2>/dev/null) &&
      [ -z "$newer" ] || return 1
  done
}

jars_are_unchanged() {
  local word previous= jar jars=()
  for word in "${java_command[@]}"; do
    if [ "$previous" = -classpath ]; then IFS=: read -ra jars <<<"$word"; fi
    previous=$word
  done
  for jar in ${jars[@]+"${jars[@]}"}; do
    [ -s "$jar" ] || return 1
    case $jar in
      "$builds_dir"/*) : >"${jar%/*}/used" ;; # keeps it in the cache
      *.java.*/*) ;;                          # built by JBang
      *) ! [ "$jar" -nt "$saved" ] || return 1 ;; # a library that was installed again
    esac
  done
}

load_saved_command() { # sets $java_command, and fails if that is out of date
  local key word
  java_command=()
  [ -n "$is_one_file" ] && [ -f "$saved" ] || return 1
  { IFS= read -r key; while IFS= read -r word; do java_command+=("$word"); done; } <"$saved"
  [ ${#java_command[@]} -gt 2 ] && [ "$key" = "$saved_key" ] && sources_are_unchanged && jars_are_unchanged
}

run_script() { # ARGUMENT...
  local java=("${java_command[0]}")
  [ -z "$override_home" ] || java+=("-Duser.home=$home")
  if [ -z "$kit_starts_it" ]; then
    [ -z "$uses_kit" ] || java+=("$(script_property)")
    exec "${java[@]}" "${java_command[@]:1}" ${1+"$@"}
  fi
  if daemon_may_run ${1+"$@"}; then run_in_daemon ${1+"$@"}; fi
  if [ -n "$suits_daemon" ] && [ -f "$saved.cache/kit.jsa" ]; then # the archive that a daemon has written
    java+=("-XX:SharedArchiveFile=$saved.cache/kit.jsa" "-Xlog:cds*=off" "-Xlog:aot*=off")
  fi
  set -f
  exec "${java[@]}" $jvm_options "${java_command[@]:1}" runner.ScriptStart "$root" "$script" ${1+"$@"}
}

# Runs a case that a stock JBang has started in the daemon, on JBang's build of the kit. See kit.DaemonHandover.
take_over() { # COUNT JAVA_COMMAND... SCRIPT ARGUMENT...; that command has COUNT words, and ends with CLASS_PATH MAIN
  local original=("${@:2:$1}") class_path=${*:$1:1} before=
  shift $(($1 + 1))
  script=$1
  shift
  read_directives
  class_path=${class_path#*:} # without the script's own jar
  java_command=("${original[0]}" -Xlog:disable -classpath "$class_path")
  saved=$state_dir/stock
  if [ -n "$kit_starts_it" ] && daemon_may_run ${1+"$@"}; then
    IFS= read -r before 2>/dev/null <"$saved"
    [ "$before" = "$class_path" ] || { rm -rf "$saved.cache"; printf '%s\n' "$class_path" 2>/dev/null >"$saved"; }
    run_in_daemon ${1+"$@"}
  fi
  exec "${original[0]}" "$(script_property)" "${original[@]:1}" ${1+"$@"}
}

[ "${1:-}" != --take-over ] || take_over "${@:2}"
[[ ${1:-} == *.java && -f $1 ]] || hand_to_jbang ${1+"$@"}
script=$1
shift
read_directives
name_saved_command
if [ "$script" -ef "$root/run_tests.java" ]; then
  command_from_own_build "$root/run_tests.java" $jvm_options
  run_script run_tests ${1+"$@"}
fi
load_saved_command || build_and_save
run_script ${1+"$@"}
