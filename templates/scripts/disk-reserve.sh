# disk-reserve.sh DIR CLUSTER COMPONENT ID FILE KIB LEAVE_KIB: sets the size of the reserve FILE in a data directory; 0 removes it.
# The file grows only if LEAVE_KIB stay free. Shrinking it needs no free space.
enter_own_dir "$@"
file=$5
wanted=$6
leave=$7

# The space that this user can allocate, which excludes the blocks reserved for root.
free_kib() {
  blocks=$(stat -f -c '%a * %S' .)
  # shellcheck disable=SC2004
  echo $(($blocks / 1024))
}

cut_to() {
  if [ "$1" -eq 0 ]; then rm -f "$file"; else dd if=/dev/null of="$file" bs=1024 seek="$1"; fi 2>&1
}

# Not every host has fallocate, and not every file system supports it.
grow() {
  fallocate -l $((wanted * 1024)) "$file" 2>/dev/null || dd if=/dev/zero of="$file" bs=1048576 count=$((wanted / 1024)) 2>&1
}

umask 077
[ ! -L "$file" ] || fail "$1/$file is a symbolic link"
held=$(($(stat -c %s "$file" 2>/dev/null || echo 0) / 1024))
if [ "$wanted" -lt "$held" ]; then
  output=$(cut_to "$wanted") || fail "$output"
  answer changed
elif [ "$wanted" -eq "$held" ] || [ $(($(free_kib) + held - wanted)) -lt "$leave" ]; then
  answer ok
elif output=$(grow); then
  answer changed
else
  cut_to "$held" >/dev/null
  fail "$output. Set a smaller kafka.diskReserve in the inventory, or off"
fi
