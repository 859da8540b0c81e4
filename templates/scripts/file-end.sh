# file-end.sh FILE POSITION: prints a file from a byte position on, compressed, because an active segment's indexes are mostly zeros. Read-only.
# requires: nothing
[ -r "$1" ] || exit 1
tail -c "+$(($2 + 1))" -- "$1" | gzip -1
