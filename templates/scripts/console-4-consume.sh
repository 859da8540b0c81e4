# console-4-consume.sh BROKERS CONFIG TOPIC LINE RUN_DIR (after kafka-tool.sh): reads the topic from the beginning with the Kafka 4 console
# consumer. Exits with 0 once LINE is found; otherwise prints the consumer's last output to stderr and exits through `conclude`.
work=$(mktemp -d "$5/console.XXXXXX") || could_not_run "cannot create a temporary directory in $5"
trap 'rm -rf "$work"' EXIT
mkfifo "$work/records" || could_not_run "cannot create a named pipe in $5"
# An open transaction of another producer must not hide the line.
exec_tool kafka-console-consumer.sh --bootstrap-server "$1" --command-config "$2" --topic "$3" --from-beginning \
  --isolation-level read_uncommitted >"$work/records" 2>"$work/said" &
consumer=$!
enforce_timeout "$consumer"
seen=1
grep -q -x -F -e "$4" <"$work/records" && seen=0
kill -TERM "$consumer" 2>/dev/null
wait "$consumer"
status=$?
[ "$seen" != 0 ] || exit 0
tail -n 20 "$work/said" >&2
# The consumer can exit with 0 without having read the line.
[ "$status" != 0 ] || status=1
conclude "$status"
