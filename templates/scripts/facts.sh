# facts.sh HOME BASE JAVA_HOME [KIND NUMBER WHAT MORE]...
# Reports all facts about this host that a run needs. Read-only. An empty JAVA_HOME means that Java is detected automatically.
# KIND is file, secret, dir, data (a directory that may contain an identity file), bundle, unlisted, service, scan or name; names must come last.
# NUMBER is echoed in the output. MORE is the install record for a bundle, the log file for a service, the name prefix of the files to
# count for data, and the component for a scan; otherwise it is empty.
#
# Starting processes dominates the run time. Each command therefore handles many files at once, shell builtins are used where possible, and
# the output is parsed on the operator's machine.
home=$1
base=$2
java_home=$3
shift 3

# clock: reports the time in epoch nanoseconds, or in epoch seconds if `date` does not support %N.
clock() {
  moment=$(date +%s%N 2>/dev/null)
  case $moment in '' | *[!0-9]*) moment=$(date +%s) ;; esac
  line clock "$moment"
  # `texts` reads the uptime again at the end, which gives the duration of this script.
  { read -r up rest </proc/uptime; } 2>/dev/null
  line up "$up"
}

# each COMMAND LINES: calls COMMAND with each of the LINES.
each() {
  set -f
  IFS=$newline
  for entry in $2; do
    unset IFS
    set +f
    "$1" "$entry"
  done
  unset IFS
  set +f
}

# with LINES COMMAND...: calls COMMAND with all LINES as its last arguments.
with() {
  lines=$1
  shift
  set -f
  IFS=$newline
  # shellcheck disable=SC2086
  set -- "$@" $lines
  unset IFS
  set +f
  "$@"
}

facts() {
  echo 'fams-facts 1'
  clock
  tools
  machine
  distribution
  find_java
  resolver
  listeners
  accounts
  user
  report_real_path "$home"
  report_real_path "$home/.ssh"
  report_real_path "$home/.fams-ops"
  report_real_path "$base"
  boot_ways
  applications
  while [ $# -ge 4 ]; do
    case $1 in
      file) a_file "$2" "$3" ;;
      secret) a_secret "$2" "$3" ;;
      dir | data) a_dir "$2" "$3" "$1" "$4" ;;
      bundle | unlisted) a_bundle "$2" "$3" "$4" "$1" ;;
      service) a_service "$2" "$3" "$4" ;;
      scan) a_scan "$2" "$3" "$4" ;;
      name) look_up "$2" "$3" & ;;
    esac
    shift 4
  done
  # Name lookups print in the background, so they must finish before the next block starts.
  wait
  stat_paths
  accounts
  processes
  elsewhere
  complaints
  disks
  texts
  echo end
}

answer facts "$@"
