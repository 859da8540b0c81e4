# Finds the reason why a service cannot start, and keeps the evidence of a crash. Sourced by supervise.sh, service.sh and facts.sh.
# bin/COMPONENT.needs has one requirement per line: `dir PATH` for a data directory, `peer HOST` for a member of the service's quorum.

# needs KIND: prints the requirements of that kind.
needs() {
  sed -n "s/^$1 //p" "$base/bin/$component.needs" 2>/dev/null
}

# unmounted_dir: prints the first data directory that is missing or empty, as it is before its disk is mounted. A directory with other
# content is left to the start script, which refuses it unless the identity file matches.
unmounted_dir() {
  needs dir | while IFS= read -r dir; do
    for entry in "$dir"/*; do
      [ ! -e "$entry" ] || [ "$entry" = "$dir/lost+found" ] || continue 2
    done
    printf '%s\n' "$dir"
    break
  done
}

# replaced_dir: prints the first data directory that has an identity file, but was never in use: each start leaves fams-ops.started in it.
replaced_dir() {
  needs dir | while IFS= read -r dir; do
    [ -e "$dir/fams-ops.json" ] && [ ! -e "$dir/fams-ops.started" ] || continue
    printf '%s\n' "$dir"
    break
  done
}

# space_problem: says which data directory of a KRaft node has no room for log recovery, which writes a small file per partition.
# Kafka 4 takes a failed write there for corruption, and deletes the segment. The limits are within those of a full disk in host.disk.
space_problem() {
  needs dir | while IFS= read -r dir; do
    [ -e "$dir/meta.properties" ] || continue
    set -- "$dir"/*
    # Root can also use the blocks that ext4 reserves.
    if [ "$(id -u)" = 0 ]; then available=%f; else available=%a; fi
    stat -f -c "%S %b $available %c %d" "$dir" 2>/dev/null | {
      read -r block_size blocks free_blocks inodes free_inodes || exit 1
      free_kib=$((free_blocks * block_size / 1024))
      lacks_space=$((free_kib < 2048 + 8 * $# && free_kib < 16384 && free_blocks < blocks / 100))
      lacks_inodes=$((free_inodes < 32 || free_inodes < 32 + 2 * $# && free_inodes < 4096 && free_inodes < inodes / 100))
      [ $((lacks_space || inodes > 0 && lacks_inodes)) = 1 ]
    } || continue
    printf 'waiting for free space or inodes in %s, because log recovery on a full disk would delete records\n' "$dir"
    break
  done
}

# save_watermarks: after a crash, Kafka silently lowers the checkpointed high watermarks to what the disk has kept. kafka.truncation
# needs the earlier ones, also after further crashes.
save_watermarks() {
  watermarks=$(needs dir | while IFS= read -r dir; do
    [ ! -e "$dir/meta.properties" ] || [ -e "$dir/.kafka_cleanshutdown" ] || tr -d '\000' <"$dir/replication-offset-checkpoint"
  done)
  [ -n "$watermarks" ] && [ "$watermarks" != "$(cat "$run.watermarks.1")" ] || return 0
  for older in 9 8 7 6 5 4 3 2; do mv -f "$run.watermarks.$((older - 1))" "$run.watermarks.$older"; done
  put watermarks.1 "$watermarks"
} 2>/dev/null

# await_peer_names: waits until a majority of the peers can be resolved. ZooKeeper 3.4 resolves them only once (ZOOKEEPER-1506), so a server
# that starts before DNS is available keeps running but never joins the ensemble.
await_peer_names() {
  peers=$(needs peer)
  [ -n "$peers" ] && command -v getent >/dev/null 2>&1 || return 0
  while :; do
    margin=0 unknown=''
    for peer in $peers; do
      if resolves "$peer"; then margin=$((margin + 1)); else margin=$((margin - 1)) unknown="$unknown $peer"; fi
    done
    [ "$margin" -le 0 ] || break
    put waits "waiting for DNS: cannot resolve$unknown"
    sleep 3
  done
  rm -f "$run.waits"
}

resolves() {
  case $1 in *[!0-9.]*) getent ahosts "$1" >/dev/null 2>&1 || getent hosts "$1" >/dev/null 2>&1 ;; esac
}

size_of() {
  { wc -c <"$1"; } 2>/dev/null || echo 0
}

# mark_output: notes where the output of the next process begins, so that an earlier error is not blamed on it.
mark_output() {
  out_from=$(size_of "$out")
  log_from=$(size_of "$log")
}

# written_since FILE OFFSET: prints the end of what was appended to FILE. A file that has shrunk was rotated. An error about a
# damaged file can quote its NUL bytes.
written_since() {
  from=$2
  [ "$(size_of "$1")" -ge "$from" ] || from=0
  tail -c "+$((from + 1))" "$1" 2>/dev/null | tail -c 65536 | tr -d '\000'
}

# root_cause: prints the innermost exception of the last stack trace on stdin. The shutdown that follows a failed start of Kafka can fail
# too, and Kafka then exits with that exception, so it counts only if there is no earlier one. A broker whose registration times out
# exits with a CancellationException that has no message.
root_cause() {
  LC_ALL=C sed -nE -e '/Fatal error during [a-z]+ shutdown/{x;/./q;x;}' \
    -e '/unable to register with the controller quorum/{s/.*/the broker could not register with the KRaft quorum in time/p;q;}' \
    -e 's/^(Caused by: |Exception in thread "[^"]*" )?(([a-z][A-Za-z0-9_]*\.)+[A-Za-z0-9_$]*(Exception|Error)(:.*)?)$/\2/' \
    -e 't found' -e 'd' -e ':found' -e 'h;p' |
    tail -n 1
}

# out_of_memory: a JVM that is out of memory prints one line without a stack trace, so any exception before it is unrelated.
out_of_memory() {
  written_since "$out" "$out_from" | sed -n 's/^Terminating due to //p' | tail -n 1
}

# last_error: prints, on one line, the exception that ended the last process, or else its last output. Kafka 4 writes most startup errors
# only to its log. In that of an application, each line starts with its time.
last_error() {
  error=$(out_of_memory)
  # The launcher of an application records it.
  [ -n "$error" ] || error=$(head -n 1 "$run.failure" 2>/dev/null)
  [ -n "$error" ] || error=$(written_since "$out" "$out_from" | root_cause)
  [ -n "$error" ] || error=$(written_since "$log" "$log_from" | LC_ALL=C sed -E 's/^[0-9-]{10}T[0-9:.]{12}Z //' | root_cause)
  [ -n "$error" ] || error=$(written_since "$out" "$out_from" | without_stack_frames | tail -n 3 | tr '\n' ' ')
  printf '%s\n' "${error% }" | cut -c 1-500
}
