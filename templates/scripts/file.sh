# file.sh [PATH MODE SHA256 TEXT]...: ensures that each file has the given mode and content. TEXT is for printf %b.
# Each file is replaced atomically, in order. Starting processes takes most of the time, so all are checked and flushed together first.
# requires: placing

# stage PATH MODE SHA256 TEXT: writes the temporary file, unless PATH is up to date.
stage() {
  if [ -d "$1" ]; then problem="$1 is a directory" && return 1; fi
  if [ ! -d "${1%/*}" ]; then problem="directory ${1%/*} does not exist" && return 1; fi
  part "$1"
  unset "part_$staged"
  if [ -e "$1" ] && sum "$1" && [ "$sum" = "$3" ] && [ "$(stat -L -c %a -- "$1")" = "$2" ]; then return 0; fi
  # The printf of dash does not say why it has failed, but cat does.
  if ! { printf %b "$4" >"$part"; } 2>/dev/null && ! problem=$({ printf %b "$4" | cat >"$part"; } 2>&1); then
    problem=${problem:-cannot write to ${1%/*}}
    rm -f -- "$part"
    return 1
  fi
  # The lists are for eval. They hold the names of variables, so that no path is parsed as code.
  reference="\"\$part_$staged\""
  parts="$parts $reference"
  case " $modes " in *" $2 "*) ;; *) modes="$modes $2" && eval "parts_$2=" ;; esac
  eval "part_$staged=\$part parts_$2=\"\$parts_$2 \$reference\""
}

stage_all() {
  while [ $# -ge 4 ] && stage "$1" "$2" "$3" "$4"; do
    shift 4
    staged=$((staged + 1))
  done
}

commit_all() {
  while [ "$committed" -lt "$staged" ]; do
    eval "part=\${part_$committed-}"
    if [ -n "$part" ]; then
      [ "${sums%% *}" = "$3" ] || { problem="checksum mismatch after writing to ${1%/*}; the disk may be full" && return; }
      sums=${sums#* }
      output=$(mv -f -- "$part" "$1" 2>&1) || { problem=$output && return; }
      answer changed
    else
      answer ok
    fi
    shift 4
    committed=$((committed + 1))
  done
}

umask 077
staged=0 committed=0 parts='' modes='' problem='' sums=''
stage_all "$@"
if [ -n "$parts" ]; then
  sums=$(eval "sha256sum $parts" | while read -r one _; do printf '%s ' "${one#\\}"; done)
  for mode in $modes; do
    eval "references=\$parts_$mode"
    # shellcheck disable=SC2154
    output=$(eval "chmod $mode $references" 2>&1) || problem=$output staged=0
  done
  eval "flush $parts"
fi
commit_all "$@"
[ -n "$problem" ] || exit 0
eval "rm -f -- $parts"
fail "$problem"
