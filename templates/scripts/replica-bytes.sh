# Prints `BYTES PATH` for each log segment under the given directories. Read-only.
exec 3>&1
for dir; do
  [ -d "$dir" ] || continue
  errors=$(LC_ALL=C find "$dir" -type f -name '*.log' -exec stat -c '%s %n' {} + 2>&1 >&3) && continue
  # Kafka deletes segments and replicas during the listing, so a missing file is no failure. A killed find prints nothing, and is one.
  if printf '%s\n' "$errors" | grep -v ': No such file or directory$' >&2; then exit 1; fi
done
