# log-search.sh LOG LINES DATED SINCE NEWER OLDER TEXT PATTERN: searches a log and its rotated files. The first line of the output is the
# log's oldest line with a time, or empty. The last LINES of `grep -n` follow, where a match comes with the line with a time before it.
# DATED matches a line with a time, and PATTERN one with TEXT. Unless SINCE (epoch seconds) is 0, each file is read from after the last
# line that matches OLDER before the first that matches NEWER.
# requires: nothing
export LC_ALL=C
log=$1 lines=$2 dated=$3 since=$4 newer=$5 older=$6 text=$7 pattern=$8
inode=$(stat -Lc %i "$log" 2>/dev/null)
set --
for file in "$log" "$log".[1-9]; do
  [ -e "$file" ] || continue
  [ -f "$file" ] && [ -r "$file" ] || { echo "$file is not readable" >&2 && exit 1; }
  set -- "$file" "$@"
done
printf '%s\n' "$(grep -ahE -m 1 -e "$dated" /dev/null "$@" | head -n 1 | cut -c 1-40 | tr -d '\000')"
for file in "$@"; do
  [ "$(stat -Lc %Y "$file")" -ge "$since" ] || continue
  skipped=0
  [ "$since" = 0 ] || skipped=$(sed -nE -e "/$newer/q" -e "/$older/=" "$file" | tail -n 1)
  tail -n "+$((${skipped:-0} + 1))" "$file" | grep -aE -e "$dated" -e "$pattern"
done | grep -anF -B 1 -e "$text" | tail -n "$lines"
[ -z "$inode" ] || [ "$inode" = "$(stat -Lc %i "$log")" ] || { echo "$log was rotated during the search; run it again" >&2 && exit 1; }
