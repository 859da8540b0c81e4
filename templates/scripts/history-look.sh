# history-look.sh BASE COMPONENT... (after records.sh): prints the cluster history stored on this host. Read-only.
# Records: `now SECONDS`, `booted BOOT_ID SECONDS`. Blocks: `runs`, `seen`, `events N`.
# N is the index of the component. Times are epoch seconds.
base=$1
shift

# Uses the start time of PID 1, in ticks since the kernel booted, because a container starts later than its host.
booted() {
  { read -r stat </proc/1/stat; } 2>/dev/null || return 0
  # shellcheck disable=SC2086
  set -- ${stat##*) }
  ticks=${20}
  hertz=$(getconf CLK_TCK 2>/dev/null) || hertz=100
  read -r boot </proc/sys/kernel/random/boot_id
  while read -r key value; do
    [ "$key" != btime ] || line booted "$boot-$ticks $((value + ticks / hertz))"
  done </proc/stat
}

look() {
  echo 'fams-facts 1'
  line now "$(date +%s)"
  booted
  [ ! -f "$base/history/runs.jsonl" ] || block runs cat "$base/history/runs.jsonl"
  [ ! -f "$base/history/seen.json" ] || block seen cat "$base/history/seen.json"
  number=0
  for component in "$@"; do
    [ ! -f "$base/run/$component.events" ] || block "events $number" tail -n 500 "$base/run/$component.events"
    number=$((number + 1))
  done
  echo end
}

answer look "$@"
