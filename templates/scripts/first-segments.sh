# first-segments.sh BASE LOG_DIR...: lists what tells whether somebody has deleted segments. Read-only. Prints
#   first PATH             the oldest segment of each replica
#   start REPLICA OFFSET   where its oldest leader epoch begins. Kafka moves that along when it deletes segments.
#   deleted PATH           each segment that the broker has open under its own name, although it is gone. Kafka renames one before deleting it.
#   lost PATH              each such segment that process.sh has marked, unless it is back
#   removed PATH OFFSET    each replica directory that a stopped broker had flushed up to OFFSET, and that somebody else has removed
#   recreated REPLICA OFFSET TIMES  each such directory that a start has found missing; see supervise.sh
#   purged REPLICA OFFSET  the log start offset, if Kafka has moved it beyond the base of the oldest segment
#   trimmed REPLICA BASE   the oldest segment that segments-delete.sh has kept
# requires: nothing
run=$1/run/kafka
shift
{ read -r pid _ <"$run.child"; } 2>/dev/null
for dir; do
  [ -e "$dir" ] || continue
  [ -r "$dir" ] && [ -x "$dir" ] || { echo "cannot read $dir" >&2 && exit 1; }
  for replica in "$dir"/*-*[0-9]; do
    [ ! -d "$replica" ] || { [ -r "$replica" ] && [ -x "$replica" ]; } || { echo "cannot read $replica" >&2 && exit 1; }
    for segment in "$replica"/*.log; do
      [ ! -e "$segment" ] || printf 'first %s\n' "$segment"
      { read -r _ && read -r _ && read -r _ offset && echo "start ${replica##*/} $offset"; } 2>/dev/null <"$replica/leader-epoch-checkpoint"
      break
    done
    for marker in "$replica"/*.lost; do
      [ ! -e "$marker" ] || [ -e "${marker%.lost}.log" ] || printf 'lost %s\n' "${marker%.lost}.log"
    done
  done
  sed -n 's/^\([^ ]*\) \([0-9]*\) /purged \1-\2 /p' "$dir/log-start-offset-checkpoint" 2>/dev/null
  grep -qsF kafka.Kafka "/proc/${pid:-none}/cmdline" || while read -r topic partition offset; do
    [ "${offset:-0}" = 0 ] || [ -d "$dir/$topic-$partition" ] || grep -qsxF "repaired $topic" "$run.down" ||
      printf 'removed %s %s\n' "$dir/$topic-$partition" "$offset"
  done 2>/dev/null <"$dir/recovery-point-offset-checkpoint"
done
# shellcheck disable=SC2012
ls -l "/proc/${pid:-none}/fd" 2>/dev/null | sed -n 's|^.* -> \(/.*[0-9]\.log\) (deleted)$|deleted \1|p'
sed 's/^/trimmed /' "$run.trimmed" 2>/dev/null
sed 's/^/recreated /' "$run.removed" 2>/dev/null
exit 0
