# file.sh [PATH MODE SHA256 TEXT]...: ensures that each file has the given mode and content. TEXT is for printf %b.
# Each file is replaced atomically, in order. Starting processes takes most of the time, so all are checked and flushed together first.
# requires: placing
# shellcheck disable=SC2317

# stage PATH MODE SHA256 TEXT: writes the temporary file, unless PATH is up to date.
stage() {
  if [ -d "$1" ]; then problem="$1 is a directory" && return 1; fi
  if [ ! -d "${1%/*}" ]; then problem="directory ${1%/*} does not exist" && return 1; fi
  part "$1"
  if [ -e "$1" ] && sum "$1" && [ "$sum" = "$3" ] && [ "$(stat -L -c %a -- "$1")" = "$2" ]; then return 0; fi
  case " $modes " in *" $2 "*) ;; *) modes="$modes $2" ;; esac
  { printf %b "$4" >"$part"; } 2>/dev/null && return 0
  # The printf of dash does not say why it has failed.
  problem=$({ printf %b "$4" | cat >"$part"; } 2>&1) && return 0
  problem=${problem:-cannot write to ${1%/*}}
  rm -f -- "$part"
  return 1
}

stage_all() {
  while [ $# -ge 4 ] && stage "$1" "$2" "$3" "$4"; do
    shift 4
    staged=$((staged + 1))
  done
}

# with_parts COMMAND MODE FILES...: runs COMMAND on the temporary files with that mode, or on all if it is empty.
with_parts() {
  command=$1 mode=$2 left=$((($# - 2) / 4))
  shift 2
  while [ "$left" -gt 0 ]; do
    part_name "$1"
    [ ! -e "$part" ] || [ "$2" != "${mode:-$2}" ] || set -- "$@" "$part"
    shift 4
    left=$((left - 1))
  done
  [ $# = 0 ] || "$command" "$@"
}

print_sums() { sha256sum "$@" | while read -r one _; do printf '%s ' "${one#\\}"; done; }
set_mode() { chmod "$mode" "$@"; }
discard() { rm -f -- "$@"; }

commit_all() {
  while [ "$staged" -gt 0 ]; do
    part_name "$1"
    if [ -e "$part" ]; then
      [ "${sums%% *}" = "$3" ] || { problem="checksum mismatch after writing to ${1%/*}; the disk may be full" && return; }
      sums=${sums#* }
      output=$(mv -f -- "$part" "$1" 2>&1) || { problem=$output && return; }
      answer changed
    else
      answer ok
    fi
    shift 4
    staged=$((staged - 1))
  done
}

umask 077
staged=0 modes='' problem=''
stage_all "$@"
sums=$(with_parts print_sums '' "$@")
for each in $modes; do
  output=$(with_parts set_mode "$each" "$@" 2>&1) || problem=$output staged=0
done
with_parts flush '' "$@"
commit_all "$@"
[ -n "$problem" ] || exit 0
with_parts discard '' "$@"
fail "$problem"
