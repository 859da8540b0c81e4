# Shared by the scripts that read the checkpoints of structured queries.
# requires: nothing

# print_file LABEL PATH: prints the label and the content in base64, unless there is no such file.
print_file() {
  [ -f "$2" ] || return 0
  content=$(base64 <"$2") || exit 1
  printf '%s %s\n' "$1" "$(printf %s "$content" | tr -d '\n')"
}

# last_batch DIRECTORY: prints the last committed batch, or -1.
last_batch() {
  { echo -1 && find "$1/commits/" -maxdepth 1 -name '[0-9]*' ! -name '*[!0-9]*' 2>/dev/null; } | sed 's|.*/||' | sort -n | tail -n 1
}

# describe DIRECTORY: the metadata comes last, because the launcher changes it first.
describe() {
  for dir in "$1" "$1/commits"; do
    [ ! -d "$dir" ] || ls "$dir" >/dev/null || exit 1
  done
  batch=$(last_batch "$1")
  echo "batch $batch"
  [ ! -d "$1/state" ] || echo stateful
  print_file offsets "$1/offsets/$batch"
  print_file planned "$1/offsets/$((batch + 1))"
  [ "$batch" != -1 ] || for file in "$1"/sources/*/0; do print_file starting "$file"; done
  print_file metadata "$1/metadata"
}
