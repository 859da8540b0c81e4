# segments.sh BASE LOG_DIR [sizes]: lists the segments in a log directory. Read-only. Prints
#   repaired TOPIC                         if segments-delete.sh has run since the broker was stopped
#   compacted TOPIC PARTITION OFFSET       for each checkpoint of the log cleaner
#   segment BYTES MTIME ./REPLICA/BASE.log
# and then, without `sizes`, the last entry of each time index: 12 bytes, after the header that tail adds.
sed -n '/^repaired /p' "$1/run/kafka.down" 2>/dev/null
[ -d "$2" ] || exit 0
cd -- "$2" || exit 1
tr -d '\000' 2>/dev/null <cleaner-offset-checkpoint | sed 's/^/compacted /'
echo
# A running broker deletes files during the listing, so errors are expected.
find . -mindepth 2 -maxdepth 2 -type f -name '*.log' -exec stat -c 'segment %s %Y %n' {} + 2>/dev/null
[ "${3-}" != sizes ] || exit 0
find . -mindepth 2 -maxdepth 2 -type f -name '*.timeindex' -size +11c -exec tail -c 12 /dev/null {} + 2>/dev/null
exit 0
