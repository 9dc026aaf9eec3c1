# Runs JBang, Maven and javac. Sourced by ./jbang.

# Of JVM options, prints the system properties, such as a proxy. Other options are meant for the user's own programs,
# and can keep a build tool from starting.
system_properties() { # OPTIONS
  local word
  set -f
  for word in $1; do
    case $word in
      -Duser.* | ?-Duser.*) ;;
      -D* | \"-D*\" | \'-D*\') printf '%s ' "$word" ;;
    esac
  done
}

build_tool() ( # COMMAND...
  JAVA_TOOL_OPTIONS=$(system_properties "${JAVA_TOOL_OPTIONS:-}")${override_home:+"'-Duser.home=$home'"}
  JDK_JAVA_OPTIONS=$(system_properties "${JDK_JAVA_OPTIONS:-}")
  _JAVA_OPTIONS=$(system_properties "${_JAVA_OPTIONS:-}")
  for variable in JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; do
    if [ -n "${!variable}" ]; then export "$variable"; else unset "$variable"; fi
  done
  unset JDK_JAVAC_OPTIONS
  exec "$@"
)

is_terminal=0 # JBang itself only sees a pipe
[ ! -t 1 ] || is_terminal=1

# To run a script, JBang prints its command line and exits with 255.
run_jbang() { # ARGUMENT...
  local flags=(-XX:TieredStopAtLevel=1 "-XX:SharedArchiveFile=$boot_dir/jbang.jsa" -Xshare:auto) no_tty=true
  [ "${1:-}" = info ] || flags+=(-XX:+AutoCreateSharedArchive) # writing the archive would double the time of a query
  [ ! -t 0 ] || no_tty=false
  CLICOLOR_FORCE=${CLICOLOR_FORCE:-$is_terminal} JBANG_RUNTIME_SHELL=bash JBANG_STDIN_NOTTY=$no_tty JBANG_LAUNCH_CMD=$0 \
    build_tool "$JAVA_HOME/bin/java" "${flags[@]}" -Xlog:disable -Xlog:all=off -Duser.language=en -Duser.country=US \
    ${JBANG_JAVA_OPTIONS:-} -cp "$jbang_jar" dev.jbang.Main ${1+"$@"}
}

# Two builds at once can leave an empty jar of lib/ in JBang's cache, or read half of its list of libraries.
run_jbang_alone() { # ARGUMENT...
  local lock=$boot_dir/build.lock message="jbang: waits for the end of another build of this user"
  [ -w "$boot_dir" ] || lock=/dev/null
  {
    if command -v flock >/dev/null; then
      flock -w 3 9 2>/dev/null || { echo "$message" >&2; flock 9; }
    elif command -v perl >/dev/null; then
      perl -MFcntl=:flock -e '
        open(my $lock, ">&=9") or exit;
        for (1 .. 30) { exit if flock($lock, LOCK_EX | LOCK_NB); select(undef, undef, undef, 0.1) }
        print STDERR "@ARGV\n";
        flock($lock, LOCK_EX)' "$message"
    fi
    run_jbang "$@"
  } 9>"$lock"
}

exit_like_jbang() { # EXIT_CODE OUTPUT
  [ -z "$2" ] || printf '%s\n' "$2"
  exit "$1"
}
