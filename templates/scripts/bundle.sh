# bundle.sh HOME DIR TOP RECORD DIGEST_FILE DIGEST ARCHIVE SHA256 [JAVA]: installs the directory TOP of ARCHIVE as DIR, completely unpacked.
# Prints `need` if ARCHIVE is required but missing. SHA256 is empty if ARCHIVE was just verified during its transfer.
# JAVA is the path within TOP of a java program, which must start on this host; otherwise this prints `cannot-start REASON`.
#
# The install record, with the listing hash that DIR will have, is written first; the digest file that services watch is written last. If
# the script is killed at any point, a DIR that fams-ops unpacked therefore has a record, and counts as intact only if it is complete and
# has its digest file. The manifest next to the record lists every file that DIR has or is about to have. If DIR contains any other file, it
# is left unchanged.
# requires: placing listing ownership installing
home=$1
dir=$2
top=$3
digest_file=$5
digest=$6
archive=$7
sha256=$8
java=${9:-}
record_for "$4" "$dir"
manifest=${record%.record}.manifest

# matches RECORD: true if RECORD refers to DIR with this digest, and DIR matches the recorded listing.
matches() {
  digest_in "$1"
  [ "$other_digest" = "$digest" ] && names_dir "$dir" && [ "$recorded" = "$(listing "$dir")" ]
}

# adopted: true if another cluster in this home has already unpacked the same bundle. Registers it for this cluster too.
adopted() {
  product_of "$record"
  for other in "$home"/.fams-ops/*/bundles/"$product"*.record; do
    [ -f "$other" ] && [ "$other" != "$record" ] && matches "$other" || continue
    listed=$recorded
    put "$manifest" "$(contents "$dir")"
    put_record "$listed"
    put_digest
    return 0
  done
  return 1
}

# arrived: true if ARCHIVE exists and is complete.
arrived() {
  [ -f "$archive" ] || return 1
  [ -n "$sha256" ] || return 0
  sum "$archive"
  [ "$sum" = "$sha256" ]
}

# try_java: the host may lack a library, have too old a glibc, or have its home directory mounted noexec.
try_java() {
  output=$(
    unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
    "$tree/$top/$java" -Xmx32m -version 2>&1
  ) && return
  rm -rf -- "$tree" "$archive"
  answer "cannot-start $(printf '%s' "$output" | tr '\n' ' ' | cut -c 1-1000)"
  exit 0
}

# keep_logs: moves the logs that the bundled tools wrote from the old tree to the new one.
keep_logs() {
  for name in logs work; do
    if [ -e "$tree/old/$name" ] && [ ! -e "$dir/$name" ]; then
      output=$(mv -- "$tree/old/$name" "$dir/$name" 2>&1) || fail "$output"
    fi
  done
}

# settle_manifest: removes files that do not exist from the manifest; an interrupted run leaves extra entries.
settle_manifest() {
  part "$manifest"
  if [ -f "$manifest" ]; then named=$(contents "$dir" | LC_ALL=C grep -xF -f "$manifest"); else named=$(contents "$dir"); fi
  [ "$(cat "$manifest" 2>/dev/null)" = "$named" ] || put "$manifest" "$named"
}

umask 022
part "$dir"
tree=$part
if [ -d "$dir" ] && [ ! -L "$dir" ]; then
  if [ -f "$record" ] && matches "$record"; then
    rm -f -- "${archive%-*}"-*.tgz
    settle_manifest
    if [ "$(cat "$digest_file" 2>/dev/null)" = "$digest" ]; then
      answer ok
    else
      put_digest
      answer changed
    fi
    exit 0
  fi
  if adopted; then
    answer changed
    exit 0
  fi
fi
refuse_foreign
if ! arrived; then
  answer need
  exit 0
fi
unpack
[ -z "$java" ] || try_java
# The manifest must also list the files of the old tree until that tree is deleted.
put "$manifest" "$({
  contents "$tree/$top"
  cat "$manifest" 2>/dev/null
} | LC_ALL=C sort -u)"
put_record "$(listing "$tree/$top")"
if [ -e "$dir" ]; then
  output=$(mv -- "$dir" "$tree/old" 2>&1) || fail "$output"
fi
output=$(mv -- "$tree/$top" "$dir" 2>&1) || fail "$output"
keep_logs
settle_manifest
put_digest
# Keep only the unpacked tree, because archives would fill small disks. After a failure the archive stays and is not uploaded again.
rm -rf -- "$tree"
rm -f -- "${archive%-*}"-*.tgz
# Linux would keep the tree in memory for half a minute, and a power cut would leave empty files. Nothing needs to wait for the disk.
sync -f "$home" </dev/null >/dev/null 2>&1 &
answer changed
