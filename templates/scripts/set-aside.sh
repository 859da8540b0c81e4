# set-aside.sh MODE BASE COMPONENT RECORD JAVA CLASS_PATH DIR FILE...: moves damaged files of the data directory DIR to BASE/damaged.
# RECORD is the expected content of DIR/fams-ops.json, in base64. MODE is one of:
#   copy      only keeps a copy of each FILE, because the caller rewrites it
#   file      sets aside each FILE that is still damaged and can be rebuilt on this host
#   metadata  also sets aside the node's whole copy of the metadata, if a FILE makes it unusable
# The damaged file always goes last, so after an interruption the next run finds it again.
# requires: placing damage
mode=$1 base=$2 run=$2/run/$3 record=$4 java=$5 class_path=$6 dir=$7
shift 7
kept=$base/damaged/$(date -u +%Y%m%dT%H%M%SZ)$dir

must() {
  output=$("$@" 2>&1) || fail "$output"
}

# keep PATH: the copies are private, because the metadata contains credentials.
keep() {
  copy=$kept/$1
  (umask 077 && mkdir -p "${copy%/*}") || fail "cannot create ${copy%/*}"
  must cp -fpR "./$1" "${copy%/*}/"
  for copied in "$copy"/* "$copy"; do [ ! -e "$copied" ] || flush "$copied"; done
}

discard() {
  for path in "$@"; do
    [ -e "$path" ] || continue
    keep "$path"
    must rm -f "./$path"
  done
}

# discard_dir DIR: a partly deleted log would look valid, so it is renamed first, as Kafka renames the log of a deleted topic.
discard_dir() {
  keep "$1"
  deleted=./$1.00000000000000000000000000000000-delete
  must rm -rf "$deleted"
  must mv "./$1" "$deleted"
  must rm -rf "$deleted"
}

# rewrite FILE COMMAND...: replaces FILE with the output of COMMAND.
rewrite() {
  target=./$1
  keep "$1"
  shift
  part ./repair
  ("$@") >"$part" || fail "cannot write to $dir"
  flush "$part"
  must mv -f "$part" "$target"
}

# sibling_topic_id: prints the id that another partition of $topic has.
sibling_topic_id() {
  for other in "./$topic"-*; do
    case ${other#"./$topic"-} in *[!0-9]*) continue ;; esac
    grep -asE "$topic_id_line" "$other/partition.metadata" && break
  done | cut -d ' ' -f 2
}

# topic_records: prints `TIME NAME ID` for each TopicRecord in the broker's copy of the metadata, oldest first.
topic_records() {
  cd "$(sed -n 's/^dir //p' "$base/bin/${run##*/}.needs" | head -n 1)/$metadata" || return
  files='' depth=stopped
  for snapshot in *.checkpoint; do
    [ -s "$snapshot" ] && is_snapshot "$snapshot" && files=,$snapshot && break
  done
  for segment in *.log; do files=$files,$segment; done
  unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
  # The tool has moved between Kafka 4 releases.
  for tool in org.apache.kafka.tools.DumpLogSegments kafka.tools.DumpLogSegments; do
    "$java" -Xmx128m -XX:+UseSerialGC -cp "$class_path" "$tool" --cluster-metadata-decoder --files "${files#,}" </dev/null && break
  done | sed -nE 's/^.* CreateTime: ([0-9]+) .*"type":"TOPIC_RECORD".*"name":"([^"]+)","topicId":"([^"]+)".*$/\1 \2 \3/p'
} 2>/dev/null

# recorded_topic_id: prints the id that $topic had when $replica was last written. It may have been deleted and created again since.
recorded_topic_id() {
  for active in "./$replica"/*.log; do :; done
  written=$(stat -c %Y "$active") || return
  printf '%s\n' "$topics" | {
    while read -r created name candidate; do
      if [ "$name" = "$topic" ] && { [ -z "$id" ] || [ $((created / 1000)) -le "$written" ]; }; then id=$candidate; fi
    done
    printf '%s\n' "$id"
  }
}

# restore_topic_id REPLICA: Kafka takes a replica without a topic id for a leftover, and replaces it with an empty one.
topics=''
restore_topic_id() {
  replica=$1 topic=${1%.*-future}
  topic=${topic%-*}
  id=$(sibling_topic_id)
  if [ -z "$id" ]; then
    topics=${topics:-$(topic_records)}
    id=$(recorded_topic_id)
  fi
  for active in "./$replica"/*.log; do :; done
  if [ -n "$id" ]; then
    rewrite "$replica/partition.metadata" printf 'version: 0\ntopic_id: %s' "$id"
  elif [ ! -e "$active" ] || { [ "${active##*/}" = "$first_segment" ] && [ ! -s "$active" ]; }; then
    discard_dir "$replica"
  else
    fail "the id of the topic $topic is not in this broker's metadata log. Copy $replica/partition.metadata from another replica"
  fi
}

# recovery_points: prints a checkpoint with the start of each replica's second-newest segment. Without one, Kafka would recover every
# segment, and delete all that follow a bad block.
recovery_points() {
  set --
  for replica in *-*[0-9]; do
    [ "$replica" != "$metadata" ] || continue
    previous='' active=''
    for segment in "$replica"/*.log; do previous=$active active=$segment; done
    offset_of "${previous:-$active}"
    [ ! -e "$active" ] || set -- "$@" "${replica%-*} ${replica##*-} $offset"
  done
  printf '%s\n' 0 $# "$@"
}

# Kafka recovers a segment that has no offset index, which rebuilds its other indexes and its leader epochs.
repair_file() {
  case $1 in
    "$metadata"/* | *-delete/* | *-stray/*) discard "$1" ;;
    */partition.metadata) restore_topic_id "${1%/*}" ;;
    */leader-epoch-checkpoint) discard "${1%/*}"/*.index "$1" ;;
    *index) discard "${1%.*}.index" "$1" ;;
    replication-offset-checkpoint) if [ -e meta.properties ]; then discard "$1"; else rewrite "$1" segment_watermarks; fi ;;
    recovery-point-offset-checkpoint) rewrite "$1" recovery_points ;;
    # ZooKeeper derives a missing epoch from its last zxid, but exits if the accepted epoch is then below the current one.
    */acceptedEpoch) if [ -e version-2/currentEpoch ]; then rewrite "$1" cat version-2/currentEpoch; else discard "$1"; fi ;;
    *) discard "$1" ;;
  esac
}

umask 027
cd "$dir" 2>/dev/null && [ "$(base64 2>/dev/null <fams-ops.json | tr -d '\n')" = "$record" ] ||
  fail "$dir lacks the identity file (fams-ops.json) of this node: is the right disk mounted?"
# shellcheck source=templates/service/process.sh
(. "$base/bin/process.sh" && ! lives "$run.pid" && ! lives "$run.child") || fail "${run##*/} is running"

if [ "$mode" = copy ]; then
  for file in "$@"; do [ ! -e "$file" ] || keep "$file"; done
  answer ok
  exit 0
fi

planned=" $* " result=ok unusable=''
# shellcheck disable=SC2046
set -- $(scan_damage stopped "$run" | grep -E '^[a-z]+ [a-z]+ [A-Za-z0-9._/-]+$')
while [ $# -ge 3 ]; do
  case $1$planned in
    file*" $3 "*) [ ! -e "$3" ] || repair_file "$3"; result=changed ;;
    metadata*" $3 "*) unusable=${3%%/*} ;;
  esac
  shift 3
done
if [ -n "$unusable" ]; then
  [ "$mode" = metadata ] || fail "$dir/$unusable has more damage than the plan has found"
  discard_dir "$unusable"
  [ "$unusable" != "$metadata" ] || must mkdir "$metadata"
  result=changed
fi
answer "$result"
