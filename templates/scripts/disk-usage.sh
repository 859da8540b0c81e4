# disk-usage.sh DIR...: for data directories on one file system, prints its total and free blocks and the block size, the number of
# files in the directories, and then `KIB ./NAME` for each of their entries, and `compacted TOPIC` for the log cleaner's checkpoints. Read-only.
stat -f -c '%b %f %S' -- "$1" || exit 1
for dir; do find "$dir/." 2>/dev/null; done | wc -l
for dir; do
  # Kafka deletes files during the listing, so errors are expected.
  # No -x: on overlayfs, files have another device number than their directory.
  cd -- "$dir" && find . -mindepth 1 -maxdepth 1 -exec du -sk {} + 2>/dev/null
  sed -n 's/^\([^ ]*\) [0-9]* [0-9]*$/compacted \1/p' "$dir/cleaner-offset-checkpoint" 2>/dev/null
done
exit 0
