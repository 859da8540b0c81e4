# program-state-install.sh stage CHECKPOINT archive|empty: unpacks the archive on stdin beside CHECKPOINT, or stages an empty CHECKPOINT.
# program-state-install.sh install CHECKPOINT WORK RECORD: puts the staged directories in place, and keeps the files that they replace.
# The record is removed first and written last, because the launcher does not start the program without it.
# requires: placing
beside=${2%/*}/.${2##*/}
incoming=$beside.incoming
record=fams-ops.properties
umask 077

# move FROM TO: moves the entries, because a held launcher is in the working directory. Its links to the installed code stay.
move() {
  (umask 027 && mkdir -p "$2") || return 1
  for entry in "$1"/* "$1"/.[!.]* "$1"/..?*; do
    if [ -L "$entry" ]; then
      case $(readlink "$entry") in */run/app-*.current/code/*) continue ;; esac
    elif [ ! -e "$entry" ]; then
      continue
    fi
    rm -f "$2/${entry##*/}" && mv "$entry" "$2/" || return 1
  done
}

flush_all() { sync -f "$1" 2>/dev/null || sync; }

case $1 in
  stage)
    rm -rf "$incoming" && mkdir -p "$incoming/checkpoint" || exit 1
    [ "$3" = empty ] || tar -x -p -o -f - -C "$incoming" || exit 1
    rm -f "$incoming/checkpoint/$record"
    ;;
  install)
    [ -d "$incoming/checkpoint" ] || { echo "$incoming is missing" >&2 && exit 1; }
    rm -rf "${2:?}/$record" "$beside.replaced" || exit 1
    move "$2" "$beside.replaced/checkpoint" && move "$incoming/checkpoint" "$2" || exit 1
    [ ! -d "$incoming/work" ] || { move "$3" "$beside.replaced/work" && move "$incoming/work" "$3"; } || exit 1
    flush_all "$2" && flush_all "$beside.replaced" && { [ ! -d "$3" ] || flush_all "$3"; }
    printf %s "$4" >"$2/.fams-ops-new" && flush "$2/.fams-ops-new" && mv "$2/.fams-ops-new" "$2/$record" && flush "$2" || exit 1
    rm -rf "$incoming"
    ;;
esac
