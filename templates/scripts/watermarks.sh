# Rebuilds the high watermarks of a Kafka 0.8 log directory from the names of its segments. Also part of the broker's start script.
# requires: nothing

# offset_of FILE: sets $offset to the base offset in the name of a segment or snapshot.
offset_of() {
  offset=${1##*/}
  offset=${offset%%[!0-9]*}
  offset=${offset#"${offset%%[!0]*}"}
  offset=${offset:-0}
}

# lacks_watermarks: a follower without high watermarks deletes all of its records. The file is rightly empty until there is a replica.
lacks_watermarks() {
  [ ! -e meta.properties ] && [ ! -s replication-offset-checkpoint ] || return 1
  for segment in ./*-*[0-9]/*.log; do
    [ ! -s "$segment" ] || [ -e "${segment%/*}/partition.metadata" ] || return 0
  done
  return 1
}

# segment_watermarks: prints a checkpoint with the start of each active segment.
segment_watermarks() {
  set --
  for replica in *-*[0-9]; do
    for active in "$replica"/*.log; do :; done
    offset_of "$active"
    [ ! -e "$active" ] || set -- "$@" "${replica%-*} ${replica##*-} $offset"
  done
  printf '%s\n' 0 $# "$@"
}
