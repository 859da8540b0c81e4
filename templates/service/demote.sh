#!/bin/sh
# demote.sh BASE: supervise.sh runs this before each start of a Kafka 4 broker. If the broker led a partition from which somebody has
# deleted segments, the followers would delete their copies. This script marks such segments with OFFSET.lost in the replica's directory.
# Demote.java of jobs/broker then makes the broker the last replica, and deletes run/kafka.waits once the broker may start.
# bin/kafka.demote has its class path. If run/kafka.accepted names this process, the user has accepted the loss; see accept-loss.sh.
set -u
export LC_ALL=C
base=$1
component=kafka
service=$base/run/$component
run=$service.demote
# shellcheck source=templates/service/process.sh
. "$base/bin/process.sh"
# shellcheck source=templates/service/causes.sh
. "$base/bin/causes.sh"

retry_pause=5 # seconds before Java runs again after a failure
reason='segments were deleted here, so it waits until other brokers lead those partitions. To give the records up instead, delete the *.lost files in its data directories'

# mark_cut_start: Kafka moves the oldest leader epoch along when it deletes segments, but may crash before that is on disk; it renames
# them first. segments-delete.sh records what it has kept. fams-ops.cut prevents a second marker once the user has accepted the loss.
mark_cut_start() {
  { read -r _ && read -r _ && read -r _ log_start; } <leader-epoch-checkpoint || return 0
  set -- *.log
  first=${1%.log}
  [ "$first" -gt "$log_start" ] && [ "$first" != "$(cat fams-ops.cut)" ] || return 0
  set -- *.log.deleted
  { [ ! -e "$1" ] || [ "${1%%.*}" -gt "$log_start" ]; } && ! grep -qxF -e "${PWD##*/} $first" "$service.trimmed" || return 0
  true >"$(printf %020d "$log_start").lost" && echo "$first" >fams-ops.cut
}

# mark_orphaned_indexes: Kafka renames an index right after its segment. Missing newest segments are simply fetched again.
mark_orphaned_indexes() {
  orphans=''
  for index in *.index; do
    offset=${index%.index}
    if [ -e "$offset.log" ]; then
      for orphan in $orphans; do true >"$orphan.lost"; done
      orphans=''
    elif [ -e "$index" ] && { [ ! -e "$offset.log.deleted" ] || [ -e "$index.deleted" ]; }; then
      orphans="$orphans $offset"
    fi
  done
}

# discard_zeroed_indexes: Kafka does not flush a segment that it rolls if all its records are flushed, so a power cut can zero the last
# entry of its time index. Retention would take that for 1970, and delete the segment. Kafka rebuilds both indexes if one is missing.
discard_zeroed_indexes() {
  previous=''
  set --
  for index in *.timeindex; do
    [ ! -s "$previous" ] || set -- "$@" "$previous"
    previous=$index
  done
  [ $# -eq 0 ] || for last in $(tail -q -c 8 "$@" | od -An -v -tx8); do
    [ "$last" != 0000000000000000 ] || [ ! -e "${1%.*}.log" ] || rm -f "${1%.*}.index" "$1"
    shift
  done
}

mark_replicas() {
  needs dir | while IFS= read -r dir; do
    for replica in "$dir"/*-*[0-9]; do
      [ "${replica##*/}" != __cluster_metadata-0 ] && cd "$replica" || continue
      mark_orphaned_indexes
      mark_cut_start
      [ -e "$dir/.kafka_cleanshutdown" ] || discard_zeroed_indexes
    done
  done
} 2>/dev/null

missing_segments() {
  needs dir | while IFS= read -r dir; do
    for marker in "$dir"/*-*[0-9]/*.lost; do
      [ ! -e "$marker" ] || [ -e "${marker%.lost}.log" ] || printf '%s\n' "$marker"
    done
  done
}

# shellcheck source=/dev/null disable=SC2086 # a list of options
exec_demotion() {
  claim "$run.pid" && [ ! -e "$service.down" ] && . "$base/conf/tools.env" || exit 1
  exec "$JAVA_HOME/bin/java" $KAFKA_JVM_PERFORMANCE_OPTS -Xmx128m -XX:TieredStopAtLevel=1 -cp "$(cat "$base/bin/$component.demote")" \
    fams.broker.Demote "$base"
}

# pause SECONDS: a stop ends only the parent. The files in run/ then belong to the next start.
pause() {
  sleep "$1"
  process "$PPID" && [ "$state" != Z ] || exit 1
}

mark_replicas
while [ -n "$(missing_segments)" ]; do
  echo "$reason" >"$service.waits"
  missing_segments | exec_demotion &
  job=$!
  while [ -e "$service.waits" ] && process "$job" && [ "$state" != Z ]; do pause 1; done
  [ -e "$service.waits" ] && [ "$(cat "$service.accepted" 2>/dev/null)" != "$(cat "$service.child")" ] || break
  pause "$retry_pause"
done
rm -f "$service.waits"
