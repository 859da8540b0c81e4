#!/bin/sh
# service.sh start BASE COMPONENT [WATCH_SECONDS]            starts the service if needed and checks that it stays up for WATCH_SECONDS
# service.sh stop BASE COMPONENT SECONDS [KILL_SECONDS]      stops it; with KILL_SECONDS, sends SIGKILL after SECONDS
# service.sh restart BASE COMPONENT SECONDS [WATCH_SECONDS]  restarts it, even if the caller disconnects
# service.sh status BASE COMPONENT                           prints its state
# service.sh boot BASE COMPONENT                             starts it after a reboot, unless the operator stopped it
# service.sh enlist BASE COMPONENT                           enables it at boot, without starting or stopping it
# service.sh renew BASE COMPONENT                            replaces a supervisor from an earlier release; the service keeps running
#
# Prints `state running|starting|orphan|stopped|failed`, `pid N`, `supervisor N` and `changed yes|no`. `start` also prints `files earlier`
# if the service was already running and its files have changed since it started.
# Exit codes: 0 success, 1 could not start, 2 invalid arguments, 3 still running after the timeout, 4 running without a supervisor.
set -u
[ $# -ge 3 ] || {
  echo 'usage: service.sh start|stop|restart|status|boot|enlist|renew BASE COMPONENT ...' >&2
  exit 2
}
verb=$1
base=$2
component=$3
shift 3
run=$base/run/$component
out=$base/log/$component.out
# shellcheck source=templates/service/process.sh
. "$base/bin/process.sh"
# shellcheck source=templates/service/boot.sh
. "$base/bin/boot.sh"
# shellcheck source=templates/service/restart.sh
. "$base/bin/restart.sh"

start_deadline=10 # seconds for the supervisor to record the process
term_every=2      # seconds between SIGTERMs; a shell can lose a signal that arrives during a fork
restart_wait=40   # seconds that a start waits for a restart in progress
changed=no

look() {
  supervisor='' service='' frozen=''
  # Check the service last: a supervisor stops its service before it exits, so this order never reports a false orphan.
  if lives "$run.pid"; then
    supervisor=$pid
    [ "$state" != T ] || frozen="the supervisor (pid $pid)"
  fi
  if lives "$run.child"; then
    service=$pid
    [ "$state" != T ] || frozen="the process (pid $pid)"
  fi
  recorded=$owner-$owner_start
  case ${supervisor:+s}${service:+p} in
    sp) now=running ;;
    s) now=starting ;;
    p) now=orphan ;;
    *) if [ -e "$run.failed" ]; then now=failed; else now=stopped; fi ;;
  esac
}

report() {
  printf 'state %s\n' "$now"
  [ -z "$service" ] || printf 'pid %s\n' "$service"
  [ -z "$supervisor" ] || printf 'supervisor %s\n' "$supervisor"
  printf 'changed %s\n' "$changed"
}

say() {
  printf '%s\n' "$1" >&2
}

# Seconds since boot, because the wall clock can jump.
clock() {
  read -r up rest </proc/uptime
  up=${up%%.*}
}

# Polls quickly for as long as a usual restart takes, then less often.
naps=0
nap() {
  naps=$((naps + 1))
  if [ "$naps" -lt 60 ]; then sleep 0.1; else sleep 0.5; fi 2>/dev/null || sleep 1
}

# is_outdated: true if the running supervisor was started from an earlier supervise.sh.
is_outdated() {
  [ -n "$supervisor" ] && { read -r line && { read -r line; [ "$line" != "$revision" ]; }; } 2>/dev/null <"$run.pid"
}

# ask_space_problem: during an upgrade, causes.sh may still be that of an earlier release.
ask_space_problem() {
  # shellcheck source=/dev/null
  (. "$base/bin/causes.sh" && space_problem) 2>/dev/null
}

start_service() {
  rm -f "$run.down"
  look
  # A supervisor from an earlier release would give up after five failed starts.
  if [ "$now" = starting ] && is_outdated; then await_end "$start_deadline" TERM; fi
  if [ -e "$run.failing" ]; then
    # An explicit start is judged by its own attempts.
    rm -f "$run.failing"
    [ -z "$supervisor" ] || kill -USR1 "$supervisor" 2>/dev/null
  fi
  if [ "$now" = stopped ] || [ "$now" = failed ]; then
    rm -f "$run.failed"
    start_supervisor
  fi
  [ "$now" = running ] || [ "$now" = orphan ] || changed=yes
  clock
  began=$up
  next=$up
  before=$recorded
  while [ "$now" != running ] && [ "$now" != orphan ]; do
    clock
    [ $((up - began)) -le "$start_deadline" ] || return 1
    if [ "$now" = starting ] && [ "$up" -ge "$next" ]; then
      # The supervisor may be in its restart backoff; an explicit start skips the wait.
      kill -USR1 "$supervisor" 2>/dev/null
      next=$((up + 2))
    fi
    nap
    look
    # A new process was recorded and has already exited between two polls.
    [ "$now" != starting ] || [ "$recorded" = gone- ] || [ "$recorded" = "$before" ] || return 1
    if [ "$now" = failed ] || [ -e "$run.failing" ] || [ -e "$run.down" ]; then return 1; fi
  done
}

# watch_service SECONDS: returns false if the process exits within SECONDS.
watch_service() {
  first=$service
  clock
  began=$up
  while [ $((up - began)) -lt "$1" ]; do
    nap
    look
    [ "$service" = "$first" ] || return 1
    clock
  done
}

# await_restart: returns false if a restart in progress does not finish in time. Starting now could overlap with the old process.
await_restart() {
  clock
  began=$up
  while lives "$run.restart"; do
    clock
    [ $((up - began)) -lt "$restart_wait" ] || return 1
    nap
  done
}

start() {
  await_restart || {
    look
    report
    say "a restart is in progress and will start the service once process ${service:-${supervisor:--}} exits"
    exit 1
  }
  start_now "$@"
}

# reads_now: true if the service's files have not changed since the process started.
reads_now() {
  { read -r started <"$run.fingerprint"; } 2>/dev/null || return 0
  sum=$(fingerprint)
  [ "$started" = "${sum%% *}" ]
}

# exit_cause: prints how the process exited, in parentheses, as soon as the supervisor has recorded it.
exit_cause() {
  tries=0
  until { read -r next cause <"$run.retry"; } 2>/dev/null; do
    [ "$tries" -lt 10 ] && lives "$run.pid" || return 0
    tries=$((tries + 1))
    nap
  done
  printf ' (%s)' "$cause"
}

# start_now [WATCH_SECONDS]: starts the service, reports the result and exits.
start_now() {
  if start_service && [ "$now" = running ]; then
    # Ignore a failure: the service still runs, but must be started manually after a reboot.
    (enlist) >/dev/null 2>&1
    if [ "$changed" = no ] || watch_service "${1:-0}"; then
      report
      [ "$changed" = yes ] || reads_now || echo 'files earlier'
      exit 0
    fi
  fi
  report
  case $now in
    orphan)
      say "process $service is running without a supervisor; stop it first"
      exit 4
      ;;
    failed) cat "$run.failed" >&2 ;;
    *)
      if [ -e "$run.down" ]; then
        say 'the service was stopped by another command before it started'
        exit 1
      elif [ -e "$run.failing" ]; then
        cat "$run.failing" >&2
        exit 1
      elif problem=$(ask_space_problem) && [ -n "$problem" ]; then
        [ -n "$supervisor" ] || problem="$problem; its supervisor cannot run either, so start it again afterwards"
        say "$problem"
        exit 1
      elif [ "$recorded" = gone- ]; then
        say "no process started within $start_deadline s; last lines of $out:"
      else
        say "the process exited right after it started$(exit_cause); last lines of $out:"
      fi
      tail -n 200 "$out" | without_stack_frames | tail -n 20 >&2
      ;;
  esac
  exit 1
}

# terminate: sends SIGTERM to the supervisor, or to the service if it has none. Resumes a suspended supervisor, but never the service.
terminate() {
  if [ -n "$supervisor" ]; then
    kill -TERM "$supervisor" 2>/dev/null
    kill -CONT "$supervisor" 2>/dev/null
  else
    kill -TERM "$service" 2>/dev/null
  fi
}

# await_end SECONDS SIGNAL: signals until the supervisor and the service have exited; returns false if either remains after SECONDS.
await_end() {
  mark_lost_segments "$run"
  clock
  began=$up
  next=$up
  while :; do
    look
    [ -n "$supervisor$service" ] || return 0
    clock
    [ $((up - began)) -lt "$1" ] || return 1
    if [ "$up" -ge "$next" ]; then
      next=$((up + term_every))
      terminate
    fi
    [ "$2" != KILL ] || [ -z "$service" ] || kill -KILL "$service" 2>/dev/null
    nap
  done
}

stop() {
  end_restart
  # Stopping must work even if the disk is not writable.
  { mkdir -p "$base/run" && true >"$run.down"; } 2>/dev/null
  look
  [ -z "$supervisor$service" ] || changed=yes
  if await_end "$1" TERM; then
    :
  elif [ $# -gt 1 ] && await_end "$2" KILL; then
    :
  elif [ $# -gt 1 ] && [ -n "$supervisor" ] && [ -z "$service" ] && kill -KILL "$supervisor"; then
    nap
    look
  fi
  if [ -z "$supervisor$service" ]; then
    end_marks
    end_cds
    end_demote
    # A killed launcher may have left the program of an application behind.
    [ ! -e "$run.program" ] || sh "$base/bin/program.sh" sweep "$run" 5 >&2 || exit 3
    # Clear any earlier failure: the service is now stopped on purpose.
    rm -f "$run.failed"
    look
    report
    exit 0
  fi
  report
  say "still running after $1 s: ${service:+process $service }${supervisor:+supervisor $supervisor }"
  [ -z "$frozen" ] || say "$frozen is suspended by a signal and will not exit until it receives SIGCONT or SIGKILL"
  exit 3
}

# renew: runs detached, because a lost connection must not leave the service without a supervisor.
renew() {
  look
  if is_outdated; then
    changed=yes
    apart sh "$base/bin/service.sh" renewing "$base" "$component" >>"$out" 2>&1
    clock
    began=$up
    while [ -z "$supervisor" ] || is_outdated; do
      clock
      [ $((up - began)) -lt $((3 * start_deadline)) ] || {
        say "no new supervisor started within $((3 * start_deadline)) s; see $out"
        exit 1
      }
      nap
      look
    done
    (enlist) >/dev/null 2>&1
  fi
  report
}

# renewing: SIGKILL ends the old supervisor without stopping the service, which the new supervisor then adopts.
renewing() {
  trap '' HUP
  exec 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
  look
  # The claim also fails on a full disk, where the new supervisor could not record itself.
  is_outdated && claim "$run.renewal" || exit 1
  trap 'rm -f "$run.renewal"' EXIT
  old=$supervisor
  kill -KILL "$old"
  clock
  began=$up
  next=$up
  while [ "${supervisor:-$old}" = "$old" ] && [ ! -e "$run.down" ] && [ $((up - began)) -lt $((2 * start_deadline)) ]; do
    # systemd ignores a start until it has noticed the exit, so repeat it.
    if [ -z "$supervisor" ] && [ "$up" -ge "$next" ]; then
      start_supervisor
      next=$((up + 2))
    fi
    nap
    look
    clock
  done
}

case $verb in
  renew) renew ;;
  renewing) renewing ;;
  start) start "$@" ;;
  stop) stop "$@" ;;
  restart) restart "$@" ;;
  restarting) restarting "$@" ;;
  boot) [ -e "$run.down" ] || start "$@" ;;
  enlist)
    enlist || exit 1
    printf 'changed %s\n' "$changed"
    ;;
  status)
    look
    report
    ;;
  *)
    say "unknown: $verb"
    exit 2
    ;;
esac
