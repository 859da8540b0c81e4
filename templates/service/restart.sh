# Restarts a service in a detached process, which finishes even if the caller or the connection is lost. Sourced by service.sh.
# run/COMPONENT.restart identifies that process; run/COMPONENT.restart.end contains its exit status.

restart_timeout=3600 # seconds to keep waiting for the old process after reporting a timeout to the caller
follow_slack=30      # seconds to wait in addition to the stop and start timeouts

# end_restart: cancels a restart in progress. Killing it is safe: it only sequences the stop and the start, so neither is left half done.
end_restart() {
  tries=0
  while lives "$run.restart" && [ "$tries" -lt 50 ]; do
    kill -KILL "$owner" 2>/dev/null
    tries=$((tries + 1))
    nap
  done
  rm -f "$run.restart"
}

# restart SECONDS [WATCH_SECONDS]: runs the restart in a process that survives SIGHUP and a lost connection, and reports the result.
restart() {
  mkdir -p "$base/run" "$base/log"
  end_restart
  rm -f "$run.restart.end"
  # Do not stop the service if the following start could not be recorded.
  output=$({ printf '%s\n' begins >"$run.restart.err"; } 2>&1)
  [ -s "$run.restart.err" ] || {
    look
    report
    say "cannot write to $base/run, so the service was not stopped: ${output:-no space left}"
    exit 1
  }
  problem=$(ask_space_problem)
  [ -z "$problem" ] || {
    look
    report
    say "the service was not stopped, since it would then be $problem"
    exit 1
  }
  apart sh "$base/bin/service.sh" restarting "$base" "$component" "$@" >"$run.restart.out" 2>"$run.restart.err"
  follow "$1"
}

# follow SECONDS: waits until the restart finishes or reports a timeout, then prints its output and exits with its status.
follow() {
  clock
  began=$up
  begun=''
  until [ -e "$run.restart.end" ]; do
    clock
    [ $((up - began)) -lt $(($1 + start_deadline + follow_slack)) ] || break
    if lives "$run.restart"; then
      begun=yes
    elif [ -e "$run.restart.end" ]; then
      break
    elif [ -n "$begun" ] || [ $((up - began)) -ge "$start_deadline" ]; then
      break
    fi
    nap
  done
  code=''
  { read -r code <"$run.restart.end"; } 2>/dev/null
  cat "$run.restart.out" 2>/dev/null
  cat "$run.restart.err" >&2
  [ -z "$code" ] || exit "$code"
  say 'the restart was interrupted'
  exit 1
}

# restarting SECONDS [WATCH_SECONDS]: performs the restart. Leaves no .down file, which would keep the service stopped after a reboot.
restarting() {
  trap '' HUP
  exec 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
  process self || exit 1
  printf '%s %s %s\n' "$pid" "$start" "$boot" >"$run.restart.new" || exit 1
  mv -f "$run.restart.new" "$run.restart" || exit 1
  trap 'restart_ended $?; rm -f "$run.restart"' EXIT
  rm -f "$run.down"
  if ! await_end "$1" TERM; then
    report
    say "still running after $1 s: ${service:+process $service }${supervisor:+supervisor $supervisor }"
    [ -z "$frozen" ] || say "$frozen is suspended by a signal and will not exit until it receives SIGCONT or SIGKILL"
    say 'the service will be started again as soon as it exits'
    restart_ended 3
    await_end "$restart_timeout" TERM || exit 3
  fi
  rm -f "$run.failed"
  start_now "${2:-0}"
}

# restart_ended STATUS: records the exit status atomically, for the waiting caller and for later runs.
restart_ended() {
  printf '%s\n' "$1" >"$run.restart.end.new" && mv -f "$run.restart.end.new" "$run.restart.end"
}
