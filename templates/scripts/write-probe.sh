# write-probe.sh DIR: writes and flushes one byte in a data directory, and deletes it. Prints `begun`, and then `ok`, `hangs`, or dd's error.
# The name is one that every release takes for its own temporary file. A write that hangs cannot be killed, so no second one is started.
# requires: nothing
probe=$1/.probe.fams-put.write
echo begun
# The pattern is on standard input, or one grep would find another in the list of processes.
# shellcheck disable=SC2062
is_writing() { printf '%s\n' "of=$probe" | grep -qsF -f - /proc/[0-9]*/cmdline; }
waited=0
while is_writing; do
  [ $((waited += 1)) -le 5 ] || { echo hangs && exit; }
  sleep 1
done
LC_ALL=C dd if=/dev/zero of="$probe" bs=1 count=1 conv=fsync 2>&1 && echo ok
rm -f -- "$probe" 2>/dev/null
exit 0
