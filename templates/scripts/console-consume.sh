# console-consume.sh ZOOKEEPER TOPIC LINE RUN_DIR (after kafka-tool.sh): reads the topic from the beginning with the Kafka 0.8 console
# consumer. Exits with 0 once LINE is found; otherwise prints the consumer's last output to stderr and exits through `conclude`.
work=$(mktemp -d "$4/console.XXXXXX") || could_not_run "cannot create a temporary directory in $4"
trap 'rm -rf "$work"' EXIT
mkfifo "$work/records" || could_not_run "cannot create a named pipe in $4"
# Without consumer.id, the consumer derives an id from the hostname, and exits if the hostname does not resolve.
echo "consumer.id=fams-ops-${work##*.}-$$" >"$work/properties" || could_not_run "cannot write to $4"

exec_tool kafka-console-consumer.sh --zookeeper "$1" --topic "$2" --from-beginning --consumer.config "$work/properties" \
  >"$work/records" 2>"$work/said" &
consumer=$!
enforce_timeout "$consumer"
# Keep the pipe open until the consumer exits. If it closed earlier, the consumer would shut down and commit its offsets while SIGTERM makes
# it delete its group from ZooKeeper, which could leave the group behind.
exec 4<"$work/records"
seen=1
grep -q -x -F -e "$3" <&4 && seen=0
kill -TERM "$consumer" 2>/dev/null
wait "$consumer"
status=$?
[ "$seen" != 0 ] || exit 0
tail -n 20 "$work/said" >&2
# The consumer can exit with 0 without having read the line.
[ "$status" != 0 ] || status=1
conclude "$status"
