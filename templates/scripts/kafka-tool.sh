# kafka-tool.sh KAFKA_DIR TOOLS_ENV SECONDS ARGUMENT...: prelude of every script that runs a Kafka tool. Leaves the ARGUMENTs for that
# script and provides `exec_tool`, `enforce_timeout` (limits a tool to SECONDS) and `conclude` (maps a tool's exit status).
# Prints the reason and exits with 75 if the tool could not run at all.
bin=$1/bin
tools_env=$2
seconds=$3
shift 3

could_not_run() {
  echo "$1" >&2
  exit 75
}

# Seconds since boot, because the wall clock can jump.
now() {
  read -r up rest </proc/uptime
  echo "${up%.*}"
}

if [ ! -d "$bin" ] || [ ! -r "$tools_env" ]; then could_not_run "$bin or $tools_env is missing"; fi
began=$(now)
# shellcheck source=/dev/null
. "$tools_env"
# The tools are short-lived, so using only the C1 compiler saves CPU time.
KAFKA_JVM_PERFORMANCE_OPTS="${KAFKA_JVM_PERFORMANCE_OPTS-} -XX:TieredStopAtLevel=1"
# If the login environment sets the same Java agent as the service, the agent would find its port in use.
unset KAFKA_OPTS

# exec_tool NAME ARGUMENT...: replaces this process with a tool of bin/, so call it in the background. On a file system that is mounted
# noexec, neither the tool's script nor kafka-run-class.sh, which it executes, can be executed. An interpreter can still read them.
exec_tool() {
  script=$bin/$1
  shift
  class=$(sed -n 's/^exec .*kafka-run-class\.sh"* \([A-Za-z][A-Za-z0-9_.]*\) .*/\1/p' "$script" 2>/dev/null)
  if [ -n "$class" ]; then
    script=$bin/kafka-run-class.sh
    set -- "$class" "$@"
  fi
  read -r shebang <"$script" || exit 127
  # The scripts of Apache's archives need bash.
  case $shebang in *bash*) exec bash "$script" "$@" ;; *) exec sh "$script" "$@" ;; esac
}

# enforce_timeout PID: terminates the tool after the timeout, even if this script has already exited. SIGTERM comes first, so that the Kafka
# 0.8 console consumer deletes its group from ZooKeeper.
enforce_timeout() {
  (
    left=$seconds
    while kill -0 "$1"; do
      [ "$left" -ne 0 ] || kill -TERM "$1"
      [ "$left" -gt -10 ] || kill -KILL "$1"
      sleep 1
      left=$((left - 1))
    done
  ) >/dev/null 2>&1 &
}

# conclude STATUS: exits after a tool has failed with STATUS. The exit code is 124 after a timeout, 75 if the tool did not start or was
# killed by another process, and STATUS otherwise.
conclude() {
  [ $(($(now) - began)) -lt "$seconds" ] || exit 124
  [ "$1" -le 128 ] || could_not_run "the tool was killed by signal $(($1 - 128)), which fams-ops did not send"
  case $1 in 126 | 127) could_not_run "the tool could not be started (exit code $1)" ;; esac
  exit "$1"
}
