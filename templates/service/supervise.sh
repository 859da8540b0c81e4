#!/bin/sh
# supervise.sh BASE COMPONENT: keeps one service running. Runs BASE/bin/COMPONENT.run as a child and restarts it whenever it exits, unless
# it reports an error that only an operator can fix. service.sh starts this script detached from any terminal or login. Files in BASE/run:
# - COMPONENT.retry: during the restart backoff, the time of the next start and how the last process exited
# - COMPONENT.exit: how and why the last process exited by itself, as a sentence, and then as STATUS SECONDS CAUSE
# - COMPONENT.failing: why the service cannot start; present while the supervisor retries, until a process stays up
# - COMPONENT.failed: why the supervisor has stopped retrying
# - COMPONENT.waits: written by a child that must wait before it starts the service; contains the reason and is removed afterwards
# - COMPONENT.finished: an application has exited with 0, and stays stopped until it is started or changed
# - COMPONENT.succeeded: a run of a scheduled application has exited with 0
# - kafka.removed: REPLICA OFFSET TIME LAST_RUN for each replica whose directory was missing at a start
# - COMPONENT.events: the starts and exits of the service, for the cluster history
set -u
umask 022
# Close inherited file descriptors; otherwise the caller would never see EOF on its pipes.
exec 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
base=$1
component=$2
run=$base/run/$component
out=$base/log/$component.out
log=$base/log/$component.log
# shellcheck source=templates/service/process.sh
. "$base/bin/process.sh"
# shellcheck source=templates/service/causes.sh
. "$base/bin/causes.sh"

max_out=1048576  # bytes; a larger .out file is rotated at the next start
short_life=10    # seconds; a process that lives this long has started, unless earlier ones took longer to fail
max_short=5      # consecutive failed starts before the service is reported as failing
long_life=60     # seconds; an earlier exit counts as a failed start, and a later one resets the backoff
longest_pause=30 # seconds
mount_pause=2    # seconds between checks for a data directory
max_events=500   # lines
killed=137       # exit status after SIGKILL
terminated=143   # exit status after SIGTERM
fatal=4          # exit status with which a service signals that a restart would not help

stopping='' # set once a stop was requested
phase=''    # `pause` during the restart backoff
again=''    # set once an immediate start was requested
job=''      # pid of the current child: the service, or the backoff sleep
job_start=''
failing=''  # set while the service is reported as failing
early=0     # consecutive exits before $long_life, other than by SIGKILL
longest_early=0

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

# demote_incomplete: keeps a Kafka 4 broker from leading the partitions whose segments somebody has deleted.
demote_incomplete() {
  [ -e "$base/bin/$component.demote" ] || return 0
  end_demote
  sh "$base/bin/demote.sh" "$base"
}

# note_removed_replicas: Kafka creates a missing replica again, empty, and then nothing else shows that it had records.
note_removed_replicas() {
  [ "$component" != kafka ] || needs dir | while IFS= read -r data_dir; do
    flushed=$data_dir/recovery-point-offset-checkpoint
    # shellcheck disable=SC2094 # it is only read
    while read -r topic partition offset; do
      [ "${offset:-0}" != 0 ] && [ ! -d "$data_dir/$topic-$partition" ] || continue
      # shellcheck disable=SC3013 # dash, bash and busybox all know -nt
      [ "$run.trimmed" -nt "$flushed" ] && grep -qxF -e "$topic-$partition nothing" "$run.trimmed" ||
        echo "$topic-$partition $offset $(date +%s) $(stat -c %Y "$data_dir/replication-offset-checkpoint")" >>"$run.removed"
    done <"$flushed"
  done
} 2>/dev/null

# yield_memory: when memory runs out, Linux kills applications and Spark, with all their children, before any node of Kafka.
yield_memory() {
  case $component in
    app-* | spark-worker | producer | calculator) { echo 1000 >/proc/self/oom_score_adj; } 2>/dev/null ;;
  esac
}

launch() {
  note_marks
  save_watermarks
  [ ! -f "$out" ] || [ "$(wc -c <"$out")" -le "$max_out" ] || mv -f "$out" "$out.1"
  sum=$(fingerprint)
  sum=${sum%% *}
  put fingerprint "$sum"
  # Crashes with earlier files, such as a release that was since rolled back, say nothing about this process.
  [ "$sum" = "$last_sum" ] || restarts=0
  last_sum=$sum
  put restarts "$restarts"
  put since "$(date +%s)"
  [ ! -f "$run.events" ] || [ "$(wc -l <"$run.events")" -le "$max_events" ] ||
    { tail -n $((max_events / 2)) "$run.events" >"$run.events.new" && mv -f "$run.events.new" "$run.events"; }
  [ -n "$failing" ] || note started
  mark_output
  rm -f "$run.retry" "$run.waits"
  clock
  began=$up
  [ -z "$stopping" ] || leave 0
  # The child records its own pid before it execs the service. Even if this script is killed, a service therefore never runs unrecorded or
  # twice. A signal can be lost during the fork, so the child also checks the .down file, which a stop creates first.
  (
    claim "$run.child" || exit 1
    [ ! -e "$run.down" ] || exit 0
    await_peer_names
    note_removed_replicas
    demote_incomplete
    yield_memory
    exec sh "$base/bin/$component.run"
  ) </dev/null >>"$out" 2>&1 &
  child=$!
  watch "$child"
}

# adopt: supervises the process of an earlier supervisor until it exits. Only a parent learns the exit status, so $status is empty.
adopt() {
  child=$owner since=''
  watch "$child"
  note_marks
  mark_output
  { read -r last_sum <"$run.fingerprint" && read -r restarts <"$run.restarts" && read -r since <"$run.since"; } 2>/dev/null
  clock
  now=$(date +%s)
  began=$((up - now + ${since:-$now}))
  restarts=${restarts:-0}
  while job_lives; do sleep 1; done
  job='' status=''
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

job_lives() {
  process "$job" && [ "$start" = "$job_start" ] && [ "$state" != Z ]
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
  if [ -z "$status" ]; then
    printf 'with an unknown status'
  elif [ "$status" -gt 128 ] && name=$(kill -l $((status - 128)) 2>/dev/null); then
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
  { { printf '%s\n' "$1" && tail -n 200 "$out" | without_stack_frames | tail -n 20 | cut -c 1-500; } >"$run.failed.new" && mv -f "$run.failed.new" "$run.failed"; } 2>/dev/null &&
    leave 1
  delay=$longest_pause
}

# report_failing REASON: makes fams-ops report the service as failing. The history gets one event, however long the retries go on.
report_failing() {
  put failing "$1" 2>/dev/null
  [ -n "$failing" ] || note "failed $1"
  failing=yes
}

reset_failures() {
  short=0 failing=''
  rm -f "$run.failing"
}

# await_recovery: after early exits, waits until the new process has clearly outlived them. They were failed starts rather than crashes of
# a working service, so they no longer count as restarts.
await_recovery() {
  while [ "$early" -gt 0 ] && [ -z "$stopping" ] && job_lives; do
    clock
    if [ -n "$failing" ] && [ "$longest_early" -lt "$short_life" ] && [ $((up - began)) -ge "$short_life" ]; then
      reset_failures
      note started
    elif [ $((up - began)) -ge $((short_life + 2 * longest_early)) ]; then
      [ -z "$failing" ] || note started
      reset_failures
      restarts=$((restarts > early ? restarts - early : 0)) early=0 longest_early=0
      put restarts "$restarts"
    else
      sleep 0.2 2>/dev/null || sleep 1
    fi
  done
}

# await_data_dirs: a service that started on an empty mount point would look to its peers as if it had lost its data. If a new disk appears
# instead, the start is left to fams-ops, which first checks that the others have the data.
await_data_dirs() {
  reported='' was_missing=''
  while :; do
    if dir=$(unmounted_dir) && [ -n "$dir" ]; then
      reason="waiting for the data directory $dir, which is missing or empty: is its disk mounted?" was_missing=yes
    elif reason=$(space_problem); [ -z "$reason" ]; then
      [ -n "$was_missing" ] && dir=$(replaced_dir) && [ -n "$dir" ] && [ -n "$failing" ] || break
      reason="the data directory $dir is new, so the service waits for \"fams-ops provision\""
    fi
    [ "$reason" = "$reported" ] || say "$reason"
    [ "$reason" = "$reported" ] && [ -s "$run.failing" ] || report_failing "$reason"
    reported=$reason
    rm -f "$run.retry"
    pause "$mount_pause"
    [ -z "$stopping" ] || leave 0
  done
  [ -z "$reported" ] || reset_failures
  again=''
}

# record_exit: records how the process exited, and when the next one starts.
record_exit() {
  clock
  lived=$((up - began))
  # A process that was ended from outside has logged nothing about it, and an earlier exception would mislead.
  case $status in
    '' | "$killed" | "$terminated") cause=$(out_of_memory) ;;
    *) cause=$(last_error) ;;
  esac
  ended="it exited $(how) after $lived s${cause:+: $cause}"
  record=$(printf '%s\n%s' "$ended" "${status:--} $lived $cause")
  # A full disk has no room for a second file, and the record of an earlier exit would name the wrong cause.
  put exit "$record" || printf '%s\n' "$record" >"$run.exit"
  if [ "$lived" -lt "$long_life" ] && [ "${status:-$killed}" != "$killed" ]; then
    early=$((early + 1))
    [ "$lived" -le "$longest_early" ] || longest_early=$lived
  else
    early=0 longest_early=0
  fi
  # SIGKILL (from the OOM killer or an operator) does not count as a failed start, because the next start may succeed.
  if [ "$lived" -lt "$long_life" ] && [ "$status" != "$killed" ]; then short=$((short + 1)); else reset_failures; fi
  [ "$lived" -lt "$long_life" ] || delay=1
  # The backoff begins with the second crash of a service that has started.
  if [ "$delay" = 1 ] && [ "$lived" -ge "$short_life" ]; then backoff=0; else backoff=$delay; fi
  say "ended $(how) after $lived s; next start in $backoff s"
  [ -n "$failing" ] || note "ended $(how) after $lived s"
  # A JVM that cannot start may write a crash report at every attempt. Those of the first attempts are enough.
  [ -z "$failing" ] || rm -f "$base/log/hs_err_pid$child.log"
  put retry "$(($(date +%s) + backoff)) $ended"
  within=$((longest_early < short_life ? short_life : long_life))
  [ "$short" -lt "$max_short" ] || report_failing "it keeps exiting within $within s of its start, most recently $(how)${cause:+: $cause}"
}

# starts_next_run: decides on an application that has exited with 0. Returns false if that counts as a crash.
starts_next_run() {
  clock
  if grep -qs '^everyMs=' "$run.current/version.properties"; then
    put succeeded 0 || return 1
  elif grep -qsx 'restart=always' "$run.current/version.properties"; then
    [ $((up - began)) -ge "$long_life" ] || return 1
  else
    finish
  fi
  note finished
  reset_failures
  rm -f "$run.trial"
  restarts=0 early=0 longest_early=0 delay=1
}

# finish: the application is marked as stopped too, so that a reboot does not start it.
finish() {
  put finished 0
  true >"$run.down"
  note finished
  leave 0
}

leave() {
  end_marks
  end_cds
  end_demote
  lives "$run.child" || rm -f "$run.child"
  rm -f "$run.pid" "$run.retry" "$run.waits" "$run.failing"
  exit "$1"
}

main() {
  trap '' HUP
  trap 'stopping=yes; pass_on' TERM INT
  trap 'reset_failures; delay=1; [ "$phase" != pause ] || { again=yes; pass_on; }' USR1
  claim "$run.pid" "$revision" || exit 0
  rm -f "$run.failing"
  # The service was stopped while this script was starting.
  [ ! -e "$run.down" ] || leave 0
  for left in "$run".*.claim "$run.child"; do
    lives "$left" || rm -f "$left"
  done
  rm -f "$run.failed" "$run.finished"
  restarts=0 short=0 delay=1 last_sum=''
  while :; do
    if lives "$run.child"; then
      adopt
    else
      await_data_dirs
      launch
      await_recovery
      await
      # The child of an earlier supervisor has claimed the pid file first.
      ! lives "$run.child" || continue
    fi
    if [ -n "$stopping" ]; then
      note stopped
      leave 0
    fi
    # The other exit codes of an application are its own.
    case $component in
      app-*) [ "$status" != 0 ] || ! starts_next_run || continue ;;
      *) [ "$status" != "$fatal" ] || give_up "manual intervention required: $(tail -n 1 "$out" | cut -c 1-1000)" ;;
    esac
    record_exit
    pause "$backoff"
    [ -z "$stopping" ] || leave 0
    if [ -z "$again" ]; then
      delay=$((delay * 2))
      [ "$delay" -le "$longest_pause" ] || delay=$longest_pause
    fi
    again=''
    restarts=$((restarts + 1))
  done
}

main
