# file.sh [PATH MODE SHA256 BASE64]...: ensures that each file has the given mode and content. Each file is replaced atomically.
place() {
  [ ! -d "$1" ] || fail "$1 is a directory"
  folder=${1%/*}
  [ -d "$folder" ] || fail "directory $folder does not exist"
  part "$1"
  sum "$1"
  if [ "$sum" = "$3" ]; then
    if [ "$(stat -L -c %a -- "$1")" = "$2" ]; then
      answer ok
      return
    fi
  fi
  output=$({ printf %s "$4" | base64 -d >"$part"; } 2>&1) || unfinished "$output"
  sum "$part"
  [ "$sum" = "$3" ] || unfinished "checksum mismatch after writing to $folder; the disk may be full"
  flush "$part"
  output=$(chmod "$2" "$part" 2>&1 && mv -f -- "$part" "$1" 2>&1) || unfinished "$output"
  answer changed
}

unfinished() {
  rm -f -- "$part"
  fail "$1"
}

umask 077
while [ $# -ge 4 ]; do
  place "$1" "$2" "$3" "$4"
  shift 4
done
