# diag-host.sh BASE LINES COMPONENT...: collects logs, process details and system information for troubleshooting. Read-only.
# Prints blocks (`:NAME`, base64 content, `.`), and `missing NAME REASON` for anything unavailable. The last line is `end`.
base=$1
lines=$2
shift 2
largest=2097152 # bytes per file
max_files=60    # per directory
boot=''
{ read -r boot </proc/sys/kernel/random/boot_id; } 2>/dev/null

# block NAME COMMAND...: prints the output of COMMAND as a block, even if it fails partway.
block() {
  name=$1
  shift
  printf ':%s\n' "$name"
  "$@" 2>&1 | tail -c "$largest" | base64
  printf '.\n'
}

missing() {
  printf 'missing %s %s\n' "$1" "$2"
}

# each DIR NAME: prints the last lines of each file in DIR. Skips keystores, and JVM memory dumps, which contain all of the data.
each() {
  left=$max_files
  for file in "$1"/* "$1"/.[!.]*; do
    if [ ! -f "$file" ] || [ -L "$file" ]; then continue; fi
    title=${file##*/}
    case $title in *[!A-Za-z0-9._-]* | *.hprof | *.gz | core* | *.pem | *.p12) continue ;; esac
    case $2/$title in log/app-*.out | log/app-*.out.1)
      [ ! -s "$file" ] || missing "$2/$title" 'it may contain earlier secrets of the application'
      continue
      ;;
    esac
    if [ ! -r "$file" ]; then
      missing "$2/$title" 'the file is not readable'
      continue
    fi
    left=$((left - 1))
    if [ "$left" -lt 0 ]; then
      missing "$2/$title" "the directory has more than $max_files files"
      continue
    fi
    block "$2/$title" tail -n "$lines" "$file"
  done
}

# lives FILE: true if the process recorded in FILE exists, as in service/process.sh.
lives() {
  pid='' start='' pid_boot=''
  { read -r pid start pid_boot <"$1"; } 2>/dev/null
  [ -n "$pid" ] && [ "$pid_boot" = "$boot" ] || return 1
  { read -r stat <"/proc/$pid/stat"; } 2>/dev/null || return 1
  # shellcheck disable=SC2086
  set -- ${stat##*) }
  [ "${20}" = "$start" ]
}

arguments() {
  tr '\000' '\n' <"/proc/$pid/cmdline"
}

process() {
  if ! lives "$base/run/$1.child"; then
    missing "process/$1" 'the process is not running'
    return
  fi
  for file in status limits io; do
    [ ! -r "/proc/$pid/$file" ] || block "process/$1.$file" cat "/proc/$pid/$file"
  done
  block "process/$1.cmdline" arguments
}

for file in meminfo loadavg uptime mounts version; do
  block "system/$file" cat "/proc/$file"
done
[ ! -r /etc/os-release ] || block system/os-release cat /etc/os-release
block system/df df -Pk
block system/inodes df -Pi
block system/date date -u
block system/id id
# shellcheck disable=SC3045  # dash, bash and busybox all know ulimit -a
block system/ulimit ulimit -a
for component in "$@"; do
  process "$component"
done
if [ -d "$base" ]; then
  each "$base/run" run
  each "$base/log" log
else
  missing log "$base does not exist"
fi
echo end
