# tail.sh LINES once|follow FILE...: `once` prints the end of the first log that has lines, with its rotated files. `follow` follows all
# files, even those that do not exist yet.
lines=$1
how=$2
shift 2
if [ "$how" = follow ]; then
  exec tail -n "$lines" -F -q "$@" 2>/dev/null
fi
for log in "$@"; do
  [ -s "$log" ] || [ -s "$log.1" ] || continue
  set --
  found=0
  for file in "$log" "$log".[1-9]; do
    [ -s "$file" ] && [ "$found" -lt "$lines" ] || continue
    set -- "$file" "$@"
    found=$((found + $(tail -n "$lines" "$file" | wc -l)))
  done
  # Unlike cat, grep ends the last line of a file.
  for file in "$@"; do tail -n "$lines" "$file" | LC_ALL=C grep -a ''; done | tail -n "$lines"
  exit
done
echo "fams-ops: no log at $1" >&2
exit 1
