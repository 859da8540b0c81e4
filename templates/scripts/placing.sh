# Shared by the scripts that write files. Temporary names identify the writing process, so that a later run can clean up after a killed one
# without disturbing one that is still running.

# process PID: prints the pid and start time, which together identify a process until the next boot.
process() {
  { read -r stat <"/proc/$1/stat"; } 2>/dev/null || return 1
  pid=$1
  # shellcheck disable=SC2086
  set -- ${stat##*) }
  echo "$pid-${20}"
}

own_process=$(process $$)

# part PATH: sets $part to a temporary name next to PATH, and removes temporary files that dead processes left for PATH.
part() {
  part=${1%/*}/.${1##*/}.fams-put.
  for left in "$part"*; do
    [ -e "$left" ] || [ -L "$left" ] || continue
    owner=${left#"$part"}
    [ "$(process "${owner%%-*}")" = "$owner" ] || rm -rf -- "$left"
  done
  part=$part$own_process
}

# Prints the result of one operation. Results are printed in order: `changed`, `ok` or `failed REASON`.
answer() {
  echo "$1"
}

# fail REASON: reports a failure and skips the remaining operations.
fail() {
  printf 'failed %s\n' "$(printf '%s' "$1" | tr '\n' ' ' | cut -c 1-1000)"
  exit 0
}

# sum FILE: sets $sum to the SHA-256 of FILE, or to an empty string if it is not readable.
sum() {
  sum=$({ sha256sum <"$1"; } 2>/dev/null)
  sum=${sum%% *}
}

# flush FILE...: syncs each file to disk before it is renamed. Skipped if `sync` is too old to accept a file, because it would flush everything.
case $(sync --help 2>&1) in
  *FILE*) flush() { sync "$@" 2>/dev/null || :; } ;;
  *) flush() { :; } ;;
esac
