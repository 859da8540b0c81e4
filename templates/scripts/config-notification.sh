# config-notification.sh LOG ID: prints `processed` if a Kafka 0.8 broker has logged the topic config change ID. Read-only.
# requires: nothing
! tail -q -c 1000000 "$1.1" "$1" 2>/dev/null | grep -qF "Processed topic config change $2 for " || echo processed
