# application-output.sh BASE: prints the host's addresses and time and, for each application, its age and the latest lines about connections,
# topics and failed writes in its log.
# requires: nothing
export LC_ALL=C
grep -B 1 '32 host LOCAL' /proc/net/fib_trie 2>/dev/null | sed -n 's/.*|-- /address /p'
now=$(date +%s)
echo "now $now"
for file in "$1"/run/app-*.since; do
  { read -r since <"$file"; } 2>/dev/null || continue
  component=$(basename "$file" .since)
  # The launcher of a scheduled application starts after the previous run, whose start is recorded in milliseconds.
  ! grep -qs '^everyMs=' "$1/run/$component.current/version.properties" ||
    since=$(sed -n 's/^startedAt=\([0-9]*\)...$/\1/p' "$1/run/$component.runs" 2>/dev/null)
  echo "$component age $((now - ${since:-$now} + 1))"
  [ -z "$(find "$1/log/$component.log" -mmin +2 2>/dev/null)" ] || echo "$component quiet yes"
  tail -c 65536 "$1/log/$component.log" 2>/dev/null | grep -aiE 'fams-ops: starting|connect|resolv|dial |ssl' | tail -n 20 | cut -c 1-500 |
    sed "s/^/$component line /"
  # A client may name a missing topic only once, so other lines must not push that out.
  tail -c 65536 "$1/log/$component.log" 2>/dev/null | grep -aiE 'fams-ops: starting|unknown.topic.or.part|not [a-z]* in [a-z ]*metadata' |
    tail -n 10 | cut -c 1-500 | sed "s/^/$component topic /"
  tail -c 65536 "$1/log/$component.log" 2>/dev/null | grep -aiE 'fams-ops: starting|too.?large|timed.out|expiring|fenced|ProducerEpoch' |
    tail -n 10 | cut -c 1-500 | sed "s/^/$component write /"
done
