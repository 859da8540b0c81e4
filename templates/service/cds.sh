#!/bin/sh
# Class data sharing (CDS): a JVM starts faster from an archive of parsed and verified classes.
# cds.sh options BASE COMPONENT NAME CLASS_PATH  prints the JVM options for this start, and runs `dump` in the background
# cds.sh dump BASE COMPONENT NAME CLASS_PATH     after the warm-up, writes the archive if it is missing, damaged or incomplete
#
# The services with the same NAME share one archive. It is only a cache: on any doubt, this script prints nothing.
# Files in BASE/tmp/cds/NAME/KEY, where KEY identifies the files of JAVA_HOME and CLASS_PATH:
# - COMPONENT.list, COMPONENT.previous.list: the classes that its current and its previous process have loaded
# - COMPONENT.crashed: its JVM has crashed, so it gets no options until the key changes
# - archive.jsa, archive.sum, archive.list: the archive, its checksum and its classes
# BASE/run/COMPONENT.cds marks the last start with these options.
set -u
umask 077
export LC_ALL=C
verb=$1
base=$2
component=$3
name=$4
class_path=$5
service=$base/run/$component
run=$service.cds
# See spark-worker.before.
JAVA_HOME=${FAMS_OPS_JAVA_HOME:-$JAVA_HOME}
# shellcheck source=templates/service/process.sh
. "$base/bin/process.sh"

warm_up=90             # seconds, in which a service loads its classes and the command that started it ends
deadline=1800          # seconds for a dump, including the wait for that of another service
min_disk_kib=2097152   # an archive has up to 250 MB
min_memory_kib=1048576 # for the JVM that writes it
growth=5               # percent of new classes that justify a new archive

# The start script splits the options into words, and the JVM interprets `%` and `:` in a path.
case $base$class_path in *[!A-Za-z0-9._/@+*:-]*) exit 0 ;; esac
case $base in *[*:]*) exit 0 ;; esac

# The JVM compares only a jar's size and modification time, which is the same in all bundles. So the key has the status change time.
current_dir() (
  IFS=:
  # shellcheck disable=SC2086 # expands the wildcards
  files=$(stat -L -c '%n %s %Y %Z' "$JAVA_HOME/lib/modules" "$JAVA_HOME/lib/server/libjvm.so" $class_path) &&
    key=$(printf %s "$files" | sha256sum | cut -c 1-16) && [ -n "$key" ] && echo "$base/tmp/cds/$name/$key"
)

# With relocation, each JVM would have a private copy of the archive in memory.
options_for() {
  echo "-XX:SharedArchiveFile=$1 -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 -Xlog:cds*=off"
}

# A damaged archive can crash the JVM.
is_intact() {
  sum=$(cksum <"$dir/archive.jsa") && [ "$sum" = "$(cat "$dir/archive.sum")" ]
}

has_disk_space() {
  # shellcheck disable=SC2004
  blocks=$(stat -f -c '%a * %S' "$dir") && [ $(($blocks / 1024)) -ge "$min_disk_kib" ]
}

has_memory() {
  [ "$(sed -n 's/^MemAvailable: *\([0-9]*\) kB/\1/p' /proc/meminfo)" -ge "$min_memory_kib" ]
}

# exited_with PATTERN: true if the last process had these options, and exited so. See record_exit in supervise.sh.
exited_with() {
  [ -e "$run" ] && sed -n 2p "$service.exit" | grep -q "^$1" && [ -z "$(find "$run" -newer "$service.exit")" ]
}

options() {
  mkdir -p "$dir" || return
  ! exited_with '13[459] ' || touch "$dir/$component.crashed" || return
  # A JVM that refuses an option exits at once.
  if [ -e "$dir/$component.crashed" ] || exited_with '1 [0-2] '; then
    rm -f "$run"
    return
  fi
  touch "$run" || return
  for other in "${dir%/*}"/*; do [ "$other" = "$dir" ] || rm -rf "$other"; done
  ! is_intact || options_for "$dir/archive.jsa"
  has_disk_space || return
  mv -f "$dir/$component.list" "$dir/$component.previous.list"
  echo "-XX:DumpLoadedClassList=$dir/$component.list"
  # The service's environment has secrets, and a Java agent, with which no JVM dumps.
  cd "$base/log" || return
  env -i PATH="$PATH" JAVA_HOME="$JAVA_HOME" sh "$0" dump "$base" "$component" "$name" "$class_path" </dev/null >/dev/null 2>&1 &
}

# tick: sleeps for a second. Exits at the deadline, or once the supervisor is gone.
tick() {
  sleep 1 &
  nap=$!
  wait "$nap"
  nap='' elapsed=$((elapsed + 1))
  lives "$service.pid" && [ "$elapsed" -lt "$deadline" ] || exit 1
}

# run_java OPTION...: the kernel gives this JVM little CPU time, and kills it first if memory runs out.
run_java() {
  (
    echo 1000 >/proc/self/oom_score_adj
    exec nice -n 10 "$JAVA_HOME/bin/java" -Xmx256m -XX:+UseSerialGC -XX:-UsePerfData -XX:-CreateCoredumpOnCrash \
      -XX:ErrorFile="$dir/dump.crash" -cp "$class_path" "$@"
  ) >>"$dir/dump.log" 2>&1 &
  jvm=$!
  while process "$jvm" && [ "$state" != Z ]; do tick; done
  wait "$jvm"
  status=$? jvm=''
  return "$status"
}

# The last line of a list may be incomplete. Ids are valid within one list, and only the classes of plugins (`source:`) need them.
# Generated lambda forms have no class file, which crashes Java 17 if an agent is attached.
merge_lists() {
  for list in "$dir"/*.list; do
    sed -e '$d' -e '/^#/d' -e '/^@cp /d' -e '/^@lambda-form-invoker /d' -e '/ source: /d' -e 's/ id: [0-9]*$//' "$list"
  done | sort -ru >"$dir/new.classes" && [ -s "$dir/new.classes" ]
}

is_complete() {
  archived=$(wc -l <"$dir/archive.list") && [ "$(wc -l <"$dir/new.classes")" -le $((archived * (100 + growth) / 100)) ] && is_intact
}

clean_up() {
  for job in $jvm $nap; do kill -KILL "$job"; done
  wait
  [ -z "$lock" ] || rm -f "$dir"/new.* "$lock"
  rm -f "$run.pid"
}

dump() {
  jvm='' nap='' lock='' elapsed=0
  claim "$run.pid" || return
  trap clean_up EXIT
  trap 'exit 1' TERM
  while [ "$elapsed" -lt "$warm_up" ]; do tick; done
  until claim "$base/run/cds.lock"; do tick; done
  lock=$base/run/cds.lock
  has_disk_space && has_memory && merge_lists && ! is_complete || return 0
  rm -f "$dir"/dump.*
  # shellcheck disable=SC2046
  if run_java -Xshare:dump -XX:SharedClassListFile="$dir/new.classes" -XX:SharedArchiveFile="$dir/new.jsa" &&
    run_java -Xshare:on $(options_for "$dir/new.jsa") -version && [ "$(current_dir)" = "$dir" ]; then
    cksum <"$dir/new.jsa" >"$dir/archive.sum" && mv -f "$dir/new.jsa" "$dir/archive.jsa" && mv -f "$dir/new.classes" "$dir/archive.list"
  else
    # A damaged list would make every later dump fail too.
    rm -f "$dir"/*.list
    return 1
  fi
}

exec 2>/dev/null
command -v cksum >/dev/null && dir=$(current_dir) || exit 0
case $verb in
  options) options ;;
  dump) dump ;;
esac
