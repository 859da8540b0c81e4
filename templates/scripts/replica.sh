# replica.sh VERB BASE REPLICA CLUSTER_ID BROKER_ID TOPIC_ID DIR...: the host's side of replace --replica. DIR are the log directories.
#   inspect        prints the KiB that a second copy needs, and those that are free
#   set-aside      runs under maintenance.sh, while the broker is stopped: waits for an approval, then moves the replica away
#   approve        lets set-aside go on
#   approve-unclean  the same, and the broker then reports an unclean shutdown, which removes it from the eligible leader replicas
#   discard        deletes what was set aside
# Exits with 5 and the reason if the directories are not the expected ones.
verb=$1 base=$2 replica=$3 cluster_id=$4 broker_id=$5 topic_id=$6
shift 6
approval=$base/run/maintenance/approval
approval_seconds=45
# A rename must stay on the file system, but a broker does not start with an unknown directory among its logs. It accepts a stray
# partition, ignores the directories in it, and does not use it after startup.
holder=fams-ops-corrupt-0.0-stray

refuse() {
  printf '%s\n' "$1" >&2
  exit 5
}

# locate DIR...: sets $home to the log directory that has the replica.
locate() {
  home=''
  for dir; do
    [ -f "$dir/meta.properties" ] || refuse "$dir has no meta.properties; its disk may not be mounted"
    grep -qxF "cluster.id=$cluster_id" "$dir/meta.properties" || refuse "$dir belongs to another cluster"
    grep -qxF "node.id=$broker_id" "$dir/meta.properties" || refuse "$dir belongs to another broker"
    [ ! -d "$dir/$replica" ] || home=$dir
  done
  [ -n "$home" ] || refuse "no log directory has $replica"
  [ ! -L "$home/$replica" ] || refuse "$home/$replica is a symbolic link"
  # A new replica gets this file with its first record at the latest.
  [ ! -e "$home/$replica/partition.metadata" ] || grep -qxF "topic_id: $topic_id" "$home/$replica/partition.metadata" ||
    refuse "$home/$replica belongs to another topic of the same name"
}

await_approval() {
  echo stopped
  until [ -s "$approval" ]; do
    if [ "$approval_seconds" -eq 0 ] || [ -e "$base/run/maintenance/cancel" ]; then refuse 'no intact leader was confirmed in time'; fi
    approval_seconds=$((approval_seconds - 1))
    sleep 1
  done
}

# The copy may be less compacted. With the old checkpoint, the cleaner would drop its tombstones but keep the values before them.
forget_cleaner_offset() {
  checkpoint=$home/cleaner-offset-checkpoint
  [ -s "$checkpoint" ] || return 0
  count=0 entries=''
  while read -r topic partition offset; do
    if [ -z "$offset" ] || [ "$topic-$partition" = "$replica" ]; then continue; fi
    count=$((count + 1)) entries="$entries$topic $partition $offset
"
  done <"$checkpoint"
  printf '0\n%s\n%s' "$count" "$entries" >"$checkpoint.tmp" && sync "$checkpoint.tmp" && mv -f "$checkpoint.tmp" "$checkpoint"
}

# A move to another log directory stops at the damage. Its partial copy must go too, or the broker would take it for the replica.
set_future_aside() {
  for dir; do
    for future in "$dir/$replica".*-future; do
      if [ ! -d "$future" ] || [ "${future%.*}" != "$dir/$replica" ]; then continue; fi
      mkdir -p "$dir/$holder/$replica.bad" && mv "$future" "$dir/$holder/$replica.bad/" || return
    done
  done
}

case $verb in
  inspect)
    locate "$@"
    du -sk "$home/$replica" 2>/dev/null | cut -f 1
    stat -f -c '%a %S' "$home" | { read -r blocks size && echo $((blocks * size / 1024)); }
    ;;
  approve | approve-unclean) echo "$verb" >"$approval" ;;
  set-aside)
    await_approval
    # shellcheck source=templates/service/process.sh
    . "$base/bin/process.sh"
    if lives "$base/run/kafka.pid" || lives "$base/run/kafka.child"; then refuse 'the broker is running'; fi
    locate "$@"
    [ "$(cat "$approval")" = approve ] || rm -f "$home/.kafka_cleanshutdown" || exit 1
    kept=$home/$holder/$replica.bad
    set_future_aside "$@" && forget_cleaner_offset && mkdir -p "$kept" && mv "$home/$replica" "$kept/$(date +%s).$$"
    ;;
  discard)
    locate "$@"
    for dir; do
      rm -rf "${dir:?}/$holder/$replica.bad" || exit 1
      for other in "$dir/$holder"/*.bad; do
        [ -d "$other" ] || rm -rf "${dir:?}/$holder"
      done
    done
    ;;
esac
