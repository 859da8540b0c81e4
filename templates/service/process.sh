# Process tracking, pid file locks and the fingerprint of a service's files. Sourced by the other scripts of this directory.

read -r boot </proc/sys/kernel/random/boot_id
# The second line of a supervisor's pid file; provision replaces a supervisor that has another. facts-services.sh has the same value.
revision='revision 4'

# process PID|self: sets $pid, $start (in ticks since boot) and $state from /proc; returns false if there is no such process.
# The command name can contain spaces and parentheses, so everything up to the last ") " is dropped.
process() {
  { read -r stat <"/proc/$1/stat"; } 2>/dev/null || return 1
  pid=${stat%% *}
  # shellcheck disable=SC2086
  set -- ${stat##*) }
  state=$1
  start=${20}
}

# lives FILE: true if the process recorded in FILE exists and is not a zombie. Also compares start time and boot id, as pids are reused.
lives() {
  owner=gone owner_start='' owner_boot=''
  { read -r owner owner_start owner_boot <"$1"; } 2>/dev/null
  [ "$owner_boot" = "$boot" ] && process "$owner" && [ "$start" = "$owner_start" ] && [ "$state" != Z ] && [ "$state" != X ]
}

# end_marks, end_cds, end_demote: stop the scripts of those names, which run beside the service.
end_marks() { end_process "$run.marks.pid"; }
end_cds() { end_process "$run.cds.pid"; }
end_demote() { end_process "$run.demote.pid"; }

# end_process FILE: a process that is stuck on a failed disk cannot be killed, so this gives up after five seconds.
end_process() {
  tries=0
  while lives "$1" && [ "$tries" -lt 50 ]; do
    if [ "$tries" -lt 30 ]; then kill -TERM "$owner"; else kill -KILL "$owner"; fi 2>/dev/null
    tries=$((tries + 1))
    sleep 0.1 2>/dev/null || sleep 1
  done
}

# claim FILE [LINE]: records this process in FILE; returns false if a live process holds it. `ln` is atomic, so only one contender wins.
claim() {
  process self || return 1
  mine=$run.$pid-$start.claim
  tries=0
  printf '%s\n' "$pid $start $boot" ${2:+"$2"} >"$mine" || return 1
  take "$1"
  won=$?
  rm -f "$mine"
  return "$won"
}

take() {
  until ln "$mine" "$1" 2>/dev/null; do
    lives "$1" && return 1
    tries=$((tries + 1))
    [ "$tries" -lt 100 ] || return 1
    [ "$owner" = gone ] || bury "$1" "$owner-$owner_start"
  done
}

# bury FILE OWNER: removes FILE if it still refers to the dead process OWNER. This takes a second lock, FILE.OWNER; otherwise a slow
# contender could remove the file that a faster one has just created.
bury() {
  take "$1.$2" || {
    sleep 1
    return
  }
  lives "$1"
  [ "$owner-$owner_start" != "$2" ] || rm -f "$1"
  rm -f "$1.$2"
}

# without_stack_frames: removes empty lines and the frames of Java stack traces from stdin.
without_stack_frames() {
  LC_ALL=C grep -avE '^[[:space:]]+(at |\.\.\. [0-9]+ )|^[[:space:]]*$'
}

# fingerprint: prints a checksum of the current content of the files that $component reads at startup.
fingerprint() {
  while IFS= read -r path || [ -n "$path" ]; do
    sum=$({ sha256sum <"$path"; } 2>/dev/null)
    sum=${sum%% *}
    printf '%s  %s\n' "${sum:-absent}" "$path"
  done <"$base/bin/$component.watched" | sha256sum
}

# mark_lost_segments RUN: a broker's open files may be the only evidence that somebody has deleted a segment; see first-segments.sh.
# An empty segment in its place would keep Kafka 4's log start offset, but lookups by time would end there, and readers would skip silently.
mark_lost_segments() {
  [ "${1##*/}" = kafka ] && lives "$1.child" || return 0
  # shellcheck disable=SC2012
  ls -l "/proc/$pid/fd" | sed -n 's|^.* -> \(/.*/[0-9]\{20\}\)\.log (deleted)$|\1.lost|p' | while read -r marker; do true >"$marker"; done
} 2>/dev/null
