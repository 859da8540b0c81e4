# metadata-log.sh BASE COMPONENT DIR VERB ...: reads or changes the KRaft metadata log in the data directory DIR of a stopped node.
#   list                             prints the names of its files
#   read FILE                        prints a file, compressed with gzip
#   fence COPY STATE                 copies the log to the directory COPY unless that exists, then replaces quorum-state
#   state STATE                      replaces quorum-state, if there is one
#   append FILE SHA256 BYTES BASE64  replaces the segment, if it is unchanged, with its first BYTES and one more batch
# Files are replaced by a rename, so an interrupted step changes nothing. Requires placing.sh.
base=$1 component=$2 log=$3/__cluster_metadata-0 verb=$4
shift 4

refuse() {
  echo "$1" >&2
  exit 1
}

# commit PATH: renames $part. The directory is synced too, because later steps on other hosts rely on this one.
commit() {
  flush "$part"
  mv -f -- "$part" "$1" || exit
  flush "${1%/*}"
}

copy_log() {
  part "$1"
  mkdir -p -- "$part" && chmod 700 "$part" && cp -pR -- "$log"/* "$part" || exit
  for file in "$part"/*; do flush "$file"; done
  commit "$1"
}

write_state() {
  part "$log/quorum-state"
  printf %s "$1" >"$part" || exit
  commit "$log/quorum-state"
}

# A host that has only the data directories has no service scripts.
if [ -e "$base/bin/service.sh" ]; then
  case $(sh "$base/bin/service.sh" status "$base" "$component" </dev/null) in
    'state stopped'* | 'state failed'*) ;;
    *) refuse "$component is not stopped" ;;
  esac
fi

umask 027
part=''
trap '[ -z "$part" ] || rm -rf -- "$part"' EXIT
case $verb in
  list) [ ! -e "$log" ] || ls -- "$log" ;;
  read) gzip -1 <"$log/$1" ;;
  fence)
    [ -d "$1" ] || copy_log "$1"
    write_state "$2"
    ;;
  state) [ ! -e "$log/quorum-state" ] || write_state "$1" ;;
  append)
    sum "$log/$1"
    [ "$sum" = "$2" ] || refuse "$log/$1 has changed since it was read"
    part "$log/$1"
    { head -c "$3" <"$log/$1" && printf %s "$4" | base64 -d; } >"$part" || exit
    commit "$log/$1"
    ;;
  *) refuse "unknown: $verb" ;;
esac
