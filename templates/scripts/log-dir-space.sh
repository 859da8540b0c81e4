# Prints `DEVICE BLOCK_SIZE BLOCKS FREE_BLOCKS DELETING_KB` for each of the given log directories. Read-only.

# deleting DIR...: prints for each directory the size in KiB of the replicas that the broker is going to delete.
deleting() {
  for dir; do
    du -sk -- "$dir"/*-delete 2>/dev/null | {
      total=0
      while read -r size name; do total=$((total + size)); done
      echo "$total"
    }
  done
}

file_systems() {
  for dir; do
    device=$(stat -L -c %d -- "$dir") && blocks=$(stat -f -c '%S %b %a' -- "$dir") || return
    echo "$device $blocks"
  done
}

# A replica that is deleted between the two readings would count twice, or not at all.
after=$(deleting "$@")
for attempt in 1 2 3 4 5; do
  before=$after
  spaces=$(file_systems "$@") || exit 1
  after=$(deleting "$@")
  [ "$after" != "$before" ] || break
done

# shellcheck disable=SC2086 # one number per directory
set -- $after
printf '%s\n' "$spaces" | while read -r space; do
  echo "$space $1"
  shift
done
