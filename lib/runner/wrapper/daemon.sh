# The client of runner.WarmJvm, the JVM that stays for the next command. Sourced by start.sh.
#
# A daemon waits at a channel: a folder with its pid and the named pipes in, out and err (runner.DaemonChannel).
# The channel of an idle daemon is called "open". A client takes the daemon by renaming that folder to its own pid.

channels=$state_dir/warm-$UID
daemon_options="-XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED -Duser.language=en -Duser.country=US"

is_daemon() { # PID; a pid file outlives its process, and pids are reused
  local word line=
  if [ -d /proc/self ]; then
    while IFS= read -r -d '' word; do line="$line $word"; done <"/proc/$1/cmdline"
  else
    line=$(ps -ww -o command= -p "$1")
  fi
  [[ $line == *" runner.WarmJvm $root $channels/"* ]]
}

has_daemon() { # CHANNEL; whether its daemon lives, and in the namespaces of this shell. Sets $daemon_pid.
  local namespace
  { read -r daemon_pid <"$1/pid" && kill -0 "$daemon_pid" && is_daemon "$daemon_pid"; } 2>/dev/null || return 1
  [ -d /proc/self/ns ] || return 0
  for namespace in pid mnt net user ipc uts; do
    [ "/proc/$daemon_pid/ns/$namespace" -ef "/proc/self/ns/$namespace" ] || return 1
  done
}

stop_idle_daemon() {
  [ -p "$channels/open/in" ] || return 0
  mv "$channels/open" "$channels/$$" && has_daemon "$channels/$$" && kill -9 "$daemon_pid"
  rm -rf "$channels/$$"
}

daemon_may_run() { # ARGUMENT...; the daemon itself also declines a script that is not safe in it
  local word
  if [ "${CASEBOOK_WARM:-}" = no ]; then stop_idle_daemon 2>/dev/null; return 1; fi
  [ "${CI:-}" != true ] && [ -n "$suits_daemon" ] && [ -z "$libraries$override_home" ] || return 1
  for word in ${1+"$@"}; do
    case $word in
      --keep-running | --stop-at* | --watch | shell | @* | new | driver | edit | load | uninstall) return 1 ;;
    esac
  done
  for word in $jvm_options; do
    case " $daemon_options " in *" $word "*) ;; *) daemon_options="$daemon_options $word" ;; esac
  done
}

print_process_state() { # what a JVM cannot change once it runs, beside its environment
  local name value
  pwd -P
  ls -di .
  nice 2>/dev/null
  umask
  ulimit -a
  printf '%s\n' "$daemon_options" "${java_command[@]}"
  {
    while read -r name value; do
      case $name in Uid: | Gid: | Groups: | Cap* | Seccomp: | NoNewPrivs: | SigIgn: | Cpus_allowed:) echo "$value" ;; esac
    done </proc/self/status
    while read -r value; do echo "$value"; done </proc/self/cgroup
  } 2>/dev/null
}

print_request() { # TERMINAL ARGUMENT...; each word ends with a zero byte, and the environment with an empty word
  local name terminal=$1
  shift
  printf '%s\0' "$channel" "$(print_process_state)" "$terminal" "$script" $# ${1+"$@"}
  env -0 2>/dev/null || for name in $(compgen -e); do printf '%s=%s\0' "$name" "${!name-}"; done
  printf '\0'
}

exec_daemon() { # with the archive of the kit's classes, or else it lists its classes for one
  local file archive=$saved.cache/kit.jsa
  local flags=("-Dcasebook.image=$archive" -XX:-UsePerfData -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote)
  [[ "${JAVA_TOOL_OPTIONS:-} ${_JAVA_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}" == *GC* ]] || flags+=(-XX:+UseSerialGC)
  if [ -f "$archive" ]; then
    flags+=("-XX:SharedArchiveFile=$archive" -XX:ArchiveRelocationMode=0)
  elif ! [ -f "$saved.cache/archive.log" ] && mkdir -p "$saved.cache"; then
    flags+=("-XX:DumpLoadedClassList=$saved.cache/%p.classes")
  fi
  # The daemon must not inherit a lock or a pipe that others wait for. A redirection here would close the saved stderr.
  for file in /dev/fd/*; do
    case ${file##*/} in 0 | 1 | 2 | 255) ;; *) eval "exec ${file##*/}>&-" ;; esac
  done
  exec "${java_command[0]}" "${flags[@]}" $daemon_options "${java_command[@]:1}" runner.WarmJvm "$root" "$channel"
}

take_idle_daemon() {
  local tries=0
  # A channel with an answer is about to become free.
  while compgen -G "$channels/*/answer" >/dev/null && [ $((tries += 1)) -lt 20 ]; do sleep 0.05; done
  [ -p "$channels/open/in" ] && has_daemon "$channels/open" &&
    mv "$channels/open" "$channel" 2>/dev/null && has_daemon "$channel"
}

create_channel() {
  local old
  for old in "$channels"/*; do has_daemon "$old" || kill -0 "${old##*/}" 2>/dev/null || rm -rf "$old"; done
  daemon_pid=
  { mkdir -p "$channels" && chmod 700 "$channels" && mkdir "$channel" && mkfifo "$channel"/{in,out,err}; } 2>/dev/null &&
    [ -O "$channels" ]
}

# Sends the request, after starting a daemon unless $daemon_pid names one, and exits with the script's exit code.
# If the daemon declines, $answer is "another" for another daemon, or "fresh" for a JVM of the script's own.
ask_daemon() { # ARGUMENT...
  local terminal= signal= out_relay err_relay
  if [ $is_terminal = 1 ] && [ -t 0 ]; then terminal=$(tty); fi
  exec 3<>"$channel/in" 4<>"$channel/out" 5<>"$channel/err" 6<"$channel/out" 7<"$channel/err"
  # The relays outlive a signal to the whole group, so that they pass on the daemon's last lines.
  (trap '' INT TERM; exec cat) <&6 3>&- 4>&- 5>&- 6<&- 7<&- & out_relay=$!
  (trap '' INT TERM; exec cat) <&7 >&2 3>&- 4>&- 5>&- 6<&- 7<&- & err_relay=$!
  if [ -z "$daemon_pid" ]; then
    set -m # a process group of its own, since this shell forwards Ctrl-C
    (exec_daemon) </dev/null >&4 2>&5 & daemon_pid=$!
    set +m
    echo $daemon_pid >"$channel/pid"
  fi
  exec 4>&- 5>&- 6<&- 7<&-
  trap 'signal=130; kill -INT $daemon_pid' INT
  trap 'signal=143; kill -TERM $daemon_pid' TERM
  print_request "$terminal" ${1+"$@"} >&3
  while kill -0 $out_relay || kill -0 $err_relay; do wait $out_relay $err_relay; done 2>/dev/null

  answer=
  read -r answer 2>/dev/null <"$channel/answer"
  case $answer in
    another | fresh)
      exec 3>&-
      rm -rf "$channel"
      trap - INT TERM ;;
    '')
      rm -rf "$channel"
      [ -n "$signal" ] || echo "jbang: the JVM of $script was killed" >&2
      exit ${signal:-137} ;;
    *) exit "$answer" ;;
  esac
}

run_in_daemon() { # ARGUMENT...; returns only if no daemon can run the script
  local channel=$channels/$$ daemon_pid= answer=another
  if take_idle_daemon; then ask_daemon ${1+"$@"}; fi
  if [ "$answer" = another ] && create_channel; then ask_daemon ${1+"$@"}; fi
}
