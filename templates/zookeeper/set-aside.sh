#!/bin/sh
# set-aside.sh DATA_DIR: renames empty transaction logs, which a power loss or a full disk can leave behind. ZooKeeper 3.4.6 exits with
# an EOFException if it finds one (ZOOKEEPER-1621). Written by fams-ops; edits are overwritten.
header=16 # size of the file header in bytes

for log in "$1"/version-2/log.*; do
  case ${log##*/log.} in *[!0-9a-f]*) continue ;; esac
  [ -f "$log" ] && size=$(wc -c <"$log") || continue
  # ZooKeeper preallocates a log with zeros.
  if [ "$size" -ge "$header" ] && [ -n "$(tr -d '\000' <"$log" | head -c 1)" ]; then continue; fi
  # ZooKeeper ignores file names with a second dot.
  mv -f "$log" "$log.empty" || continue
  printf '%s fams-ops: %s holds no transaction (%s bytes): renamed to %s\n' \
    "$(date -u +%Y-%m-%dT%H:%M:%SZ)" "$log" "$size" "${log##*/}.empty"
done
