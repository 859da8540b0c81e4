# Finds the files of a Kafka or ZooKeeper data directory that are empty, truncated or zeroed, and that the service does not repair by
# itself. Read-only. Shared by facts.sh and set-aside.sh. All functions work in the current directory.
# requires: watermarks
metadata=__cluster_metadata-0
first_segment=00000000000000000000.log
max_checksummed=65536 # bytes; the shell needs half a second for a CRC of this size
batch_size=500        # files per command

# is_readable FILE: prints `unknown unreadable FILE` if FILE exists, but cannot be read. One that has just been deleted is no finding.
is_readable() {
  [ ! -r "$1" ] || return 0
  [ ! -e "$1" ] || printf 'unknown unreadable %s\n' "${1#./}"
  return 1
}

# report LOSS FILE: prints `LOSS PROBLEM FILE`. LOSS is `file` if it can be rebuilt on this host, or `metadata` if the node's whole copy of
# the metadata is unusable.
report() {
  is_readable "$2" || return 0
  if [ -d "$2" ]; then
    problem=corrupt
  elif [ ! -s "$2" ]; then
    problem=empty
  elif [ "$(tr -d '\000' <"$2" | head -c 1 | wc -c)" -eq 0 ]; then
    problem=zeroed
  else
    problem=corrupt
  fi
  printf '%s %s %s\n' "$1" "$problem" "${2#./}"
}

# in_batches COMMAND FILE...: calls COMMAND with those FILEs that exist, because a broker can have more than fit in one argument list.
# Kafka allows no other characters in a name, so the names are safe to split.
# shellcheck disable=SC2086
in_batches() {
  run_batch=$1 batch='' batched=0
  shift
  for file in "$@"; do
    case $file in *[!A-Za-z0-9._/-]*) continue ;; esac
    [ -f "$file" ] && is_readable "$file" || continue
    batch="$batch $file" batched=$((batched + 1))
    [ "$batched" -ge "$batch_size" ] || continue
    "$run_batch" $batch
    batch='' batched=0
  done
  [ -z "$batch" ] || "$run_batch" $batch
}

# A checkpoint has the version 0, the number of entries, and one line per entry. Kafka reads an empty file as one without entries.
checkpoint_line='^([A-Za-z0-9._-]+ )?([0-9]+ )?-?[0-9]+$'

scan_checkpoints() {
  invalid=$(grep -alvE "$checkpoint_line" "$@")
  wc -l "$@" | while read -r count file; do
    [ "$file" != total ] && [ -s "$file" ] || continue
    { read -r version && read -r expected; } <"$file" || version=''
    case $invalid in *"$file"*) ;; *) [ "$version" != 0 ] || [ "$expected" != $((count - 2)) ] || continue ;; esac
    is_checkpoint "$file" || report file "$file"
  done
}

# is_checkpoint FILE: judges from a single read, because a running broker replaces its checkpoints every few seconds.
is_checkpoint() {
  text=$(tr '\000' '?' <"$1" && echo .) || { printf 'unknown unreadable %s\n' "${1#./}" && return 0; }
  text=${text%.}
  ! printf %s "$text" | grep -aqvE "$checkpoint_line" &&
    [ "$(printf %s "$text" | head -n 2 | tr '\n' ' ')" = "0 $(($(printf %s "$text" | wc -l) - 2)) " ]
}

scan_watermarks() {
  ! lacks_watermarks || report file replication-offset-checkpoint
}

topic_id_line='^topic_id: [A-Za-z0-9_-]{22}$'

scan_topic_ids() {
  { grep -aLE '^version: [0-9]+$' "$@"; grep -aLE "$topic_id_line" "$@"; } | sort -u | while read -r file; do report file "$file"; done
}

# trusted_indexes: prints the indexes that a start would not rebuild. Those of an active segment are padded with zeros until a clean
# shutdown. Kafka 0.8 pads them before it deletes the marker of that shutdown, so kafka.before writes to the marker.
trusted_indexes() {
  is_clean=''
  if [ -e .kafka_cleanshutdown ] && { [ -e meta.properties ] || [ ! -s .kafka_cleanshutdown ]; }; then is_clean=yes; fi
  for replica in ./*-*[0-9]; do
    case $replica in "./$metadata" | *[!A-Za-z0-9._/-]*) continue ;; esac
    for active in "$replica"/*.log; do :; done
    for file in "$replica"/[0-9]*index; do
      [ -s "$file" ] && [ -e "${file%.*}.log" ] || continue
      if [ -n "$is_clean" ] || [ "${file%.*}.log" != "$active" ]; then printf '%s\n' "$file"; fi
    done
  done
}

# scan_indexes FILE...: an index consists of whole entries, and its last one is not zero.
scan_indexes() {
  stat -c '%s %n' "$@" | {
    set --
    while read -r size file; do
      case $file in *.timeindex) entry=12 ;; *.txnindex) entry=34 ;; *) entry=8 ;; esac
      if [ $((size % entry)) -eq 0 ]; then set -- "$@" "$file"; else report file "$file"; fi
    done
    [ $# -eq 0 ] || for last in $(tail -q -c 8 "$@" | od -An -v -tx8); do
      # An entry of a transaction index ends with the last stable offset, which can be 0.
      case $last$1 in
        0000000000000000*.txnindex) [ "$(tail -c 16 "$1" | tr -d '\000' | wc -c)" -gt 0 ] || report file "$1" ;;
        0000000000000000*) report file "$1" ;;
      esac
      shift
    done
  }
}

# has_valid_batches FILE: verifies the length and the CRC-32C of each record batch. The length is in bytes 8 to 11, and the CRC in 17 to 20.
has_valid_batches() {
  byte=0
  while [ "$byte" -lt 256 ]; do
    crc=$byte
    for _ in 1 2 3 4 5 6 7 8; do crc=$((crc >> 1 ^ (crc & 1) * 0x82F63B78)); done
    eval "crc_$byte=$crc"
    byte=$((byte + 1))
  done
  at=0 length=0 stored=0 crc=$((0xFFFFFFFF))
  for byte in $(od -An -v -tu1 "$1"); do
    # shellcheck disable=SC2004 # $slot expands to the name of a variable
    case $at in
      8 | 9 | 10 | 11) length=$((length << 8 | byte)) ;;
      17 | 18 | 19 | 20) stored=$((stored << 8 | byte)) ;;
      ? | 1?) ;;
      *) slot=crc_$(((crc ^ byte) & 255)) && crc=$((crc >> 8 ^ $slot)) ;;
    esac
    [ $((at += 1)) -eq $((length + 12)) ] || continue
    [ "$at" -gt 21 ] && [ $((crc ^ 0xFFFFFFFF)) -eq "$stored" ] || return 1
    at=0 length=0 stored=0 crc=$((0xFFFFFFFF))
  done
  [ "$at" -eq 0 ]
}

# is_snapshot FILE: a KRaft snapshot ends with a control record of type 4. A large one is only searched for a zeroed disk sector.
is_snapshot() {
  is_readable "$1" && ending=$(tail -c 16 "$1" | od -An -v -tx1) || return 0
  case $ending in *'08 00 00 00 04'*) ;; *) return 1 ;; esac
  [ "$depth" != in-use ] || return 0
  if [ "$(wc -c <"$1")" -le "$max_checksummed" ]; then
    has_valid_batches "$1"
  else
    ! tr '0\000' '.0' <"$1" | grep -aqF "$(printf '%0512d' 0)"
  fi
}

# Kafka loads only the newest snapshot. An older one can take its place if the log reaches back to it.
scan_snapshots() {
  snapshots='' damaged='' covered=0
  for file in "$metadata"/[0-9]*[0-9].checkpoint; do [ ! -f "$file" ] || snapshots="$file $snapshots"; done
  for file in $snapshots; do
    if is_snapshot "$file"; then
      offset_of "$file"
      covered=$offset
      break
    fi
    damaged="$damaged $file"
  done
  set -- "$metadata"/[0-9]*.log
  offset_of "$1"
  if [ -s "$1" ] && [ "$offset" -le "$covered" ]; then loss='file'; else loss=metadata; fi
  for file in $damaged; do report "$loss" "$file"; done
}

# Kafka would silently truncate the log at a segment that has lost its first batch. Only the newest one may never have been flushed.
scan_metadata_log() {
  for active in "$metadata"/[0-9]*.log; do :; done
  for file in "$metadata"/[0-9]*.log; do
    if [ "$file" = "$active" ]; then
      [ "${file##*/}" = "$first_segment" ] || continue
      [ -s "$file" ] || grep -aq ' ' "$metadata/leader-epoch-checkpoint" || continue
    fi
    # Byte 16 of a batch is its format version.
    header=$(head -c 17 "$file" | tail -c +17 | od -An -tx1) || continue
    case $header in *02) ;; *) report metadata "$file" ;; esac
  done
}

# number_in FILE: prints the number that FILE consists of, or -1.
number_in() {
  number=$(tr '\000' '?' <"$1")
  case $number in '' | *[!0-9]*) echo -1 ;; *) echo "$number" ;; esac
}

# The name of a transaction log is its first zxid, whose upper half is the epoch.
scan_epochs() {
  least=0
  for file in version-2/log.*; do
    case ${file#*/log.} in '' | *[!0-9a-f]*) continue ;; esac
    epoch=$((0x${file#*/log.} >> 32))
    [ "$epoch" -le "$least" ] || least=$epoch
  done
  for file in version-2/currentEpoch version-2/acceptedEpoch; do
    epoch=$(number_in "$file")
    if [ "$epoch" -ge "$least" ]; then least=$epoch; else report file "$file"; fi
  done
}

# has_transaction_log FILE...: true unless each FILE is missing or has lost its header.
has_transaction_log() {
  for log in "$@"; do
    if [ -e "$log" ] && { [ ! -r "$log" ] || head -c 4 "$log" | grep -aq ZKLG; }; then return 0; fi
  done
  return 1
}

# scan_znodes EXIT_FILE: ZooKeeper skips a snapshot that does not end with the path "/". Without any other, it replays whatever logs were
# not purged, and may serve a partial tree. It verifies the checksums itself, so its last exit counts until the directory changes.
scan_znodes() {
  corruption='CRC check failed|invalid magic number|Not able to find valid snapshots|Failed to process transaction'
  # A restored directory has its old modification time, but a new change time.
  if grep -aqE "$corruption" "$1" && [ "$(stat -c %Y "$1")" -gt "$(stat -c %Z version-2)" ]; then
    report metadata version-2
    return
  fi
  # The logs are complete if they start with the first zxid of a standalone server or an ensemble.
  ! has_transaction_log version-2/log.1 version-2/log.100000001 || return 0
  # A new server has no log while it writes its first snapshot.
  set -- version-2/log.*
  [ -e "$1" ] || return 0
  for file in version-2/snapshot.*; do
    # The first leader has no snapshot for a long time.
    [ -e "$file" ] || has_transaction_log "$@" || report metadata "$1"
    is_readable "$file" && ending=$(tail -c 5 "$file" | od -An -tx1) || return 0
    case $ending in *'00 00 00 01 2f') return 0 ;; esac
  done
  for file in version-2/snapshot.*; do report metadata "$file"; done
}

# scan_damage DEPTH RUN: RUN is the path prefix of the service's files in `run`. DEPTH is one of:
#   in-use   the service has loaded the directory, so only the files that it reads later are checked
#   loading  a process exists, and may be rebuilding indexes
#   stopped  everything is checked
scan_damage() {
  depth=$1
  export LC_ALL=C
  in_batches scan_checkpoints ./replication-offset-checkpoint ./recovery-point-offset-checkpoint ./log-start-offset-checkpoint \
    ./cleaner-offset-checkpoint
  scan_snapshots
  [ "$depth" != in-use ] || return 0
  if [ -d version-2 ]; then
    [ "$(number_in myid)" -ge 0 ] || report file myid
    scan_epochs
    scan_znodes "$2.exit"
  fi
  is_snapshot bootstrap.checkpoint || report file bootstrap.checkpoint
  scan_metadata_log
  in_batches scan_checkpoints ./*/leader-epoch-checkpoint
  in_batches scan_topic_ids ./*/partition.metadata
  [ "$depth" = stopped ] || return 0
  scan_watermarks
  # shellcheck disable=SC2046
  in_batches scan_indexes $(trusted_indexes)
} 2>/dev/null
