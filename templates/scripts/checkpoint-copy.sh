# checkpoint-copy.sh DIRECTORY: pins the checkpoint of a query with hard links, while it may be running. Describes it, lists its files and
# prints `end`. Then reads the names of files from stdin, and prints them as a series of tar archives.
# requires: placing checkpoint-functions
cd "$1" || exit 1
part ./copy
trap 'rm -rf "$part"' EXIT
trap 'exit 1' HUP INT TERM PIPE
mkdir "$part" || exit 1

# link PATH: Spark renames and deletes files meanwhile. The caller checks that none is missing that the last batch needs.
link() {
  [ -e "$1" ] || return 0
  ! cp -R -l -f "$1" "$part/$(dirname "$1")/" 2>&1 | grep -v -e 'No such file' -e 'does not exist' -e 'same file' >&2
}

# The commits come first, so that all files of the last one exist.
for entry in commits offsets sources state; do link "$entry" || exit 1; done
# RocksDB uploads a snapshot's SST files before its zip, which may have been linked after them.
for entry in state/*/*/SSTs state/*/*/*/SSTs; do link "$entry" || exit 1; done
[ ! -f metadata ] || link metadata || exit 1

describe "$part"
[ "$batch" = -1 ] || [ -e "commits/$batch" ] || echo expired
(cd "$part" && find . -type f ! -name '.*' -exec stat -c 'file %s %Y %n' {} +) || exit 1
echo end
cat >"$part/.names" || exit 1

# Not every BusyBox has tar -T.
archive() {
  while IFS= read -r name; do
    set -- "$@" "$name"
    [ $# -lt 200 ] || { tar -c -f - "$@"; set --; }
  done
  [ $# = 0 ] || tar -c -f - "$@"
}

# GNU tar also fails for a file whose other link Spark deletes, or that is still being written. Any other message is an error.
{ problems=$(cd "$part" && archive <.names 2>&1 >&3 | grep -v 'file changed as we read it'); } 3>&1
[ -z "$problems" ] || { echo "$problems" >&2 && exit 1; }
