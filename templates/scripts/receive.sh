# Shared by the scripts that transfer a file to this host; runs after placing.sh.
# The file is written under a temporary name next to its target, so that readers never see a partial file.

refuse() {
  echo "$1" >&2
  df -P -k -- "$folder" 2>/dev/null | tail -n 1 >&2
  exit 4
}

# receive TARGET SHA256 MODE COMMAND...: atomically saves the output of COMMAND as TARGET.
# Exits with 3 on a checksum mismatch, and with 4 if the file could not be written.
receive() {
  to=$1
  sha256=$2
  mode=$3
  shift 3
  umask 077
  folder=$(dirname -- "$to")
  [ -d "$folder" ] || refuse "directory $folder does not exist"
  [ ! -d "$to" ] || refuse "$to is a directory"
  part "$to"
  trap 'rm -f -- "$part"' EXIT
  trap 'exit 4' HUP INT TERM PIPE

  "$@" >"$part" || refuse "$part could not be written"
  # OpenSSL uses the CPU's SHA instructions, and is then five times faster than the sha256sum of Debian 12.
  sum=$(openssl dgst -sha256 -r <"$part" 2>/dev/null) || sum=$(sha256sum <"$part") || refuse "$part could not be read back"
  if [ "${sum%% *}" != "$sha256" ]; then
    echo "received $(wc -c <"$part") bytes with SHA-256 ${sum%% *}" >&2
    exit 3
  fi
  chmod "$mode" "$part" || refuse "could not set the permissions of $part"
  mv -f -- "$part" "$to" || refuse "$to could not be replaced"
}
