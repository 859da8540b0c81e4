# shared-storage.sh STEP DIR TOKEN: proves that DIR is the same directory on several hosts. Prints `ok`, `missing`, `unshared` or
# `unwritable REASON`.
#   create: makes the directory TOKEN in DIR, on one host.
#   join:   finds it from another host and writes into it, as an executor does in a checkpoint that the driver created.
#   remove: deletes it.
# requires: nothing
step=$1
dir=$2
token=$dir/$3

finish() {
  printf '%s\n' "$1"
  exit 0
}

if [ "$step" = remove ]; then
  rm -rf -- "$token"
  finish ok
fi
[ -d "$dir" ] || finish missing
if [ "$step" = create ]; then
  output=$(mkdir -- "$token" 2>&1) || finish "unwritable ${output##*: }"
else
  [ -x "$dir" ] || finish 'unwritable Permission denied'
  # A network file system may show a new entry late.
  for pause in 1 1 1; do
    [ -d "$token" ] || sleep "$pause"
  done
  [ -d "$token" ] || finish unshared
fi
output=$(mktemp "$token/XXXXXX" 2>&1) || finish "unwritable ${output##*: }"
output=$({ echo token >"$output"; } 2>&1) || finish "unwritable ${output##*: }"
finish ok
