# reach-limits.sh JAVA_HOME HEAP [DIRECTORY]...: reports the user's limits and permissions, and whether Java starts. Read-only.
# JAVA_HOME is empty if there is no Java. Each DIRECTORY must be writable or creatable. Java's output comes last, unmodified.
java_home=$1
heap=$2
shift 2
limit=''
! command -v timeout >/dev/null 2>&1 || limit='timeout 5'

echo 'fams-limits 1'
# shellcheck disable=SC3045  # dash, bash and busybox all know ulimit -H
printf 'files %s\n' "$(ulimit -H -n)"
{ read -r swappiness </proc/sys/vm/swappiness && printf 'swappiness %s\n' "$swappiness"; } 2>/dev/null
while read -r _ mount kind options rest; do
  printf 'mount %s %s %s\n' "$mount" "$kind" "$options"
done </proc/mounts
# On a musl system, every process has the musl loader mapped.
! grep -q '/ld-musl-' /proc/self/maps 2>/dev/null || echo 'libc musl'

# Prints `obstacle N PATH` if PATH, the nearest existing part of the Nth directory, is not a writable directory.
number=0
for directory in "$@"; do
  above=$directory
  while [ ! -e "$above" ] && [ ! -L "$above" ] && [ -n "$above" ]; do above=${above%/*}; done
  above=${above:-/}
  { [ -d "$above" ] && [ -w "$above" ] && [ -x "$above" ]; } || printf 'obstacle %s %s\n' "$number" "$above"
  number=$((number + 1))
done

# Java resolves the hostname to find the local address, and some programs do not start if that fails.
name=$(uname -n)
if command -v getent >/dev/null 2>&1; then
  if $limit getent ahosts "$name" >/dev/null 2>&1; then answer=known; else answer=unknown; fi
else
  pattern=$(printf %s "$name" | sed 's/[.]/[.]/g')
  if sed 's/#.*//' /etc/hosts 2>/dev/null | grep -qiE "[[:space:]]$pattern([[:space:]]|\$)"; then answer=known; else answer=unasked; fi
fi
printf 'own-name %s %s\n' "$answer" "$name"

# If this login is a systemd-logind session, report whether logind kills its remaining processes at logout.
login1() {
  $limit busctl --system get-property org.freedesktop.login1 /org/freedesktop/login1 org.freedesktop.login1.Manager "$1" 2>/dev/null
}
if grep -q '/session-[^/]*[.]scope$' /proc/self/cgroup 2>/dev/null; then
  # With ssh.runAs, the session belongs to the user who ran sudo.
  user=${SUDO_USER:-$(id -un)}
  ends=unknown
  case $(login1 KillUserProcesses) in
    'b false') ends=no ;;
    'b true')
      ends=yes
      case $(login1 KillOnlyUsers) in
        'as 0' | *"\"$user\""*) ;;
        as*) ends=no ;;
      esac
      case $(login1 KillExcludeUsers) in *"\"$user\""*) ends=no ;; esac
      ;;
  esac
  printf 'logout %s\n' "$ends"
fi

if [ -z "$java_home" ]; then
  echo 'java absent'
  exit 0
fi
# Match bin/COMPONENT.run: services do not inherit these variables from the login profile.
unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS CLASSPATH
[ -z "$limit" ] || limit='timeout 20'
output=$($limit "$java_home/bin/java" "-Xmx$heap" -version 2>&1)
printf 'java %s\n' "$?"
printf '%s\n' "$output" | head -c 4096
