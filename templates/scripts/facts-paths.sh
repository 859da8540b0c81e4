# Part of facts.sh: files, directories, disks and unpacked software.
largest=65536          # max size in bytes of a file whose content is reported
largest_record=4194304 # the same for the mirror record; see MAX_RECORD_BYTES
max_entries=2000       # max entries reported per directory
reserve_file=.reserve.fams-put.keep

# stat_paths: runs a single `stat` for all existing files and directories, which prints the owner's uid, mode, size and path of each. The
# root directory comes last, to prove that `stat` finished. (Asking for the owner's name would scan all accounts for every path.)
there=''
stat_paths() {
  statuses=$(with "$there$newline/" stat -L -c '%u|%a %s|%n|' -- 2>/dev/null)
  block statuses printf '%s\n' "$statuses"
  large_files=''
  each a_status "$statuses"
}

# a_status LINE: handles one line of `stat` output. Adds it to $large_files if the file is too large to report its content.
a_status() {
  add_user "${1%%|*}"
  # The mirror record grows with the number of topics.
  case $1 in *'/conf/mirror.json|'*) return ;; esac
  size=${1#*|}
  size=${size%%|*}
  [ "${size#* }" -le "$largest" ] || large_files=$large_files$1
}

# real_dir DIR: sets $real to the real path of DIR. Uses shell builtins, because one process per directory would dominate the run time.
real_dir() {
  cd -P -- "$1" 2>/dev/null || return
  real=$PWD
  # Leave the directory, or this shell would be reported as a process that uses it.
  cd /
}

a_file() {
  if [ ! -e "$2" ]; then
    if [ -L "$2" ]; then line file "$1 other a broken symbolic link"; else line file "$1 absent"; fi
  elif [ -d "$2" ]; then
    line file "$1 other a directory"
  elif [ ! -f "$2" ]; then
    line file "$1 other a special file"
  elif [ ! -r "$2" ]; then
    line file "$1 other a file that cannot be read"
  else
    line file "$1 file"
    there=$there$newline$2
    texts=$texts$newline$2
  fi
}

# a_secret N PATH: reports a file's metadata and checksum, but never its content.
a_secret() {
  if [ ! -e "$2" ]; then
    line secret "$1 absent"
    return
  fi
  there=$there$newline$2
  summed=$summed$newline$2
  line secret "$1 there"
}

# texts: prints all small files and the required /proc files, each after the header line that `head` adds. A file that has disappeared has
# no header. Command lines come last, because another user could put a fake header in one. For large files and secrets, prints only
# checksums.
texts='' limits='' commands='' summed=''
texts() {
  small=''
  each a_text "$texts"
  [ -z "$summed" ] || with "$summed" block sums sha256sum --
  block texts print_texts
}

print_texts() {
  with "$small$newline/proc/meminfo$newline/proc/uptime$limits" head -c "$largest_record" /dev/null
  [ -n "$commands" ] || return 0
  echo
  with "$commands" head -c "$largest"
}

a_text() {
  case $large_files in
    *"|$1|"*) summed=$summed$newline$1 ;;
    *) small=$small$newline$1 ;;
  esac
}

# disks: reports the file system usage of each directory, in order. Falls back to one call per directory if the combined call fails.
places=''
disks() {
  [ -z "$places" ] || with "$places" block disk usage || each a_disk "$places"
}

a_disk() {
  block disk usage "$1"
}

usage() {
  df -Pk -- "$@" && stat -f -c '%c %d' -- "$@"
}

# read_only N PATH: reports the mount point if PATH is on a read-only file system.
read_only() {
  real=$(readlink -f "$2") || return
  point='' how=''
  while read -r source mount type options rest; do
    case $real/ in "${mount%/}"/*) ;; *) continue ;; esac
    # A later mount hides an earlier one at the same mount point.
    [ "${#mount}" -lt "${#point}" ] || point=$mount how=$options
  done </proc/self/mounts
  case ,$how, in *,ro,* | *,emergency_ro,*) line read-only "$1 $point" ;; esac
}

# nearest PATH: sets $above to PATH if it exists, otherwise to its nearest existing ancestor.
nearest() {
  above=$1
  while [ ! -e "$above" ] && [ -n "$above" ]; do above=${above%/*}; done
  above=${above:-/}
}

# a_dir N PATH KIND PREFIX: reports a directory. For KIND `data`, also counts the files whose names start with PREFIX.
a_dir() {
  [ "$3" != data ] || report_real_path "$2"
  nearest "$2"
  places=$places$newline$above
  if [ "$above" != "$2" ]; then
    if [ -L "$2" ]; then line dir "$1 other a broken symbolic link"; else line dir "$1 absent"; fi
  elif [ ! -d "$2" ]; then
    line dir "$1 other a file"
  elif [ ! -r "$2" ] || [ ! -x "$2" ]; then
    # Treating an unreadable directory as empty could cause data loss.
    line dir "$1 other a directory that cannot be read"
  else
    there=$there$newline$2
    writable=no
    [ ! -w "$2" ] || writable=yes
    line dir "$1 dir $writable"
    if [ "$3" = data ]; then
      block "entries $1" entries "$2"
      [ -z "$4" ] || counted "$1" "$2/$4"
      [ ! -f "$2/$reserve_file" ] || there=$there$newline$2/$reserve_file
      if [ -f "$2/fams-ops.json" ]; then line identity "$1" && texts=$texts$newline$2/fams-ops.json; fi
    fi
  fi
  [ -w "$above" ] || read_only "$1" "$above"
}

# counted N PREFIX: reports the number of files whose paths start with PREFIX.
counted() {
  [ -e "${2%/*}" ] || return 0
  if [ ! -r "${2%/*}" ]; then
    line counted "$1 unreadable"
    return
  fi
  number=$1
  set -- "$2"*
  [ -e "$1" ] || shift
  line counted "$number $#"
}

# Prints the names in a directory, NUL-terminated.
entries() {
  cd "$1" || return
  left=$max_entries
  for entry in * .[!.]* ..?*; do
    [ -e "$entry" ] || [ -L "$entry" ] || continue
    printf '%s\000' "$entry"
    left=$((left - 1))
    [ "$left" -gt 0 ] || break
  done
  cd /
}

# a_bundle N DIR RECORD KIND: the state is `yes` if the files are unchanged since unpacking, or `inactive` if they are unchanged but the
# digest file that services watch names another build. With KIND `unlisted`, that is the state of any completed installation.
a_bundle() {
  report_real_path "$2"
  previous_dirs "$@"
  if [ ! -e "$2" ] && [ ! -L "$2" ]; then
    line bundle "$1 absent"
    return
  fi
  record_for "$3" "$2"
  if ! read_record "$record" || ! names_dir "$2"; then
    line bundle "$1 foreign"
    occupancy "$1" "$2" "$record" ''
    return
  fi
  unpacked=$digest
  watched=''
  { read -r watched <"${3%.record}.digest"; } 2>/dev/null
  intact=no
  if [ "$4" = unlisted ] && [ "$watched" = "$digest" ]; then
    intact=unlisted
  elif [ "$(listing "$2")" = "$recorded" ]; then
    if [ "$watched" = "$digest" ]; then intact=yes; else intact=inactive; fi
  fi
  line bundle "$1 ours $unpacked $intact"
  if [ "$intact" = no ]; then occupancy "$1" "$2" "$record" "$record"; else tenancy "$1" "$2" "$record"; fi
}

# previous_dirs N DIR RECORD: reports the other directories of this product that only this cluster has installed.
previous_dirs() {
  for earlier in "$3" "${3%.record}"@*.record; do
    read_record "$earlier" && [ -d "$placed" ] && [ ! -L "$placed" ] && ! names_dir "$2" || continue
    [ -n "$(tenants "$home" "$placed" "$earlier")" ] || block "previous $1" printf '%s\000%s' "$placed" "$(real_path "$placed")"
  done
}

# tenancy N DIR RECORD: reports the other clusters in this home that use this software.
tenancy() {
  product_of "$3"
  set -- "$@" "$home"/.fams-ops/*/bundles/"$product"*.record
  # Fast path: usually only this cluster's record exists.
  [ $# -gt 4 ] || [ "$4" != "$3" ] || return 0
  tenants "$home" "$2" "$3" | while IFS= read -r other; do
    read_record "$other"
    same=no
    [ "$(listing "$2")" != "$recorded" ] || same=yes
    cluster=${other%/bundles/*}
    block "tenant $1" printf '%s\000%s\000%s' "${cluster##*/}" "$digest" "$same"
  done
}

# occupancy N DIR RECORD OWN_RECORD: reports other clusters, unmanaged files and unmanaged processes in a software directory.
occupancy() {
  tenancy "$1" "$2" "$3"
  [ -d "$2" ] || return
  unmanaged_files "$2" "$4" | head -n "$max_entries" | block "strangers $1" cat
  users "$(real_path "$2")" | while read -r user; do
    works_in "$user" "$home/.fams-ops" ||
      printf '%s %s\000' "$user" "$(head -c 300 "/proc/$user/cmdline" 2>/dev/null | tr '\000' ' ')"
  done | block "users $1" cat
}

# report_real_path PATH: reports the real path of PATH if it differs from PATH.
report_real_path() {
  above=$1
  while [ ! -e "$above" ] && [ ! -L "$above" ] && [ -n "$above" ]; do above=${above%/*}; done
  if real_dir "${above:-/}"; then real=${real%/}${1#"$above"}; else real=$(real_path "$1"); fi
  [ "$real" = "$1" ] || block link printf '%s\000%s' "$1" "$real"
}
