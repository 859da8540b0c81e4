# Prints `BYTES PATH` for each log segment under the given directories. Read-only.
exec 3>&1
for dir; do
  [ -d "$dir" ] || continue
  # Kafka deletes segments and replicas during the listing, so a missing file is no failure.
  errors=$(LC_ALL=C find "$dir" -type f -name '*.log' -exec stat -c '%s %n' {} + 2>&1 >&3 | sed '/: No such file or directory$/d')
  [ -z "$errors" ] || { printf '%s\n' "$errors" >&2; exit 1; }
done
