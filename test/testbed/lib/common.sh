# Shared helpers: error messages, argument validation and process lookup.
# shellcheck shell=bash

net=192.168.1
operator=$net.250
bridge=br0
# Distinguishes the processes and cgroups of two beds that use the same host numbers.
bed_id=$(printf %s "$BED" | cksum | cut -d' ' -f1)
outer_tag=fams-bed-outer-$bed_id
host_path=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

die() {
  echo "bed: $*" >&2
  exit 1
}

usage() {
  echo "bed: $*" >&2
  exit 2
}

matches() { # TEXT EXTENDED-REGEX (the whole text)
  [[ $1 =~ ^($2)$ ]]
}

takes() { # COUNT MIN MAX|- SYNOPSIS
  [ "$1" -ge "$2" ] && { [ "$3" = - ] || [ "$1" -le "$3" ]; } || usage "usage: bed $4"
}

check_number() {
  matches "$1" '[1-9][0-9]{0,2}' && [ "$1" -le 240 ] || usage "a host is a number from 1 to 240, not '$1'"
}

check_host() {
  check_number "$1"
  [ -d "$BED" ] || die "the bed is not up"
  [ -d "$BED/h$1" ] || usage "no host $1 in this bed"
}

check_settings() { # N
  matches "$1" '[1-9][0-9]{0,2}' && [ "$1" -le 240 ] || usage "up: N is a number from 1 to 240, not '$1'"
  [ -x "${ROOTFS:-/}/usr/sbin/sshd" ] || usage "ROOTFS: no sshd in '${ROOTFS:-/}'"
  # These characters are separators in overlayfs options.
  [[ ${ROOTFS:-/}$BED != *[,:\\]* ]] || usage "ROOTFS and BED may not contain comma, colon or backslash"
  matches "${DISK:-}" '|(loop:)?[1-9][0-9]*[kmgKMG]' || usage "DISK is like 512m or loop:512m, not '$DISK'"
  matches "${NAMES:-full}" 'full|debian|ip' || usage "NAMES is full, debian or ip, not '$NAMES'"
  matches "${INIT:-bash}" 'bash|systemd' || usage "INIT is bash or systemd, not '$INIT'"
  [ "${INIT:-bash}" = bash ] || [ -x "${ROOTFS:-/}/lib/systemd/systemd" ] || usage "INIT: no systemd in '${ROOTFS:-/}'"
  [ -z "${JAVA:-}" ] || [ -x "$JAVA/bin/java" ] || usage "JAVA: no bin/java in '$JAVA'"
  [ -z "${CDS:-}" ] || [ -f "$CDS" ] || usage "CDS: no file '$CDS'"
  matches "${SHARED:-}" '1?' || usage "SHARED is 1 or nothing, not '$SHARED'"
  matches "${LIFELINE:-0}" '[0-9]+' || usage "LIFELINE is the number of a file descriptor, not '$LIFELINE'"
}

poll() { # SECONDS COMMAND...: retries until the command succeeds; fails on timeout
  local until=$((${EPOCHREALTIME/./} + $1 * 1000000))
  shift
  until "$@"; do
    [ "${EPOCHREALTIME/./}" -lt "$until" ] || return 1
    sleep 0.02
  done
}

gone() {
  [ ! -d "/proc/$1" ]
}

first_child() { # PID
  local children
  read -r children 2>/dev/null <"/proc/$1/task/$1/children" || [ -n "${children:-}" ] || return 1
  echo "${children%% *}"
}

# A pid alone is not enough, because it may have been reused since it was recorded.
outer_pid() {
  local pid
  read -r pid 2>/dev/null <"$BED/outer.pid" || return 1
  grep -qs "^$outer_tag" "/proc/$pid/cmdline" && echo "$pid"
}

host_pid() { # H
  local pid
  read -r pid 2>/dev/null <"$BED/h$1/pid" || return 1
  grep -qsz "^FAMS_BED_HOST=$bed_id-$1$" "/proc/$pid/environ" && echo "$pid"
}

need_outer() {
  outer=$(outer_pid) || die "the bed is not up"
}

need_host() { # H
  need_outer
  host=$(host_pid "$1") || die "host $1 is off"
}

in_net() { # the operator's network, this machine's processes
  nsenter -t "$outer" -n -- "$@"
}

in_outer() { # the outer namespaces; the command is killed with the bed
  nsenter -t "$outer" -n -m -p -- "$@"
}

# Safety rule: never send anything to a 192.168.x address outside the bed's isolated network.
need_closed() {
  local own routes
  need_outer
  own=$(readlink "/proc/$outer/ns/net") || die "the bed has just ended"
  [ "$own" != "$(readlink /proc/self/ns/net)" ] || die "the outer namespace is the caller's own network: refusing"
  [ "$own" != "$(readlink /proc/1/ns/net)" ] || die "the outer namespace is this machine's network: refusing"
  routes=$(in_net ip route show default && in_net ip -6 route show default) || die "the routes of the outer namespace cannot be read: refusing"
  [ -z "$routes" ] || die "the outer namespace has a default route: refusing"
}
