# remove.sh look|remove HOME BASE [KIND PATH REAL PROOF NAMES]...: removes each of these directory trees, and nothing else.
# REAL is the real path of PATH at planning time. KIND and PROOF establish that fams-ops owns the tree:
#   data      PROOF is its fams-ops.json in base64; that file is kept as long as any other file remains
#   software  PROOF is the path of its install record; all files must be listed in the manifest next to it
#   base      PROOF is `with-data` to delete also what the applications have written
# NAMES is an extended regular expression. In data and base trees, entries that do not match it are unmanaged and are kept.
# All checks are repeated just before the removal, because the tree may have changed since planning.
# `look` is a dry run that prints one result per tree: `goes`, `emptied`, `ok` (does not exist) or `refused REASON`.
mode=$1
home=$2
base=$3
shift 3
newline='
'

# refuse REASON: rejects the removal of this tree.
refuse() {
  reason=$1
  return 1
}

# is_safe_location: rejects a tree that contains HOME, .ssh or .fams-ops, data inside .fams-ops, and other trees behind a symlink.
is_safe_location() {
  [ "$real" != / ] || refuse "$path resolves to /" || return
  for place in "$home" "$home/.ssh" "$home/.fams-ops"; do
    case $(real_path "$place")/ in "$real"/*) refuse "$path resolves to $real, which contains $place" || return ;; esac
  done
  case $kind in
    data) case $real/ in "$(real_path "$home/.fams-ops")"/*) refuse "$path resolves to $real, which is inside the .fams-ops directory" ;; esac ;;
    *) [ "$real" = "$(real_path "$home")${path#"$home"}" ] || refuse "$path resolves to $real through a symbolic link, which fams-ops does not follow" ;;
  esac
}

data_is_ours() {
  # An interrupted removal can leave an empty directory.
  [ -n "$(ls -A "$real")" ] || return 0
  # A symlink could point to the identity file of another directory.
  [ -f "$real/fams-ops.json" ] && [ ! -L "$real/fams-ops.json" ] && [ "$(base64 <"$real/fams-ops.json" | tr -d '\n')" = "$proof" ] ||
    refuse "$path has no identity file (fams-ops.json) that matches this cluster" || return
}

software_is_ours() {
  record_for "$proof" "$path"
  proof=$record
  if ! read_record "$proof" || ! names_dir "$path"; then refuse "there is no record that fams-ops installed $path" || return; fi
  other=$(tenants "$home" "$path" "$proof" | head -n 1)
  [ -z "$other" ] || refuse "another cluster (${other%/bundles/*}) uses $path" || return
  other=$(unmanaged_files "$real" "$proof" | few)
  [ -z "$other" ] || refuse "$path contains files that fams-ops did not create: $other" || return
  user=$(unmanaged_process_in "$real")
  # Wait briefly: the process may be a short-lived tool that a concurrent verify started.
  tries=10
  [ "$mode" != look ] || tries=2
  while [ -n "$user" ] && [ "$tries" -gt 0 ]; do
    sleep 1
    tries=$((tries - 1))
    user=$(unmanaged_process_in "$real")
  done
  [ -z "$user" ] || refuse "$path is in use by process $user: $(head -c 200 "/proc/$user/cmdline" 2>/dev/null | tr '\000' ' ')"
}

# unmanaged_process_in DIR: prints the pid of the first process that uses DIR and is not managed by fams-ops.
unmanaged_process_in() {
  for user in $(users "$1"); do
    works_in "$user" "$base" || {
      printf '%s\n' "$user"
      return
    }
  done
}

base_is_ours() {
  if [ -e "$real/bin/process.sh" ] || [ -d "$real/lock" ] || [ -n "$(ls "$real/bundles" 2>/dev/null)" ]; then return 0; fi
  # A destroy without --data leaves the checkpoints and the other data of the applications.
  for record in "$real"/checkpoints/*/fams-ops.properties; do [ ! -f "$record" ] || return 0; done
  [ -z "$(application_data "$real")" ] || return 0
  # On a host that has lost its disk, the history that a later run wrote may be the only file.
  if [ "$(contents "$real")" = ./history/runs.jsonl ]; then return 0; fi
  other=$(contents "$real" | sed 's,^\./,,' | few)
  [ -z "$other" ] || refuse "$path contains files that fams-ops did not create: $other"
}

# unmanaged_names: prints the top-level entries that fams-ops does not manage, one per line.
unmanaged_names() {
  # shellcheck disable=SC2012 # is_kept handles names that contain a newline
  [ "$kind" = software ] || ls -A "$real" | LC_ALL=C grep -vE -e "$names" -e '^fams-ops\.json$' -e '^fams-ops\.started$' -e '^\.lock-' -e '^\..*\.fams-put\.'
}

# is_kept ENTRY: true if ENTRY must be kept when the rest of the tree is removed.
is_kept() {
  case $kind in software) return 1 ;; esac
  case ${1##*/} in *"$newline"*) return 0 ;; esac
  case $newline$unmanaged$newline in *"$newline${1##*/}$newline"*) return 0 ;; esac
  return 1
}

# each_entry COMMAND DIR: calls it for each entry of DIR.
each_entry() {
  for entry in "$2"/* "$2"/.[!.]* "$2"/..?*; do
    [ -e "$entry" ] || [ -L "$entry" ] || continue
    "$1" "$entry"
  done
}

# locked DIR: prints the first directory under DIR whose entries the user has no permission to delete.
locked() {
  find "$1" -type d 2>/dev/null | while IFS= read -r inner; do
    if [ -w "$inner" ] && [ -x "$inner" ] && [ -r "$inner" ]; then continue; fi
    top=${inner#"$real"}
    top=${top#/}
    [ -n "$top" ] && is_kept "${top%%/*}" && continue
    # Removing an empty directory only requires permissions on its parent.
    [ "$inner" != "$real" ] && [ -r "$inner" ] && [ -z "$(ls -A "$inner")" ] && continue
    printf '%s\n' "$inner"
    break
  done
}

keeps_application_data() { [ "$kind" = base ] && [ "$proof" != with-data ]; }

# can_remove_dir: true if the directory itself can be removed, not just its content.
can_remove_dir() {
  [ ! -L "$path" ] && [ -z "$is_mount" ] && [ -z "$unmanaged" ] || return 1
  ! keeps_application_data || [ -z "$(application_data "$real")" ] || return 1
  above=${real%/*}
  [ -w "${above:-/}" ] && [ -x "${above:-/}" ] || return 1
  [ ! -k "${above:-/}" ] || [ -O "$real" ] || [ -O "${above:-/}" ] || [ "$(id -u)" = 0 ]
}

# judge KIND PATH REAL PROOF NAMES: sets $verdict to ok, goes or emptied. Sets $reason and returns false if the removal is refused.
judge() {
  kind=$1 path=$2 real=$3 proof=$4 names=$5 verdict='' reason='' is_mount='' unmanaged=''
  case $path in
    / | */ | *//* | */./* | */../* | */. | */..) refuse "$path is not a normalized absolute path below /" || return ;;
    /*) ;;
    *) refuse "$path is not a normalized absolute path below /" || return ;;
  esac
  if [ ! -e "$path" ] && [ ! -L "$path" ]; then
    verdict=ok
    return 0
  fi
  [ -d "$path" ] || refuse "$path is not a directory" || return
  [ "$(real_path "$path")" = "$real" ] || refuse "$path now resolves to $(real_path "$path") instead of $real" || return
  is_safe_location || return
  "${kind}_is_ours" || return
  other=$(cd "$real" && find . -name fams-ops.json ! -path ./fams-ops.json 2>/dev/null | head -n 1)
  [ -z "$other" ] || refuse "$path contains the data of another instance: ${other#./}" || return
  points=$(mounts "$real")
  other=$(printf '%s\n' "$points" | grep -vxF -e "$real" | head -n 1)
  [ -z "$other" ] || refuse "it contains the mount point $other" || return
  [ -z "$points" ] || is_mount=yes
  unmanaged=$(unmanaged_names)
  other=$(locked "$real")
  [ -z "$other" ] || refuse "$(id -un 2>/dev/null || id -u) does not have permission to delete the files in $other" || return
  if can_remove_dir; then verdict=goes; else verdict=emptied; fi
}

# remove_boot_entries PATH: removes the systemd units and @reboot crontab entries that start services under PATH.
remove_boot_entries() {
  for link in "$HOME"/.config/systemd/user/fams-ops-*.service; do
    case $(readlink "$link") in "$1"/bin/*) rm -f "${link%/*}/default.target.wants/${link##*/}" "$link" ;; esac
    [ -L "$link" ] || ! grep -qsxF "# Written by fams-ops for $1" "$link" || rm -f "${link%/*}/default.target.wants/${link##*/}" "$link"
  done
  crontab=$(command -v crontab) || return 0
  case $crontab in /*) ;; *) return 0 ;; esac
  table=$("$crontab" -l 2>/dev/null) || return 0
  mine="^@reboot \(until .*; done; \)\{0,1\}sh '$(printf %s "$1" | sed 's/[.[\*^$]/\\&/g')/.*# fams-ops "
  printf '%s\n' "$table" | grep -q "$mine" || return 0
  printf '%s\n' "$table" | grep -v "$mine" | "$crontab" - >/dev/null 2>&1
}

# has_lock: true if a live run (this one) holds the cluster lock. A stale lock is deleted with the rest of the tree.
# See lock.sh for the heartbeat format.
has_lock() {
  [ "$kind" = base ] || return 1
  read -r up idle </proc/uptime
  for owner in "$real"/lock/owner.*; do
    beat=$(stat -c %Y -- "$owner" 2>/dev/null) || continue
    age=$((${up%%.*} - beat))
    [ "$age" -gt 60 ] || [ "$age" -lt -60 ] || return 0
  done
  return 1
}

removed=no
# The identity file is deleted last, so that a partly removed tree still shows its owner. Symlinks are removed, not followed.
delete() {
  case $1 in "$real/fams-ops.json") return ;; esac
  [ "$1" != "$real/lock" ] || ! has_lock || return 0
  ! is_kept "$1" || return 0
  delete_tree "$1"
}

delete_tree() {
  if keeps_application_data; then
    ! is_application_data "$real" "$1" || return 0
    case ${1#"$real"/} in run | spark | spark/applications | submitted | submitted/home)
      if application_data "$real" | grep -F -e "$1/" >/dev/null; then
        [ -L "$1" ] || each_entry delete_tree "$1"
        return 0
      fi
      ;;
    esac
  fi
  output=$(rm -rf -- "$1" 2>&1) || fail "$output"
  removed=yes
}

# remove_judged: carries out $verdict. If a file is added concurrently, rmdir fails and the file is not lost.
remove_judged() {
  removed=no
  [ "$kind" != base ] || remove_boot_entries "$path"
  [ "$verdict" != ok ] || return 0
  if keeps_application_data; then
    for versions in "$real"/run/app-*.versions; do
      output=$(remove_versions "${versions%.versions}" 2>&1) || fail "$output"
    done
  fi
  each_entry delete "$real"
  # Ignore lost+found, which fsck creates at the root of a file system.
  if [ "$kind" = data ] && [ -e "$real/fams-ops.json" ] && { [ -z "$unmanaged" ] || [ "$unmanaged" = lost+found ]; }; then
    output=$(rm -f -- "$real/fams-ops.json" 2>&1) || fail "$output"
    removed=yes
  fi
  [ "$verdict" = goes ] || return 0
  # The lock must be held until everything is removed. Releasing it removes this directory.
  ! has_lock || return 0
  output=$(rmdir -- "$path" 2>&1) || fail "$output"
  removed=yes
  [ "$kind" != software ] || rm -f -- "$proof" "${proof%.record}.manifest"
  # Also remove the parent of all base directories if it is now empty; it was created with the first one.
  [ "$kind" != base ] || rmdir -- "${path%/*}" 2>/dev/null
}

while [ $# -ge 5 ]; do
  if [ "$mode" = look ]; then
    if judge "$1" "$2" "$3" "$4" "$5"; then answer "$verdict"; else answer "refused $(printf '%s' "$reason" | tr '\n' ' ' | cut -c 1-1000)"; fi
  else
    judge "$1" "$2" "$3" "$4" "$5" || fail "$reason. The directory was not changed"
    remove_judged
    if [ "$removed" = yes ]; then answer changed; else answer ok; fi
  fi
  shift 5
done
