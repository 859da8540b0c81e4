# code-update.sh HOME DIR RECORD DIGEST_FILE DIGEST ARCHIVE: brings the code of an application in DIR to DIGEST. Runs after code-inspect.sh.
# ARCHIVE has the new files in update/files, and the paths to delete in update/stale. A file is replaced and never rewritten, because the
# running version has a hard link to it. While DIR changes, it has no digest file, so that no start uses it. The records are as in bundle.sh.
# requires: placing listing ownership installing
export LC_ALL=C
home=$1 dir=$2 digest_file=$4 digest=$5 archive=$6 top=update
record_for "$3" "$dir"
manifest=${record%.record}.manifest
sums=$dir.sums

each_stale() { [ ! -s "$update/stale" ] || (cd "$dir" && tr '\n' '\000' <"$update/stale" | xargs -0 "$@"); }

umask 022
part "$dir"
tree=$part update=$part/update
refuse_foreign
unpack
mkdir -p "$update/files" || fail "cannot write to $tree"
# The lines of the deleted files appear twice, and drop out.
{
  echo "digest $digest"
  { [ ! -d "$dir" ] || cat "$sums-now"; each_stale cksum; } | sort | uniq -u
  cd "$update/files" && find . -type f -exec cksum {} +
} >"$update/sums" 2>/dev/null || rm -f "$update/sums"
[ ! -d "$dir" ] || [ -f "$sums-now" ] || rm -f "$update/sums"
put "$manifest" "$({ contents "$update/files" && cat "$manifest"; } 2>/dev/null | sort -u)"
put_record incomplete
rm -f "$sums" "$digest_file"
if [ -d "$dir" ]; then
  output=$(each_stale rm -f 2>&1) || fail "$output"
  find "$dir"/. -depth -type d -exec rmdir {} + 2>/dev/null
  output=$(cp -R -P -l -f "$update/files/." "$dir" 2>&1) || fail "$output"
else
  output=$(mv "$update/files" "$dir" 2>&1) || fail "$output"
fi
[ ! -s "$update/stale" ] || put "$manifest" "$(contents "$dir")"
put_record "$(listing "$dir")"
[ ! -e "$update/sums" ] || mv "$update/sums" "$sums"
put_digest
rm -rf -- "$tree" "$sums-now"
rm -f -- "${archive%-*}"-*.tgz
sync -f "$home" </dev/null >/dev/null 2>&1 &
answer changed
