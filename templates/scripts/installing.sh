# Shared by the scripts that install software. They set $home, $dir, $top, $record, $digest, $digest_file, $archive and $tree.
# shellcheck disable=SC2154

# put FILE TEXT: writes FILE atomically.
put() {
  part "$1"
  output=$({ printf '%s\n' "$2" >"$part"; } 2>&1 && chmod 644 "$part" 2>&1) || fail "$output"
  flush "$part"
  output=$(mv -f -- "$part" "$1" 2>&1) || fail "$output"
}

# put_record LISTING: writes the install record, which marks DIR as managed by fams-ops.
put_record() {
  put "$record" "digest $digest
listing $1
dir $dir"
}

put_digest() {
  [ "$(cat "$digest_file" 2>/dev/null)" = "$digest" ] || put "$digest_file" "$digest"
}

# digest_in RECORD: sets $other_digest, $recorded and $placed from RECORD, and preserves $digest.
digest_in() {
  asked=$digest
  read_record "$1" || :
  other_digest=$digest
  digest=$asked
}

# refuse_foreign: fails unless everything at DIR is managed by fams-ops and no other cluster or process depends on its current content.
refuse_foreign() {
  [ ! -L "$dir" ] || fail "$dir is a symbolic link, which fams-ops does not follow"
  [ -e "$dir" ] || return 0
  [ -d "$dir" ] || fail "$dir exists but is not a directory"
  while IFS= read -r other; do
    [ -n "$other" ] || continue
    digest_in "$other"
    [ "$other_digest" = "$digest" ] || fail "another cluster (${other%/bundles/*}) uses $dir with a different build"
  done <<END
$(tenants "$home" "$dir" "$record")
END
  digest_in "$record"
  [ -n "$other_digest" ] && names_dir "$dir" || fail "$dir was not installed by fams-ops"
  other=$(unmanaged_files "$dir" "$record" | few)
  [ -z "$other" ] || fail "$dir contains files that fams-ops did not create: $other"
  for user in $(users "$(real_path "$dir")"); do
    works_in "$user" "$home/.fams-ops" || fail "$dir is in use by process $user, which fams-ops does not manage"
  done
}

unpack() {
  gunzip=''
  [ "$(head -c 2 "$archive")" != "$(printf '\037\213')" ] || gunzip=z
  # If this is interrupted, the next run removes $tree like any other leftover temporary path.
  output=$(mkdir "$tree" 2>&1 && tar "-x${gunzip}povf" "$archive" -C "$tree" 2>&1 >"$tree/.names") || fail "$output"
  wanted=$(grep -c -v '/$' "$tree/.names")
  # Do not count the .names file.
  unpacked=$(($(find "$tree" ! -type d | wc -l) - 1))
  [ "$wanted" -eq "$unpacked" ] || fail "expected $wanted files from $archive, but $unpacked were unpacked"
  [ -d "$tree/$top" ] || fail "$archive does not contain the directory $top"
}
