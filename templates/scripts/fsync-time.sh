# fsync-time.sh DIR WRITES: times three rounds of WRITES synced appends in DIR, or in its nearest existing parent. Prints the uptime in
# seconds before and after each round. A round that takes seconds is the last.
# requires: nothing
dir=$1 writes=$2
while [ ! -d "$dir" ] && [ -n "$dir" ]; do dir=${dir%/*}; done
probe=$dir/.fsync.fams-put.$$
trap 'rm -f -- "$probe"' EXIT
trap 'exit 1' HUP INT TERM PIPE

append() {
  dd if=/dev/zero of="$probe" bs=4096 count="$writes" oflag=dsync 2>/dev/null && return
  # BusyBox lacks that flag.
  written=0
  while [ "$written" -lt "$writes" ]; do
    error=$(LC_ALL=C dd if=/dev/zero of="$probe" bs=4096 count=1 seek="$written" conv=fsync 2>&1) || {
      printf '%s\n' "$error" | head -n 1 >&2
      exit 1
    }
    written=$((written + 1))
  done
}

for _ in 1 2 3; do
  read -r before _ </proc/uptime
  append
  read -r after _ </proc/uptime
  echo "$before $after"
  [ $((${after%.*} - ${before%.*})) -lt 2 ] || break
done
