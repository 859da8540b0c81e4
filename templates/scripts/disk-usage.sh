# disk-usage.sh DIR...: for data directories on one file system, prints its total and free blocks and the block size, the number of
# files in the directories, and then `KIB ./NAME` for each of their entries. Read-only.
stat -f -c '%b %f %S' -- "$1" || exit 1
for dir; do find "$dir/." -xdev 2>/dev/null; done | wc -l
for dir; do
  # Kafka deletes files during the listing, so errors are expected.
  cd -- "$dir" && find . -mindepth 1 -maxdepth 1 -exec du -skx {} + 2>/dev/null
done
exit 0
