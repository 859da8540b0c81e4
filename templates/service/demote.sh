#!/bin/sh
# demote.sh BASE: supervise.sh runs this before each start of a Kafka 4 broker. It moves the broker to the end of the replica list of each
# partition from which somebody has deleted segments. Otherwise Kafka would elect it as the preferred leader, and the followers would
# delete their copies. Holding the broker back for good would take down a cluster in which every replica lacks those files.
# An empty OFFSET.lost in a replica's directory asks for that, and is filled once it is done. bin/kafka.demote has Kafka's class path.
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

longest_wait=45 # seconds; after that the broker starts, and Demote.java goes on beside it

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

mark_replicas() {
  needs dir | while IFS= read -r dir; do
    for replica in "$dir"/*-*[0-9]; do
      [ "${replica##*/}" != __cluster_metadata-0 ] && cd "$replica" || continue
      mark_orphaned_indexes
      mark_cut_start
    done
  done
} 2>/dev/null

pending_markers() {
  needs dir | while IFS= read -r dir; do
    for marker in "$dir"/*-*[0-9]/*.lost; do
      [ ! -e "$marker" ] || [ -s "$marker" ] || [ -e "${marker%.lost}.log" ] || printf '%s\n' "$marker"
    done
  done
}

# Java compiles the source file. A runtime without the module jdk.compiler says so in the service's output.
# shellcheck source=/dev/null disable=SC2086 # a list of options
exec_demotion() {
  claim "$run.pid" && [ ! -e "$service.down" ] && . "$base/conf/tools.env" || exit 1
  exec "$JAVA_HOME/bin/java" $KAFKA_JVM_PERFORMANCE_OPTS -Xmx128m -XX:TieredStopAtLevel=1 -cp "$(cat "$base/bin/$component.demote")" \
    "$base/bin/Demote.java" "$base/conf/tools.properties" "$(sed -n 's/^node\.id=//p' "$base/conf/server.properties")"
}

mark_replicas
[ -n "$(pending_markers)" ] || exit 0
pending_markers | exec_demotion &
job=$!
echo 'making itself the last replica of the partitions from which somebody has deleted segments' >"$service.waits"
waited=0
while [ "$waited" -lt "$longest_wait" ] && process "$job" && [ "$state" != Z ]; do
  sleep 1
  waited=$((waited + 1))
done
rm -f "$service.waits"
