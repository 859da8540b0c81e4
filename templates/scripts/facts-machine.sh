# Part of facts.sh: system information, Java installations, listening sockets and name resolution.
needed='base64 cat chmod cp cut date df dirname find grep gzip head id ln ls mkdir mv od readlink rm rmdir sed sha256sum sleep sort stat
 tail tar touch tr uname wc'
tools() {
  for tool in $needed; do
    command -v "$tool" >/dev/null 2>&1 || line missing "$tool"
  done
  command -v setsid >/dev/null 2>&1 || command -v nohup >/dev/null 2>&1 || line missing setsid
}

# kernel NAME: sets $word to the content of /proc/sys/kernel/NAME.
kernel() {
  word=''
  { read -r word <"/proc/sys/kernel/$1"; } 2>/dev/null
}

machine() {
  cpus=''
  while read -r key value more; do
    case $key in
      Uid:) uid=${more%%[!0-9]*} ;;
      Cpus_allowed_list:) cpus=$value && break ;;
    esac
  done </proc/self/status
  line uid "$uid"
  add_user "$uid"
  kernel ostype
  system=$word
  kernel osrelease
  system="$system $word"
  # /proc/sys/kernel/arch does not exist before Linux 6.1.
  kernel arch
  line system "$system ${word:-$(uname -m)}"
  kernel hostname
  line hostname "$word"
  kernel random/boot_id
  boot=$word
  line boot "$boot"
  # Some of the CPUs that this process may use can be offline.
  if [ -n "$cpus" ] && { read -r online </sys/devices/system/cpu/online; } 2>/dev/null; then
    line cpu-list "$cpus $online"
  else
    line cpus "$(nproc 2>/dev/null || grep -c '^processor' /proc/cpuinfo)"
  fi
  # The first action creates a missing home directory, so check the nearest existing ancestor.
  nearest "$home"
  if [ -d "$above" ] && [ -w "$above" ] && [ -x "$above" ]; then line home-writable yes; fi
}

# distribution: reports the names and version of the Linux distribution, and its C library unless that is glibc.
distribution() {
  while IFS= read -r entry; do
    case $entry in ID=* | ID_LIKE=* | VERSION_ID=*) line os-release "$entry" ;; esac
  done 2>/dev/null </etc/os-release
  # Another system may have the musl loader as a package, but its shell does not use it.
  for loader in /lib/ld-musl-*; do
    if [ -e "$loader" ] && grep -q /ld-musl- /proc/self/maps; then line libc musl; fi
  done
}

# release HOME: sets $version from the `release` file of a JDK. For a JRE inside a JDK, the file is one level up.
release() {
  for file in "$1/release" "$1/../release"; do
    [ -r "$file" ] || continue
    while IFS= read -r entry; do
      case $entry in
        JAVA_VERSION=*)
          version=${entry#*=}
          version=${version#\"}
          version=${version%\"}
          return 0
          ;;
      esac
    done <"$file"
  done
  return 1
}

# java_version HOME: sets $version. Some builds, such as conda-forge's Java 8 and 11, lack the release file.
java_version() {
  # Starting a JVM takes about 0.1 s and can hang, so do it only if there is no release file.
  release "$1" || {
    limit=''
    ! command -v timeout >/dev/null 2>&1 || limit='timeout 10'
    output=$($limit "$1/bin/java" -version 2>&1) || return 1
    case $output in *' version "'*) ;; *) return 1 ;; esac
    version=${output#*' version "'}
    version=${version%%\"*}
  }
}

# has_classes HOME: false for a half-installed Java, whose class library is missing. As in service/java-home.sh.
has_classes() {
  [ ! -d "$1/lib" ] || [ -e "$1/lib/modules" ] || [ -e "$1/lib/rt.jar" ] || [ -d "$1/jre" ] || [ ! -e "$1/release" ]
}

try_java() {
  [ -n "$1" ] && [ -x "$1/bin/java" ] && has_classes "$1" && java_version "$1" || return 1
  line java-home "$1"
  line java-version "$version"
}

# candidate HOME: reports a Java installation once, by its real path, and each link to it.
candidates=''
candidate() {
  [ -n "$1" ] && [ -x "$1/bin/java" ] || return 0
  if [ ! -L "$1/bin/java" ] && real_dir "$1/bin"; then
    real=$real/java
  else
    real=$(readlink -f "$1/bin/java") || return 0
  fi
  case $real in */bin/java) real=${real%/bin/java} ;; *) real=$1 ;; esac
  [ "$real" = "$1" ] || block java-link printf '%s\000%s' "$1" "$real"
  case :$candidates in *":$real:"*) return 0 ;; esac
  candidates=$candidates$real:
  try_java "$real"
}

# known_java FILE: sets $jvm to the java binary of the candidate that FILE resolves to, without starting a process.
known_java() {
  jvm=''
  IFS=:
  for known in $candidates; do
    # shellcheck disable=SC3013 # dash, bash and busybox all know -ef
    [ "$1" -ef "$known/bin/java" ] || continue
    # Two candidates share the same file, so only readlink can tell which one FILE points to.
    if [ -n "$jvm" ]; then jvm='' && break; fi
    jvm=$known/bin/java
  done
  unset IFS
  [ -n "$jvm" ]
}

# Reports every Java installation; the caller chooses a suitable one.
find_java() {
  if [ -n "$java_home" ]; then
    try_java "$java_home"
    [ -L "$java_home/bin/java" ] || ! real_dir "$java_home/bin" || candidates=${real%/bin}:
    return
  fi
  candidate "${JAVA_HOME:-}"
  for found in /usr/lib/jvm/* /usr/java/* /opt/*; do candidate "$found"; done
  ! found=$(command -v java 2>/dev/null) || known_java "$found" || ! found=$(readlink -f "$found") || candidate "${found%/bin/java}"
  [ -z "${SUDO_USER:-}" ] || scripted_javas
}

# With ssh.runAs, the account's profile is not read. A Java that only the profile led to is found in the start scripts.
scripted_javas() {
  # shellcheck disable=SC2013 # the patterns match single words
  for found in $(sed -n 's,^JAVA_HOME=.*/java-home.sh \(/[^ ]*\) .*,\1,p; s,^exec \(/[^ ]*\)/bin/java .*,\1,p' "$base"/bin/*.run 2>/dev/null); do
    case $found in "$base"/*) ;; *) candidate "$found" ;; esac
  done
}

# Reports the boot method and, if there is none, whether enabling lingering would provide one.
boot_ways() {
  boot_way
  line boot-way "$way"
  if lingers; then line lingers yes; elif [ "$way" != cron ] && [ "$way" != unwanted ] && has_managers; then line may-linger yes; fi
}

# has_managers: true if the host runs systemd user managers. With ssh.runAs, only the user who logged in has one.
has_managers() {
  manager || { [ -d /run/systemd/system ] && [ -d "/run/user/${SUDO_UID:-none}" ]; }
}

# add_user UID: queues the user for the next call of `accounts`.
users_reported='' users_new=''
add_user() {
  case $users_reported$users_new'|' in *"|$1|"*) ;; *) users_new="$users_new|$1" ;; esac
}

# accounts: prints the /etc/passwd entries of the users queued since the last call.
accounts() {
  [ -n "$users_new" ] || return 0
  IFS='|'
  # shellcheck disable=SC2086
  passwd=$(getent passwd ${users_new#|} 2>/dev/null) || passwd=$passwd$newline$(grep -E "^[^:]*:[^:]*:(${users_new#|}):" /etc/passwd)
  unset IFS
  users_reported=$users_reported$users_new users_new=''
  block accounts printf '%s\n' "$passwd"
}

# user: reports the current user's name and stores it in $login.
user() {
  login=''
  each is_login "$passwd"
  login=${login:-$(id -un 2>/dev/null)}
  line user "${login:-$uid}"
}

is_login() {
  case $1 in *:*:"$uid":*) login=${login:-${1%%:*}} ;; esac
}

# Reports listening TCP sockets, with addresses in the kernel's format. The owning process is looked up only for the current user's sockets,
# because the file descriptors of other users are not readable.
#
# The kernel lists listening sockets first. Each further read scans the whole connection table, which takes longer than the rest of this
# script, so reading stops at the first connection. IPv6 may have no connections, so its file is read only once if possible.
listeners() {
  inodes=''
  first_sockets tcp
  # A full page means that there are more entries.
  if page=$(dd bs=4096 count=1 </proc/net/tcp6 2>/dev/null) && [ ${#page} -lt 3800 ]; then
    family=tcp6
    each a_listener "$page"
  else
    first_sockets tcp6
  fi
  [ -z "$inodes" ] || each a_holder "$(ls -ln /proc/self/fd /proc/[0-9]*/fd 2>/dev/null | grep -E "^/proc/|socket:\\[(${inodes#|})\\]\$")"
}

# first_sockets FAMILY: processes the entries before the first connection.
first_sockets() {
  family=$1
  while read -r entry && a_listener "$entry"; do :; done 2>/dev/null <"/proc/net/$1"
}

# a_listener ENTRY: returns false for a connection. Connections in SYN_RECV (03) can appear among the listening sockets.
a_listener() {
  # Number, local and remote address, state, queues, timer, retries, owner, timeout, inode.
  # shellcheck disable=SC2086
  set -- $1
  case $4 in
    0A) ;;
    03 | st) return 0 ;;
    *) return 1 ;;
  esac
  line listen "$family $2 $8 ${10} ${5#*:}"
  if [ "$8" = "$uid" ] || [ "$uid" = 0 ]; then inodes="$inodes|${10}"; fi
  add_user "$8"
}

# a_holder ENTRY: handles one line of `ls` over all /proc/PID/fd. Passing /proc/self/fd too makes `ls` always print directory headers.
holder='' holders=' '
a_holder() {
  case $1 in
    /proc/self/fd:) holder='' ;;
    /proc/*/fd:)
      holder=${1#/proc/}
      holder=${holder%/fd:}
      ;;
    *'socket:['*)
      [ -n "$holder" ] || return 0
      inode=${1##*'socket:['}
      line holder "${inode%]} $holder"
      case $holders in *" $holder "*) return 0 ;; esac
      holders="$holders$holder "
      commands=$commands$newline/proc/$holder/stat$newline/proc/$holder/cmdline
      ;;
  esac
}

# Without getent, look_up can only search /etc/hosts, although the host may also resolve names through DNS.
resolver() {
  ! command -v getent >/dev/null 2>&1 || line resolver yes
}

# look_up N NAME: prints all addresses of NAME as one line, in a single write. Lookups run in parallel, because each may wait for an
# unreachable DNS server.
look_up() {
  limit='' addresses=''
  ! command -v timeout >/dev/null 2>&1 || limit='timeout 5'
  if command -v getent >/dev/null 2>&1; then
    answer=$($limit getent ahosts "$2" 2>/dev/null || $limit getent hosts "$2" 2>/dev/null)
  else
    pattern=$(printf %s "$2" | sed 's/[.]/[.]/g')
    answer=$(sed 's/#.*//' /etc/hosts | grep -iE "[[:space:]]$pattern([[:space:]]|\$)")
  fi
  each an_address "$answer"
  line name "$1$addresses"
}

an_address() {
  # shellcheck disable=SC2086
  set -- $1
  addresses="$addresses $1"
}
