# console-produce.sh BROKERS TOPIC LINE (after kafka-tool.sh): sends one line with the Kafka 0.8 console producer. Exits with 0 once all
# in-sync replicas have it; otherwise exits through `conclude`. Without --sync, the producer would exit with 0 even if the send failed.
printf '%s\n' "$3" | exec_tool kafka-console-producer.sh --broker-list "$1" --topic "$2" --sync --request-required-acks -1 &
producer=$!
enforce_timeout "$producer"
wait "$producer" || conclude "$?"
