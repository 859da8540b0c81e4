# console-4-produce.sh BROKERS CONFIG TOPIC LINE RUN_DIR (after kafka-tool.sh): sends one line with the Kafka 4 console producer.
# Exits with 0 once all in-sync replicas have it; otherwise exits through `conclude`.
work=$(mktemp -d "$5/console.XXXXXX") || could_not_run "cannot create a temporary directory in $5"
trap 'rm -rf "$work"' EXIT
printf '%s\n' "$4" |
  exec_tool kafka-console-producer.sh --bootstrap-server "$1" --command-config "$2" --topic "$3" --sync --request-required-acks all \
    >"$work/said" 2>&1 &
producer=$!
enforce_timeout "$producer"
wait "$producer"
status=$?
# The producer exits with 0 even if the send failed, and only logs the error.
[ "$status" != 0 ] || ! grep -q 'ERROR\|Exception' "$work/said" || status=1
[ "$status" != 0 ] || exit 0
tail -n 20 "$work/said" >&2
conclude "$status"
