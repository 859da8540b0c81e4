# broker-log-lines.sh LOG GREP_ARGUMENT...: prints the local time as the broker writes it, then the latest matches in LOG and its predecessor.
# requires: nothing
export LC_ALL=C
log=$1
shift
date '+%Y-%m-%d %H:%M:%S'
for file in "$log.1" "$log"; do
  [ ! -e "$file" ] || [ -r "$file" ] || { echo "$file is not readable" >&2 && exit 1; }
done
for file in "$log.1" "$log"; do
  [ ! -e "$file" ] || tail -c 1048576 "$file"
done | grep -aE "$@" | tail -n 200 | cut -c 1-600
