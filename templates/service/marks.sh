#!/bin/sh
# marks.sh BASE COMPONENT [SECONDS]: the offset sampler. Records the end offset and size of each replica on this host every SECONDS (default
# 60). Kafka 0.8 stores no timestamps, so these samples are the only way to tell when a record was written and how fast a topic grows. Runs
# alongside the broker and exits with its supervisor. bin/COMPONENT.marks lists the data directories.
#
# run/COMPONENT.marks contains three rings, named after their sampling interval in seconds: every minute for 2 hours, every 5 minutes for
# 2 days, and every hour for 5 weeks. A ring is two files, RING.1 (older) and RING. Each covers that period, with a frame and then deltas:
#   marks 1798072358 2          frame time, number of replicas
#   account-state-88 10 2       replica 1: end offset, size in KiB
#   page-views-120 318 65       replica 2
#   @0 .
#   @60 2:330:68 fresh-0:0:0 .  seconds since the frame; a replica created after the frame is identified by name instead of number
#   @120 1:- .                  replica 1 was removed
#   @180 .                      no changes; " ." marks a complete line
set -u
umask 077
trap '' HUP
exec 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
export LC_ALL=C
base=$1
component=$2
tick=${3:-60}
service=$base/run/$component
run=$service.marks
# shellcheck source=templates/service/process.sh
. "$base/bin/process.sh"

checkpoint=replication-offset-checkpoint
soon=7             # retry delay in seconds; Kafka writes its checkpoint every 5 s
longest_nap=15     # max seconds that this script can outlive a killed supervisor
max_bytes=20000000 # a ring file larger than this is rotated early

# rest SECONDS: sleeps, but returns early if the supervisor exits.
rest() {
  left=$1
  while [ "$left" -gt 0 ] && lives "$service.pid"; do
    slice=$longest_nap
    [ "$left" -ge "$slice" ] || slice=$left
    sleep "$slice" &
    nap=$!
    wait "$nap"
    nap=''
    left=$((left - slice))
  done
}

# each_dir COMMAND: runs COMMAND in each data directory. Prints `again` for an inaccessible one, so its replicas do not count as removed.
each_dir() {
  while IFS= read -r dir || [ -n "$dir" ]; do
    (cd "$dir" 2>/dev/null && "$1") || echo again
  done <"$base/bin/$component.marks"
}

stamp() {
  stat -c '%i %Y' "$checkpoint" 2>/dev/null || :
}

# settled: true once the checkpoints come from the running broker. The first one after a start has stale offsets, so wait for two.
broker='' stamps='' changes=0
settled() {
  lives "$service.child" || return 1
  if [ "$owner-$owner_start" != "$broker" ]; then
    broker=$owner-$owner_start
    changes=0
    stamps=$(each_dir stamp)
  elif [ "$changes" -lt 2 ]; then
    now=$(each_dir stamp)
    [ "$now" = "$stamps" ] || changes=$((changes + 1))
    stamps=$now
  fi
  [ "$changes" -ge 2 ]
}

# sample: prints the checkpoint of this directory, its mtime before and after the read, and the size of each segment.
sample() {
  {
    stat -c 'at %Y' "$checkpoint" && cat "$checkpoint" && stat -c 'at %Y' "$checkpoint"
    find . -type f -name '*.log' -exec stat -c '%s %n' {} +
  } 2>/dev/null
  :
}

# note: adds a sample to each ring that is due, and prints `RING frame` or `RING @SECONDS`. Prints `again` if Kafka wrote a checkpoint
# during the read.
note() {
  awk -v tick="$tick" -v max_bytes="$max_bytes" '
    $1 == "again" { again = 1; next }
    $1 == "at" { if (++stamps % 2) time[++dir] = $2; else if ($2 != time[dir]) again = 1; next }
    $2 ~ /^\.\// { split($2, part, "/"); size[part[2]] += $1; next }
    NF == 3 { name = $1 "-" $2; end[name] = $3; home[name] = dir }
    END {
      for (dir in time) if (time[dir] > at) at = time[dir]
      # Kafka stops updating the checkpoint of a directory that has no replicas left.
      for (dir in time) if (at - time[dir] > 10) left[dir] = 1; else if (at - time[dir] > 1) again = 1
      for (name in end) if (home[name] in left) delete end[name]; else { count++; state[name] = end[name] ":" sprintf("%.0f", int(size[name] / 1024)) }
      if (stamps % 2 || again) print "again"
      else if (count) { ring(tick, 120); ring(5 * tick, 576); ring(60 * tick, 840) }
    }
    function ring(step, marks,   file, last, line, f, was, id, known, listed, base, before, bytes, fresh, name, out) {
      file = step ""; last = file ".last"
      if ((getline line < last) > 0) { split(line, f, " "); before = f[1]; bytes = f[2] }
      if (before && at >= before && at - before < step - tick / 2) { close(last); return }
      while ((getline line < last) > 0) if (split(line, f, " ") == 2) was[f[1]] = f[2]
      close(last)
      if ((getline line < file) > 0 && split(line, f, " ") == 3) {
        base = f[2]; listed = f[3]
        while ((getline line < file) > 0 && line !~ /^@/) if (split(line, f, " ") == 3) id[f[1]] = ++known
      }
      close(file)
      fresh = !base || known != listed || at < before || at < base || at - base >= step * marks || bytes > max_bytes
      if (fresh) {
        print "marks", at, count > (file ".new")
        for (name in state) { split(state[name], f, ":"); print name, f[1], f[2] > (file ".new") }
        print "@0 ." > (file ".new"); close(file ".new")
        bytes = 0
      } else {
        out = "@" (at - base)
        for (name in state) if (was[name] != state[name]) out = out " " (name in id ? id[name] : name) ":" state[name]
        for (name in was) if (!(name in state)) out = out " " (name in id ? id[name] : name) ":-"
        printf "\n%s .", out >> file; close(file)
        bytes += length(out)
      }
      print at, bytes > (last ".new")
      for (name in state) print name, state[name] > (last ".new")
      close(last ".new")
      print file, fresh ? "frame" : "@" (at - base)
    }'
}

# keep: verifies what `note` wrote and commits it as the base for the next sample. Not every awk reports a write truncated by a full disk.
keep() {
  while read -r ring mark; do
    case $mark in
      frame)
        [ "$(tail -n 1 "$ring.new")" = '@0 .' ] || return
        [ ! -e "$ring" ] || mv -f "$ring" "$ring.1" || return
        mv -f "$ring.new" "$ring" || return
        ;;
      @*) case "$(tail -n 1 "$ring")" in "$mark ." | "$mark "*' .') ;; *) return 1 ;; esac ;;
      *) return 1 ;;
    esac
    mv -f "$ring.last.new" "$ring.last" || return
  done
}

make_mark() {
  { [ -d "$run" ] || mkdir "$run"; } && cd "$run" && each_dir sample | note | keep
}

nap=''
trap '[ -z "$nap" ] || kill "$nap"; rm -f "$run.pid"; exit 0' TERM INT
[ "$tick" -ge "$soon" ] || soon=$tick
# After the `exec` of an updated script (see below), the pid file already refers to this process.
process self
mine=$pid-$start
! lives "$run.pid" || [ "$owner-$owner_start" != "$mine" ] || rm -f "$run.pid"
until claim "$run.pid"; do
  ! lives "$run.pid" || exit 0
  rest "$tick"
  lives "$service.pid" || exit 0
done
while lives "$service.pid"; do
  # shellcheck disable=SC3013 # dash, bash and busybox all know -nt
  [ ! "$0" -nt "$run.pid" ] || exec sh "$0" "$@"
  mark_lost_segments "$service"
  if settled && make_mark; then rest "$tick"; else rest "$soon"; fi
done 2>/dev/null
rm -f "$run.pid"
