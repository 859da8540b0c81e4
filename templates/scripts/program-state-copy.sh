# program-state-copy.sh RUN SECONDS CHECKPOINT WORK KB [--exclude=PATH...]: archives the two directories of a plain program as a crash would
# leave them, by pausing it for SECONDS at most. Prints `paused`, and resumes it once the archive is written and stdin has a line.
# Then prints `failed REASON`, or lists the parts of the archive, prints `end`, and prints the parts that stdin names.
# requires: placing
run=$1 seconds=$2 checkpoint=$3 work=$4 kb=$5
shift 5
umask 077
mkdir -p "$checkpoint" "$work" || exit 1
part "$checkpoint"
marker=$run.paused-$own_process
paused=''

resume() {
  # shellcheck disable=SC2086 # a list of pids
  [ -z "$paused" ] || kill -CONT $paused 2>/dev/null
  paused=''
  rm -f "$marker"
}

# members: prints the pids of the program; see templates/applications/program.sh.
members() {
  { read -r leader start boot <"$run.program"; } 2>/dev/null || return 0
  [ "$boot" = "$(cat /proc/sys/kernel/random/boot_id)" ] && [ "$(process "$leader")" = "$leader-$start" ] || return 0
  {
    LC_ALL=C grep -alE "\\) [A-Za-z] [0-9]+ [0-9]+ $leader [^)]*\$" /proc/[0-9]*/stat
    LC_ALL=C grep -alF "FAMS_OPS_PROGRAM=$leader-$start-$boot" /proc/[0-9]*/environ
  } 2>/dev/null | cut -d / -f 3 | sort -u
}

# working: prints those that have a thread which is not stopped.
working() {
  for member in $(members); do
    ! LC_ALL=C grep -aqE '\) [^TtZX] [^)]*$' "/proc/$member"/task/*/stat 2>/dev/null || echo "$member"
  done
}

# pause PID: the timer has its own session and no parent, so it outlives this script, however that ends.
pause() {
  # shellcheck disable=SC2016
  setsid sh -c '{ trap "" HUP INT TERM; sleep "$1"; [ ! -e "$2" ] || { true >"$2.over"; kill -CONT "$3"; }; } </dev/null >/dev/null 2>&1 &' \
    sh "$seconds" "$marker" "$1" || exit 1
  paused="$paused $1"
  kill -STOP "$1" 2>/dev/null
}

# Notices a writer that is not paused, and a run that has begun since.
fingerprint() { { cat "$run.program"; find checkpoint/. work/. -exec stat -c '%n %s %y %z' {} +; } 2>/dev/null | sha256sum; }

trap 'resume; rm -rf "$part" "$marker.over"' EXIT
trap 'exit 1' HUP INT TERM PIPE
mkdir "$part" && cd "$part" && ln -s "$checkpoint" checkpoint && ln -s "$work" work && true >"$marker" || exit 1
# Kafka may share the disk.
[ "$(df -Pk . | awk 'END { print $(NF - 2) }')" -gt $((2 * kb)) ] || fail space

while pids=$(working) && [ -n "$pids" ]; do
  [ ! -e "$marker.over" ] || fail slow
  for pid in $pids; do
    case "$paused " in *" $pid "*) ;; *) pause "$pid" ;; esac
  done
done
before=$(fingerprint)
echo paused
{ tar -c -f - "$@" checkpoint/. work/. 2>errors || echo "tar has failed" >>failed; } | split -b 4194304 -a 5 - tar. || exit 1
read -r _ || exit 1
after=$(fingerprint)$(working)
[ ! -e "$marker.over" ] || fail slow
resume
[ "$before" = "$after" ] || fail changed
[ ! -e failed ] || { cat errors failed >&2 && exit 1; }

for name in tar.*; do
  sum "$name"
  echo "part $name $(stat -c %s "$name") $sum"
done
echo end
while read -r name; do cat "$name" || exit 1; done
