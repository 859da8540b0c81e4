# Part of facts.sh: reads the state of services from the files that their supervisors write.
# lives FILE: true if the process recorded in FILE exists, as in service/process.sh.
lives() {
  named='' named_start='' named_boot=''
  { read -r named named_start named_boot <"$1"; } 2>/dev/null
  [ -n "$named" ] && [ "$named_boot" = "$boot" ] || return 1
  { read -r stat <"/proc/$named/stat"; } 2>/dev/null || return 1
  started=$named_start
  # Strip "pid (name) "; the name can contain any character. A loop is faster than ##, which rescans the line at every position.
  while :; do
    case $stat in *') '*) stat=${stat#*') '} ;; *) break ;; esac
  done
  # shellcheck disable=SC2086
  set -- $stat
  state=$1
  [ "${20}" = "$started" ] && [ "$state" != Z ] && [ "$state" != X ]
}

# value NAME: sets $word to the first word of run/SERVICE.NAME, or to `-`.
value() {
  word=''
  { read -r word rest <"$run.$1"; } 2>/dev/null
  word=${word:--}
}

open_files() {
  open=-
  # For another user's process, the glob does not expand.
  set -- "/proc/$1/fd"/*
  [ ! -L "$1" ] || open=$#
}

# program PID: sets $jvm to the java binary of the process; returns false for any other executable.
program() {
  known_java "/proc/$1/exe" || jvm=$(readlink "/proc/$1/exe" 2>/dev/null)
  case ${jvm%' (deleted)'} in */bin/java) ;; *) return 1 ;; esac
}

# runtime PID: sets $jvm, $version and $replaced for the Java of the process. The kernel marks a replaced binary as "(deleted)".
runtime() {
  replaced=no version=''
  program "$1" || return 0
  case $jvm in *' (deleted)') replaced=yes jvm=${jvm%' (deleted)'} ;; esac
  jvm=${jvm%/bin/java}
  java_version "$jvm" || version=''
}

# processes: searches all processes in one pass for:
# - child JVMs of the services, each with its parent and the end of its command line
# - the JDK_JAVA_OPTIONS of the services and their child JVMs; omitted if the environment is not readable
# - the Kafka or Spark directory in class paths, because neither reports its version over the network
# - log4j config paths in command lines, for `elsewhere`
parents='' matches=''
processes() {
  matches=$(LC_ALL=C grep -aoE -e "^[0-9]+ \\(.*\\) [A-Za-z] (none$parents) |JDK_JAVA_OPTIONS=|-Dlog4j[.]configuration=file:/[!-~]*" \
    -e '/(kafka_[0-9.]+|spark|connect)-[0-9.]+(-bin-[^/]*)?/(libs?|jars)/' \
    /proc/[0-9]*/stat /proc/[0-9]*/environ /proc/[0-9]*/cmdline 2>/dev/null)
  IFS='|'
  for parent in ${parents#|}; do
    unset IFS
    java_options "$parent"
  done
  unset IFS
  each a_child "$matches"
  each a_class_path "$matches"
}

a_class_path() {
  case $1 in /proc/*/cmdline:/*) ;; *) return 0 ;; esac
  child=${1#/proc/}
  case "$parents|" in *"|${child%%/*}|"*) line software "${child%%/*} ${1#*:}" ;; esac
}

a_child() {
  case $1 in /proc/*/stat:*) ;; *) return 0 ;; esac
  child=${1#/proc/}
  child=${child%%/*}
  program "$child" || return 0
  parent=${1% }
  line child "$child ${parent##* }"
  block "arguments $child" cmdline_tail "$child"
  java_options "$child"
}

cmdline_tail() {
  cat "/proc/$1/cmdline" | tail -c 1000
}

java_options() {
  case $matches in
    *"/proc/$1/environ:JDK"*) block "java-options $1" jdk_options "$1" ;;
    # No match means "not set" only if the file can be opened.
    *) ! { true <"/proc/$1/environ"; } 2>/dev/null || block "java-options $1" true ;;
  esac
}

jdk_options() {
  tr '\000' '\n' <"/proc/$1/environ" | sed -n 's/^JDK_JAVA_OPTIONS=//p'
}

# blocked RUN: prints why the supervisor cannot record a process, if so. `touch -c` neither creates the file nor changes its content.
blocked() {
  touch -c "$1.pid" 2>/dev/null || echo "its supervisor cannot write to ${1%/*}"
}

# managed PID: true if the process runs in $unit under the systemd user manager, rather than in a leftover login session.
managed() {
  while read -r group; do
    case $group in */"$unit") return 0 ;; esac
  done 2>/dev/null <"/proc/$1/cgroup"
  return 1
}

# is_outdated: true if the supervisor was started from an earlier supervise.sh, as in service/service.sh.
is_outdated() {
  { read -r revision && { read -r revision; [ "$revision" != 'revision 4' ]; }; } 2>/dev/null <"$run.pid"
}

# applications: reports the installed applications, which the inventory may no longer have.
applications() {
  for script in "$base"/bin/app-*.run; do
    [ -e "$script" ] || continue
    script=${script##*/}
    line application "${script%.run}"
  done
}

# a_service N COMPONENT LOG
a_service() {
  run=$base/run/$2
  supervisor=- pid=- process_state=- open=- since=- fingerprint=- jvm=''
  if lives "$run.pid"; then supervisor=$named; fi
  if lives "$run.child"; then
    pid=$named
    process_state=$state
    open_files "$pid"
    runtime "$pid"
    value since
    since=$word
    value fingerprint
    fingerprint=$word
  fi
  value restarts
  restarts=$word waits='' failing=''
  if [ "$supervisor" != - ] && { read -r failing <"$run.failing"; } 2>/dev/null; then
    # A process that exists now is one more attempt, until the supervisor has seen it stay up.
    line attempt "$1 $pid"
    now=starting pid=- since=- open=- process_state=- fingerprint=- jvm=''
    line failing "$1 $failing"
  elif [ "$pid" != - ] && { read -r waits <"$run.waits"; } 2>/dev/null; then
    # The process is still the run script; the service has not started yet.
    now=starting pid=- since=- open=- process_state=- jvm=''
  elif [ "$pid" != - ]; then
    now=running
  elif [ "$supervisor" != - ]; then
    now=starting
    # On a full disk, the supervisor cannot record what it waits for.
    failing=$(sh -c 'base=$1 component=$2 && . "$base/bin/causes.sh" && space_problem' sh "$base" "$2" 2>/dev/null)
    if [ -n "$failing" ]; then line failing "$1 $failing"; else waits=$(blocked "$run"); fi
  elif [ -e "$run.failed" ]; then
    now=failed
  elif [ -e "$base/bin/$2.run" ]; then
    now=stopped
  else
    now=absent
  fi
  if [ "$pid" != - ]; then parents="$parents|$pid" limits=$limits$newline/proc/$pid/limits$newline/proc/$pid/status; fi
  line service "$1 $now $pid $supervisor $since $restarts $fingerprint $open $process_state"
  names_of "$2"
  booted_by
  line booted-by "$1 $by"
  if [ "$now" = stopped ] && [ -e "$run.down" ]; then line down "$1"; fi
  if [ "$now" = stopped ] && [ -e "$run.finished" ]; then line finished "$1"; fi
  if [ "$supervisor" != - ] && is_outdated; then line old-supervisor "$1"; fi
  if managed "$supervisor"; then line managed "$1"; fi
  if [ -n "$jvm" ] && [ -n "$version" ]; then
    line runtime "$1 $replaced $version"
    line runtime-home "$1 $jvm"
  fi
  if [ -n "$jvm" ] && [ "$replaced" = yes ] && [ ! -e "$jvm/bin/java" ]; then line removed-java "$1 $jvm"; fi
  if [ "$supervisor" != - ] && { [ "$restarts" != 0 ] || [ -e "$run.retry" ]; } && { read -r reason <"$run.exit"; } 2>/dev/null; then
    line last-exit "$1 $reason"
    line exit-fields "$1 $(sed -n 2p "$run.exit" | cut -d ' ' -f 1,2)"
  fi
  if [ -n "$waits" ]; then
    line waits "$1 $waits"
  elif [ "$now" = starting ] && { read -r next reason <"$run.retry"; } 2>/dev/null; then
    line retry "$1 $next $reason"
  fi
  if [ "$now" = running ] && [ "$since" != - ] && [ -n "$3" ]; then a_log "$1" "$since" "$3"; fi
  if [ "$now" = failed ]; then block "failure $1" head -c "$largest" "$run.failed"; fi
}
