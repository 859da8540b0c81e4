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

quick_tries=3     # attempts without a pause
retry=30          # seconds between later ones
longest_start=300 # seconds for which a description of the topics is used
done_text='This replica has lost a segment, and is no longer the preferred leader.'

say() {
  printf '%s fams-ops: %s\n' "$(date -u +%Y-%m-%dT%H:%M:%SZ)" "$1"
}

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

# await PID: a signal interrupts `wait`, but not a command in the foreground.
await() {
  job=$1
  wait "$job"
  status=$? job=''
  return "$status"
}

# exec_tool CLASS ARGUMENT...: call it in the background. Kafka's admin client gives up after a minute.
exec_tool() {
  # shellcheck disable=SC2086 # a list of options
  exec "$JAVA_HOME/bin/java" $KAFKA_JVM_PERFORMANCE_OPTS -Xmx256m -XX:TieredStopAtLevel=1 -cp "$(cat "$base/bin/$component.demote")" "$@" \
    --bootstrap-server "$(sed -n 's/^bootstrap\.servers=//p' "$base/conf/tools.properties")" \
    --command-config "$base/conf/tools.properties" >"$run.out" 2>&1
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

# once_started FILE: prints FILE as soon as the broker has started, or after $longest_start seconds.
once_started() {
  deadline=$(($(date +%s) + longest_start))
  until tail -c "+$((log_from + 1))" "$log" 2>/dev/null | grep -q 'Kafka Server started' || [ "$(date +%s)" -ge "$deadline" ]; do
    lives "$run.pid" || return
    sleep 0.1 2>/dev/null || sleep 1
  done
  cat "$1"
}

# Kafka's tool refuses while any reassignment is in progress, or while the broker of one of these replicas is fenced. A broker can be
# elected right after that has ended, so the tool already runs by then, and waits for its input.
demote() {
  exec_tool org.apache.kafka.tools.TopicCommand --describe &
  await $! && { printf '%s\n' "$markers" && cat "$run.out"; } | reassignment >"$run.json" || return 1
  if [ -s "$run.json" ]; then
    once_started "$run.json" |
      exec_tool org.apache.kafka.tools.reassign.ReassignPartitionsCommand --execute --reassignment-json-file /dev/stdin &
    await $! || return 1
    say "somebody has deleted segments, so this broker is now the last replica: $(cat "$run.json")"
  fi
  printf '%s\n' "$markers" | while IFS= read -r marker; do echo "$done_text" >"$marker"; done
}

keep_trying() {
  job='' failures=0
  claim "$run.pid" || return
  trap '[ -z "$job" ] || kill -KILL "$job"; rm -f "$run.pid" "$run.out" "$run.json"' EXIT
  trap 'exit 1' TERM
  # shellcheck source=/dev/null
  . "$base/conf/tools.env"
  while lives "$service.pid" && markers=$(pending_markers) && [ -n "$markers" ] && ! demote; do
    failures=$((failures + 1))
    [ "$failures" -ge "$quick_tries" ] || continue
    [ "$failures" != "$quick_tries" ] ||
      say "could not make this broker the last replica of its incomplete partitions yet: $(root_cause <"$run.out")"
    sleep "$retry" &
    await $!
  done
}

mark_replicas
[ -n "$(pending_markers)" ] || exit 0
log_from=$(size_of "$log")
keep_trying &
