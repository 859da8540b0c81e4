# failed-logins.sh LOG: prints the local time as the broker writes it, then the latest failed logins in LOG and its predecessor.
# requires: nothing
export LC_ALL=C
date '+%Y-%m-%d %H:%M:%S'
for file in "$1.1" "$1"; do
  [ ! -e "$file" ] || [ -r "$file" ] || { echo "$file is not readable" >&2 && exit 1; }
done
for file in "$1.1" "$1"; do
  [ ! -e "$file" ] || tail -c 1048576 "$file"
done | grep -aE 'Failed (re-)?authentication with' | tail -n 200 | cut -c 1-600
