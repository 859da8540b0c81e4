# segments-delete.sh LOG_DIR CLUSTER COMPONENT ID BASE [REPLICA KEEP BYTES]...: deletes files of a stopped broker. Needs no free space.
# KEEP is the oldest offset that stays. The newest segment always stays, unless KEEP is `nothing`, which deletes the whole replica.
# If BYTES is not 0, KEEP is the log end offset at that size of the active segment. An empty segment then replaces it, as when Kafka rolls.
enter_own_dir "$@"
dir=$1
base=$5
run=$base/run/$3
shift 5

# shellcheck source=templates/service/process.sh
. "$base/bin/process.sh"
if lives "$run.pid" || lives "$run.child"; then fail "the broker is running (process $owner)"; fi
# A broker that was started by hand has no pid file, but keeps its lock file open.
# shellcheck disable=SC2010
if ls -l /proc/[0-9]*/fd 2>/dev/null | grep -qF -e "-> $PWD/.lock"; then fail "another process has locked $dir"; fi

# Two clusters can have the same name.
found=$(sed -n 's/^cluster\.id=//p' meta.properties 2>/dev/null)
expected=$(cat "$base/conf/cluster.id" 2>/dev/null)
[ -z "$found" ] || [ "$found" = "$expected" ] || fail "$dir belongs to the Kafka cluster $found, not to $expected"

# note_repair REPLICA: lets a repeated command resume although the disk is no longer full. The next start removes the note.
note_repair() {
  { echo "repaired ${1%-*}" >"$run.down"; } 2>/dev/null
}

# Oldest first, so that a kill leaves no gap. Kafka removes the indexes of a missing segment by itself.
# A broker in a crash loop truncates and refills its log until it is stopped, so KEEP can be inside a segment or past the end.
delete_before() {
  kept=
  for log in "$1"/[0-9]*.log; do
    [ -f "$log" ] || fail "$dir/$1 has changed since the plan was made: it has no segments"
    offset=${log##*/}
    offset=${offset%.log}
    [ "$offset" -le "$2" ] || break
    if [ -n "$kept" ]; then
      segment=$1/$kept
      output=$(rm -f -- "$segment.log" "$segment.index" "$segment.timeindex" "$segment.txnindex" "$segment.snapshot" 2>&1) || fail "$output"
      note_repair "$1"
      result=changed
    fi
    kept=$offset
  done
  # For first-segments.sh: this replica may begin later than its peers.
  [ -z "$kept" ] || { echo "$1 $kept" >>"$run.trimmed"; } 2>/dev/null
}

# roll REPLICA KEEP BYTES: a segment that has grown since the plan has records that the plan did not see.
roll() {
  [ "$3" -gt 0 ] || return 1
  for active in "$1"/[0-9]*.log; do :; done
  offset=${active##*/}
  [ "${offset%.log}" -lt "$2" ] && [ "$(stat -c %s -- "$active")" -le "$3" ] && true >"$1/$2.log"
} 2>/dev/null

result=ok
while [ $# -ge 3 ]; do
  [ ! -L "$1" ] || fail "$dir/$1 is a symbolic link"
  note_repair "$1"
  if [ "$2" != nothing ]; then
    delete_before "$1" "$2"
    if roll "$1" "$2" "$3"; then delete_before "$1" "$2"; fi
  elif [ -d "$1" ]; then
    output=$(rm -rf -- "$1" 2>&1) || fail "$output"
    { echo "$1 nothing" >>"$run.trimmed"; } 2>/dev/null
    note_repair "$1"
    result=changed
  fi
  shift 3
done
answer "$result"
