# accept-loss BASE: lets the broker's current process start although it lacks segments; see demote.sh. A later process waits again.
# requires: nothing
[ ! -e "$1/run/kafka.child" ] || cat "$1/run/kafka.child" >"$1/run/kafka.accepted"
