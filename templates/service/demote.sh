#!/bin/sh
# demote.sh BASE: supervise.sh runs this before each start of a Kafka 4 broker. It moves the broker to the end of the replica list of each
# partition from which somebody has deleted segments. Otherwise Kafka would elect it as the preferred leader, and the followers would
# delete their copies. Holding the broker back instead would take down a cluster in which every replica lacks those files.
# An empty OFFSET.lost in a replica's directory asks for that, and is filled once it is done. bin/kafka.demote has Kafka's class path.
set -u
export LC_ALL=C
base=$1
component=kafka
service=$base/run/$component
run=$service.demote
log=$base/log/$component.log
# shellcheck source=templates/service/process.sh
. "$base/bin/process.sh"
# shellcheck source=templates/service/causes.sh
. "$base/bin/causes.sh"

retry=30 # seconds
done_text='This replica has lost a segment, and is no longer the preferred leader.'

say() {
  printf '%s fams-ops: %s\n' "$(date -u +%Y-%m-%dT%H:%M:%SZ)" "$1"
}

# mark_if_cut REPLICA: the oldest leader epoch begins at the log start offset, until the next start adapts it to the segments.
# Kafka renames a segment before it deletes it, and may crash before it has moved the epoch. segments-delete.sh records what it has kept.
mark_if_cut() {
  replica=$1
  { read -r _ && read -r _ && read -r _ log_start; } <"$replica/leader-epoch-checkpoint" || return 0
  set -- "$replica"/*.log
  first=${1##*/}
  first=${first%.log}
  [ "$first" -gt "$log_start" ] || return 0
  set -- "$replica"/*.log.deleted
  [ ! -e "$1" ] && ! grep -qxF -e "${replica##*/} $first" "$service.trimmed" || return 0
  true >>"$replica/$(printf %020d "$log_start").lost"
} 2>/dev/null

mark_cut_replicas() {
  needs dir | while IFS= read -r dir; do
    for path in "$dir"/*-*[0-9]; do [ "${path##*/}" = __cluster_metadata-0 ] || mark_if_cut "$path"; done
  done
}

pending_markers() {
  needs dir | while IFS= read -r dir; do
    for marker in "$dir"/*-*[0-9]/*.lost; do
      [ ! -e "$marker" ] || [ -s "$marker" ] || [ -e "${marker%.lost}.log" ] || printf '%s\n' "$marker"
    done
  done
}

# await COMMAND...: runs it in the background, so that a signal is handled at once.
await() {
  "$@" &
  job=$!
  wait "$job"
  status=$? job=''
  return "$status"
}

# tool CLASS ARGUMENT...: Kafka's admin client gives up after a minute.
tool() {
  # shellcheck disable=SC2086 # a list of options
  await "$JAVA_HOME/bin/java" $KAFKA_JVM_PERFORMANCE_OPTS -Xmx256m -XX:TieredStopAtLevel=1 -cp "$(cat "$base/bin/$component.demote")" "$@" \
    --bootstrap-server "$(sed -n 's/^bootstrap\.servers=//p' "$base/conf/tools.properties")" --command-config "$base/conf/tools.properties"
}

# reassignment: reads the pending markers, then the description of all topics. Prints nothing if no order must change. Fails while one of
# these partitions is being reassigned, because its replica list then has both the old and the new brokers.
reassignment() {
  awk -F '\t' -v id="$(sed -n 's/^node\.id=//p' "$base/conf/server.properties")" '
    /^\// { parts = split($0, path, "/"); pending[path[parts - 1]] = 1; next }
    $2 ~ /^Topic: / && $3 ~ /^Partition: / && $5 ~ /^Replicas: / {
      topic = substr($2, 8); partition = substr($3, 12); replicas = "," substr($5, 11) ","
      if (!((topic "-" partition) in pending)) next
      if (/Adding Replicas/) busy = 1
      if (replicas ~ ("," id ",$") || !sub("," id ",", ",", replicas)) next
      moves = moves (moves ? "," : "") "{\"topic\":\"" topic "\",\"partition\":" partition ",\"replicas\":[" substr(replicas, 2) id "]}"
    }
    END { if (moves && !busy) print "{\"version\":1,\"partitions\":[" moves "]}"; exit busy }'
}

# Kafka's tool refuses while any reassignment is in progress, or while the broker of one of these replicas is not registered.
demote() {
  tool org.apache.kafka.tools.TopicCommand --describe >"$run.out" 2>&1 &&
    { printf '%s\n' "$markers" && cat "$run.out"; } | reassignment >"$run.json" || return 1
  if [ -s "$run.json" ]; then
    tool org.apache.kafka.tools.reassign.ReassignPartitionsCommand --execute --reassignment-json-file "$run.json" >"$run.out" 2>&1 || return 1
    say "somebody has deleted segments, so this broker is now the last replica: $(cat "$run.json")"
  fi
  printf '%s\n' "$markers" | while IFS= read -r marker; do echo "$done_text" >"$marker"; done
}

# await_turn: returns as soon as the broker has started, because it can be elected from then on, and otherwise after $retry seconds.
await_turn() {
  waited=0
  while [ "$waited" -lt "$retry" ]; do
    lives "$service.pid" || exit 0
    if [ -z "$has_started" ] && written_since "$log" "$log_from" | grep -q 'Kafka Server started'; then
      has_started=yes
      return
    fi
    await sleep 1
    waited=$((waited + 1))
  done
}

demote_once_started() {
  job='' has_started='' has_failed=''
  claim "$run.pid" || return
  trap '[ -z "$job" ] || kill -KILL "$job"; rm -f "$run.pid" "$run.out" "$run.json"' EXIT
  trap 'exit 1' TERM
  # shellcheck source=/dev/null
  . "$base/conf/tools.env"
  while await_turn && markers=$(pending_markers) && [ -n "$markers" ] && ! demote; do
    [ -n "$has_failed" ] || say "could not make this broker the last replica of its incomplete partitions yet: $(root_cause <"$run.out")"
    has_failed=yes
  done
}

mark_cut_replicas
[ -n "$(pending_markers)" ] || exit 0
log_from=$(size_of "$log")
demote_once_started &
