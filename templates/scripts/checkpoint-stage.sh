# checkpoint-stage.sh DIRECTORY PARENT: unpacks the tar archive on stdin, whose last file is the checkpoint's record, as DIRECTORY.
# PARENT must exist, because it may be a mount.
# requires: placing
[ -d "$2" ] || { echo "$2 does not exist: is it mounted?" >&2 && exit 1; }
(umask 077 && mkdir -p "${1%/*}") || exit 1
part "${1%/*}/copy"
trap 'rm -rf "$part"' EXIT
trap 'exit 1' HUP INT TERM PIPE
mkdir "$part" && tar -x -m -o -f - -C "$part" && [ -s "$part/fams-ops.properties" ] || exit 1
sync -f "$part" 2>/dev/null || sync
rm -rf "$1" && mv "$part" "$1" && flush "${1%/*}"
