#!/bin/sh
# supervise.sh BASE COMPONENT: keeps one service running. Runs BASE/bin/COMPONENT.run as a child, restarts it when it exits, and gives up if
# it keeps failing. service.sh starts this script detached from any terminal or login. Files in BASE/run:
# - COMPONENT.retry: during the restart backoff, the time of the next start and how the last process exited
# - COMPONENT.waits: written by a run script that must wait before it starts the service; contains the reason and is removed afterwards
# - COMPONENT.events: the starts and exits of the service, for the cluster history
set -u
umask 022
# Close inherited file descriptors; otherwise the caller would never see EOF on its pipes.
exec 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
base=$1
component=$2
run=$base/run/$component
out=$base/log/$component.out
# shellcheck source=templates/service/process.sh
. "$base/bin/process.sh"

max_out=1048576  # bytes; a larger .out file is rotated at the next start
short_life=10    # seconds; an earlier exit counts as a failed start
max_short=5      # consecutive failed starts before giving up
long_life=60     # seconds of uptime after which the backoff is reset
longest_pause=30 # seconds
max_events=500   # lines
killed=137       # exit status after SIGKILL
fatal=4          # exit status with which a service signals that a restart would not help

stopping='' # set once a stop was requested
phase=''    # `pause` during the restart backoff
again=''    # set once an immediate start was requested
job=''      # pid of the current child: the service, or the backoff sleep
job_start=''

# put NAME TEXT: replaces run/COMPONENT.NAME atomically.
put() {
  printf '%s\n' "$2" >"$run.$1.new" && mv -f "$run.$1.new" "$run.$1"
}

say() {
  printf '%s fams-ops: %s\n' "$(date -u +%Y-%m-%dT%H:%M:%SZ)" "$1" >>"$out"
}

# note EVENT: appends EVENT to the events file, with the time in epoch seconds. Errors are ignored so that they cannot affect the service.
note() {
  { printf '%s %s\n' "$(date +%s)" "$1" >>"$run.events"; } 2>/dev/null
}

# Seconds since boot, because the wall clock can jump.
clock() {
  read -r up rest </proc/uptime
  up=${up%%.*}
}

# note_marks: starts the offset sampler (marks.sh) if the service is a broker.
note_marks() {
  if [ -e "$base/bin/$component.marks" ] && ! lives "$run.marks.pid"; then
    sh "$base/bin/marks.sh" "$base" "$component" </dev/null >/dev/null 2>&1 &
  fi
}

launch() {
  note_marks
  [ ! -f "$out" ] || [ "$(wc -c <"$out")" -le "$max_out" ] || mv -f "$out" "$out.1"
  sum=$(fingerprint)
  put fingerprint "${sum%% *}"
  # Crashes with earlier files, such as a release that was since rolled back, say nothing about this process.
  [ "$sum" = "$last_sum" ] || restarts=0
  last_sum=$sum
  put restarts "$restarts"
  rm -f "$run.retry" "$run.waits"
  put since "$(date +%s)"
  [ ! -f "$run.events" ] || [ "$(wc -l <"$run.events")" -le "$max_events" ] ||
    { tail -n $((max_events / 2)) "$run.events" >"$run.events.new" && mv -f "$run.events.new" "$run.events"; }
  note started
  clock
  began=$up
  [ -z "$stopping" ] || leave 0
  # The child records its own pid before it execs the service. Even if this script is killed, a service therefore never runs unrecorded or
  # twice. A signal can be lost during the fork, so the child also checks the .down file, which a stop creates first.
  (
    claim "$run.child" || exit 1
    [ ! -e "$run.down" ] || exit 0
    exec sh "$base/bin/$component.run"
  ) </dev/null >>"$out" 2>&1 &
  watch $!
}

# watch PID: forwards signals to PID from now on, including one that has already arrived.
watch() {
  job=$1
  job_start=''
  process "$job" && job_start=$start
  { [ -z "$stopping" ] && [ -z "$again" ]; } || pass_on
}

pass_on() {
  [ -z "$job" ] || kill -TERM "$job" 2>/dev/null
}

# Waits for the child to exit. `wait` also returns on a signal, so check that the process is really gone.
await() {
  while :; do
    wait "$job" 2>/dev/null
    status=$?
    process "$job" && [ "$start" = "$job_start" ] || break
  done
  job=''
}

pause() {
  again=''
  phase=pause
  if [ -z "$stopping" ]; then
    sleep "$1" &
    watch $!
    await
  fi
  phase=''
}

how() {
  if [ "$status" -gt 128 ] && name=$(kill -l $((status - 128)) 2>/dev/null); then
    printf 'with status %s (signal %s)' "$status" "$name"
  else
    printf 'with status %s' "$status"
  fi
}

# give_up REASON: records REASON and the service's last output, then exits. If the disk is not writable, nobody would see the reason, so it
# returns and the supervisor keeps retrying.
give_up() {
  say "$1"
  note "failed $1"
  { { printf '%s\n' "$1" && tail -n 20 "$out" | cut -c 1-500; } >"$run.failed.new" && mv -f "$run.failed.new" "$run.failed"; } 2>/dev/null &&
    leave 1
  delay=$longest_pause
}

# disk_full: true if the service is failing because the disk is full. It should then recover automatically once space is freed.
# dash reports a full disk as an I/O error.
disk_full() {
  { tail -n 100 "$out"; tail -n 100 "$base/log/$component.log"; } 2>/dev/null | grep -qE 'No space left on device|printf: I/O error'
}

leave() {
  end_marks
  lives "$run.child" || rm -f "$run.child"
  rm -f "$run.pid" "$run.retry" "$run.waits"
  exit "$1"
}

main() {
  trap '' HUP
  trap 'stopping=yes; pass_on' TERM INT
  trap '[ "$phase" != pause ] || { again=yes; pass_on; }' USR1
  claim "$run.pid" || exit 0
  # The service was stopped while this script was starting.
  [ ! -e "$run.down" ] || leave 0
  for left in "$run".*.claim "$run.child"; do
    lives "$left" || rm -f "$left"
  done
  rm -f "$run.failed"
  restarts=0 short=0 delay=1 last_sum=''
  while :; do
    launch
    await
    if [ -n "$stopping" ]; then
      note stopped
      leave 0
    fi
    # Only an orphan of an earlier supervisor can hold the pid file now, and this supervisor must not stop it.
    ! lives "$run.child" || give_up "process $owner is already running without a supervisor: restart it"
    [ "$status" -ne "$fatal" ] || give_up "manual intervention required: $(tail -n 1 "$out" | cut -c 1-1000)"
    clock
    lived=$((up - began))
    # SIGKILL (from the OOM killer or an operator) does not count as a failed start, because the next start may succeed.
    if [ "$lived" -lt "$short_life" ] && [ "$status" -ne "$killed" ]; then short=$((short + 1)); else short=0; fi
    [ "$lived" -lt "$long_life" ] || delay=1
    [ "$short" -lt "$max_short" ] || disk_full ||
      give_up "gave up after $short starts that each lasted less than $short_life s; the last one ended $(how)"
    say "ended $(how) after $lived s; next start in $delay s"
    note "ended $(how) after $lived s"
    put retry "$(($(date +%s) + delay)) it exited $(how) after $lived s"
    pause "$delay"
    [ -z "$stopping" ] || leave 0
    if [ -n "$again" ]; then
      short=0 delay=1 again=''
    else
      delay=$((delay * 2))
      [ "$delay" -le "$longest_pause" ] || delay=$longest_pause
    fi
    restarts=$((restarts + 1))
  done
}

main
