# lock.sh take BASE TOKEN STALE_SECONDS HOLDER_BASE64 [DEAD_TOKEN]   acquires the lock on this host
# lock.sh beat BASE TOKEN                                            records a heartbeat
# lock.sh release BASE TOKEN                                         releases or breaks the lock held by TOKEN
# lock.sh read BASE                                                  prints the holder
#
# The lock is the directory BASE/lock, created with mkdir. It contains one file, owner.TOKEN, with the holder and the host's boot id. The
# file's mtime is the last heartbeat in seconds since boot (so it shows as a date in 1970). As a result, a wall clock jump does not make the
# lock stale, a reboot does, and a heartbeat works on a full disk. Only one contender can remove a stale owner file.
# If the disk has no room for the owner file, it goes to a directory in memory instead, where every contender also looks.
# Output: `mine`, `gone`, `failed REASON` or `held TOKEN SECONDS_SINCE_BEAT HOLDER_BASE64`.
verb=$1
base=$2
token=${3:-}
lock=$base/lock
read -r boot </proc/sys/kernel/random/boot_id
digest=$(printf %s "$base" | sha256sum)
in_memory=/dev/shm/fams-ops-lock.${digest%% *}

# Every user can create that directory.
owns_memory_dir() {
  [ -O "$in_memory" ] && [ ! -L "$in_memory" ]
}

# Seconds since boot.
clock() {
  read -r up rest </proc/uptime
  up=${up%%.*}
}

# stamp FILE: records a heartbeat.
stamp() {
  clock
  touch -c -d "@$up" -- "$1"
}

# owner [EXCEPT]: sets $file, $other, $held_by and $age to the file, token, holder and heartbeat age of an owner other than EXCEPT; returns
# false if there is none.
owner() {
  for file in "$lock"/owner.* "$in_memory"/owner.*; do
    [ -f "$file" ] || continue
    [ "${file%/*}" = "$lock" ] || owns_memory_dir || continue
    other=${file##*/owner.}
    [ "$other" != "${1:-}" ] || continue
    beat=$(stat -c %Y -- "$file" 2>/dev/null) || continue
    held_by='' recorded=''
    # The owner may release the lock at any moment, so its file is read only once.
    { read -r held_by && read -r recorded; } 2>/dev/null <"$file" || [ -f "$file" ] || continue
    clock
    age=$((up - beat)) rebooted=no
    if [ "$recorded" != "$boot" ]; then
      # A lock from before a reboot is at least as old as the uptime. A lock without a boot id is from a release that used the wall clock.
      if [ -n "$recorded" ]; then age=$up rebooted=yes; else age=$(($(date +%s) - beat)); fi
    fi
    return 0
  done
  return 1
}

show() {
  echo "held $other $age $(printf '%s\n' "$held_by" | base64 | tr -d '\n')"
}

# A heartbeat in the future predates a container restart, which keeps the boot id.
is_stale() {
  [ "$rebooted" = yes ] || [ "$age" -gt "$stale" ] || [ "$age" -lt "-$stale" ]
}

# make_room: returns true once the lock directory exists without an owner and this contender may add its owner file.
make_room() {
  empty=0 bare=0
  while ! output=$(mkdir "$lock" 2>&1); do
    if [ ! -d "$lock" ]; then
      # Releasing a lock also removes an empty base directory, so recreate it.
      bare=$((bare + 1))
      if [ "$bare" -lt 5 ] && [ ! -d "$base" ] && mkdir -p -- "$base" 2>/dev/null; then continue; fi
      [ ! -d "$lock" ] || continue
      take_in_memory "$output"
      return 1
    fi
    if owner "$token"; then
      if [ "$other" = "$dead" ] || is_stale; then
        if rm -- "$file" </dev/null 2>/dev/null; then
          return 0
        fi
        continue
      fi
      show
      return 1
    fi
    # Another contender is about to add its owner file, or died before it could.
    empty=$((empty + 1))
    if [ "$empty" -gt 2 ]; then rmdir "$lock" 2>/dev/null; else sleep 1; fi
  done
}

# add_owner DIR TEMP_DIR: writes the owner file. Returns false, with the error in $output, if it cannot.
add_owner() {
  new=$2/.lock-new.$token
  # dash's printf does not say why a write has failed, and cat does.
  if ! output=$({ printf '%s\n%s\n' "$holder" "$boot" | cat >"$new" && stamp "$new" && mv -- "$new" "$1/owner.$token"; } 2>&1); then
    rm -f -- "$new"
    return 1
  fi
  # There can be two owners if a slow contender was presumed dead, or if one is in memory. The second to arrive sees both and backs off.
  while owner "$token"; do
    if { [ "$other" = "$dead" ] || is_stale; } && rm -f -- "$file"; then continue; fi
    rm -f -- "$1/owner.$token"
    show
    return 0
  done
  echo mine
}

# take_in_memory ERROR: reports ERROR unless it means that the disk is full.
take_in_memory() {
  case $1 in
    *'No space left'* | *'uota exceeded'*)
      mkdir -m 700 "$in_memory" 2>/dev/null
      if owns_memory_dir && add_owner "$in_memory" "$in_memory"; then return; fi
      ;;
  esac
  echo "failed $1"
}

take() {
  stale=$1
  holder=$(printf %s "$2" | base64 -d)
  dead=${3:-}
  mkdir -p -- "$base"
  if [ -f "$own" ]; then
    echo mine
    return
  fi
  make_room || return 0
  add_owner "$lock" "$base" || take_in_memory "$lock could not be written: $output"
}

export LC_ALL=C
umask 022
own=$lock/owner.$token
if owns_memory_dir && [ -f "$in_memory/owner.$token" ]; then own=$in_memory/owner.$token; fi
case $verb in
  take) take "$4" "$5" "${6:-}" ;;
  beat)
    stamp "$own" 2>/dev/null
    if [ -f "$own" ]; then echo mine; else echo gone; fi
    ;;
  release)
    rm -f -- "$own"
    rmdir "$lock" "$in_memory" 2>/dev/null
    # Remove the directories that remove.sh kept only for the lock. rmdir fails if they contain anything else.
    case ${base%/*} in */.fams-ops) rmdir -- "$base" 2>/dev/null && rmdir -- "${base%/*}" 2>/dev/null ;; esac
    echo gone
    ;;
  read)
    if owner; then show; fi
    ;;
esac
