#!/bin/sh
# Runs the program of an application that is a child of its launcher, and ends all its processes. Written by fams-ops; edits are overwritten.
# program.sh run RUN SCRIPT SECONDS   exits with the status of SCRIPT. A line on stdin stops the program within SECONDS; EOF means that
#                                     the launcher has died
# program.sh sweep RUN SECONDS        gives an earlier `run` that time to end, then kills what is left of it
# RUN.program names the process of `run`. The program's processes are those in its session, and those that have inherited its
# variable or its output pipe. RUN.leftover says that some were left when it last exited with 0.
run=$2
# shellcheck source=templates/service/process.sh
. "${0%/*}/process.sh"
orphan_seconds=3

clock() {
  read -r up _ </proc/uptime
  up=${up%%.*}
}

nap() { sleep 0.1 2>/dev/null || sleep 1; }

# signal_all SIGNAL: returns false if the program has no process.
signal_all() {
  found=$({
    LC_ALL=C grep -alE "\\) [A-Za-z] [0-9]+ [0-9]+ $session [^)]*\$" /proc/[0-9]*/stat
    LC_ALL=C grep -alF "FAMS_OPS_PROGRAM=$token" /proc/[0-9]*/environ
    # shellcheck disable=SC3013 # dash, bash and busybox all know -ef
    [ ! -p "/proc/$session/fd/1" ] || for output in /proc/[0-9]*/fd/1; do [ ! "$output" -ef "/proc/$session/fd/1" ] || echo "$output"; done
  } 2>/dev/null | cut -d / -f 3 | sort -u)
  signalled=''
  for member in $found; do
    [ "$member" != $$ ] && process "$member" && [ "$state" != Z ] && kill "-$1" "$member" 2>/dev/null && signalled=yes
  done
  [ -n "$signalled" ]
}

# has_leftover READER: whether a process other than this script and its reader of stdin is alive.
has_leftover() {
  signal_all 0 || return 1
  for member in $found; do
    [ "$member" != $$ ] && [ "$member" != "$1" ] && process "$member" && [ "$state" != Z ] && return 0
  done
  return 1
}

# await SECONDS COMMAND...: returns false if COMMAND is still true after that time.
await() {
  clock
  deadline=$((up + $1))
  shift
  while "$@"; do
    clock
    [ "$up" -lt "$deadline" ] || return 1
    nap
  done
}

kill_all() {
  await 10 signal_all KILL || { echo "fams-ops: a process of the program does not end after SIGKILL: $found" && exit 1; }
  rm -f "$run.program"
}

case $1 in
  run)
    ! command -v setsid >/dev/null 2>&1 || exec setsid sh "$0" lead "$2" "$3" "$4"
    exec sh "$0" lead "$2" "$3" "$4"
    ;;
  lead)
    claim "$run.program" || { echo "cannot write $run.program, or the previous program is still running" && exit 1; }
    rm -f "$run.leftover"
    process self
    session=$pid token=$pid-$start-$boot grace=$4 is_stopping=''
    trap 'is_stopping=yes' TERM
    trap 'is_stopping=yes grace=$orphan_seconds' USR1
    exec 3<&0
    FAMS_OPS_PROGRAM=$token sh "$3" </dev/null 3<&- &
    program=$!
    trap '' PIPE
    # A signal that arrives just before `wait` does not interrupt it, so it is repeated.
    { if read -r _ <&3; then signal=TERM; else signal=USR1; fi && while kill "-$signal" $$; do sleep 1; done; } >/dev/null 2>&1 &
    reader=$!
    wait "$program" 2>/dev/null
    status=$?
    [ -z "$is_stopping" ] || status=143
    if [ "$status" = 0 ] && has_leftover "$reader"; then
      true >"$run.leftover"
      echo "fams-ops: the program has exited, so its other processes are stopped. If it is a daemon, run it in the foreground"
    fi
    ! signal_all TERM || await "$grace" signal_all 0 || echo "fams-ops: killing the program, which has not ended $grace s after SIGTERM"
    kill_all
    exit "$status"
    ;;
  sweep)
    await "$3" lives "$run.program"
    [ "$owner_boot" = "$boot" ] || exit 0
    session=$owner token=$owner-$owner_start-$boot
    # Linux reuses a pid only once its session is empty.
    ! process "$owner" || [ "$start" = "$owner_start" ] || session=none
    kill_all
    ;;
esac
