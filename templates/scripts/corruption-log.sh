# corruption-log.sh read RECORD LOG DIR...  prints the events in RECORD, those that the broker has logged since, and the replicas that a
#                                           repair has set aside in the log directories
# corruption-log.sh write RECORD TEXT       replaces RECORD
# The first line of RECORD is `position FILE BYTES`: how far the log was read. FILE is its first timestamp, which survives a rotation.
verb=$1 record=$2
export LC_ALL=C
if [ "$verb" = write ]; then
  printf '%s\n' "$3" >"$record.$$" && mv -f "$record.$$" "$record" && exit 0
  rm -f "$record.$$"
  exit 1
fi
log=$3
shift 3

for dir; do
  for kept in "$dir"/fams-ops-corrupt-0.0-stray/*.bad; do
    [ ! -d "$kept" ] || printf 'kept %s\n' "$kept"
  done
done

seen_file='' seen_bytes=0 has_events=no
if [ -r "$record" ]; then
  {
    read -r _ seen_file seen_bytes
    while read -r event; do
      has_events=yes
      printf 'recorded %s\n' "$event"
    done
  } <"$record"
fi
case $seen_bytes in '' | 0?* | *[!0-9]*) seen_file='' seen_bytes=0 ;; esac
date '+now %s'
[ -e "$log" ] || exit 0

# identify FILE: sets $id.
identify() {
  [ -r "$1" ] || {
    echo "$1 is not readable" >&2
    exit 1
  }
  read -r day time _ <"$1"
  id=${day}T$time
}

identify "$log"
current=$id
size=$(stat -Lc %s "$log") || exit 1
[ "$current" != "$seen_file" ] || [ "$size" -ge "$seen_bytes" ] || seen_bytes=0

# The arguments become the files with unread lines, oldest first.
set --
skip=0
for file in "$log" "$log".[1-9]; do
  [ -e "$file" ] || continue
  set -- "$file" "$@"
  identify "$file"
  if [ "$id" = "$seen_file" ]; then
    skip=$seen_bytes
    break
  fi
done

unread() {
  tail -c "+$((skip + 1))" "$1"
  shift
  [ $# -eq 0 ] || cat "$@"
}

problems='Error processing fetch|Found invalid messages during fetch|as uncleanable|Failed to load metadata from|Error loading transactions'
problems="$problems|below high watermark|marked as RECOVERING|recovering segment and rebuilding"
recoveries='Created log for partition| cleaned log |Starting the log cleaner|Finished loading'
name='([A-Za-z0-9._-]+-[0-9]+)'
if [ "$has_events" = yes ] || unread "$@" | grep -aqE "$problems"; then
  zone=$(date +%z)
  # A consumer that retries causes the same line many times a second, so only the last of equal events is printed.
  unread "$@" | grep -aE "$problems|$recoveries" | sed -nE "
    s/.*Error processing fetch .* on partition ([^ ]*:)?$name: .*fetchOffset=([0-9]+).*/suspect \2 \3/p
    s/.*Found invalid messages during fetch for partition $name offset ([0-9]+).*/suspect \1 \2/p
    s/.*logStartOffset=([0-9]+).*Marking its partition \($name\) as uncleanable.*/uncleanable \2 \1/p
    s/.*Marking its partition \($name\) as uncleanable.*/uncleanable \1 0/p
    s/.*Failed to load metadata from $name .*([Cc]orrupt|InvalidRecord|Record size|[Mm]agic).*/unloadable \1 0/p
    s/.*Error loading transactions from transaction log $name.*/unloadable \1 0/p
    s/^([0-9-]+) ([0-9:]+),.* Truncating $name to offset ([0-9]+) below high watermark ([0-9]+)$/truncated \3 \4 \5 \1T\2$zone/p
    s/.*Finished loading of metadata from $name .*/loaded \1/p
    s/.*Created log for partition $name in .*/created \1/p
    s/.*Log cleaner thread [0-9]+ cleaned log $name .*/cleaned \1/p
    s/.*Starting the log cleaner.*/restarted/p" |
    grep -n '' | sed 's/:/ /' | sort -k 2 -k 1,1nr | uniq -f 1 | sort -n | sed 's/^[0-9]*/logged/'
  # Kafka cuts a segment whose index it rebuilds at the first bad batch. The next segment's name tells where it should end.
  unread "$@" | sed -nE 's/.* corresponding to log file (.+\/[0-9]{20}\.log)[ ,].*recovering segment and rebuilding.*/\1/p' | tail -n 500 |
    while read -r segment; do
      replica=${segment%/*}
      printf '%s\n' "$replica"/*.log | grep -FxA 1 "$segment" | sed -nE "2s/.*\/0*([0-9]+)\.log$/logged rebuilt ${replica##*/} \1/p"
    done
  # Unclean elections of this broker. Without a previous leader, a starting broker is replaying an earlier one.
  if unread "$@" | grep -aE 'marked as RECOVERING|starts at leader epoch' | sed -nE "/RECOVERING/{
    n
    s/^([0-9-]+) ([0-9:]+),.* Leader $name .* from offset ([0-9]+) .*Previous leader Some.*/elected \3 \4 \1T\2$zone/p
  }" | grep .; then
    for file in "${record%.*}".watermarks.[1-9]; do
      [ ! -r "$file" ] || sed -nE "s/^([^ ]+) ([0-9]+) ([0-9]+)$/watermark \1-\2 \3 $(stat -c %Y "$file")/p" "$file"
    done
  fi
fi

# After a rotation in the meantime, lines may have been missed. The next call then reads them again.
identify "$log"
[ "$id" = "$current" ] || exit 0
printf 'position %s %s\n' "$current" "$size"
[ $# -eq 1 ] && [ $((size - skip)) -lt 1048576 ] || echo behind
