# Part of facts.sh: reports the damaged files of data directories; see damage.sh.

# is_loaded RUN: true if the running process has loaded this directory, judging by a file that it writes only afterwards.
is_loaded() {
  for written in "$metadata"/*.log; do :; done
  [ ! -e replication-offset-checkpoint ] || written=replication-offset-checkpoint
  [ ! -e version-2 ] || written=version-2
  # shellcheck disable=SC3013 # dash, bash and busybox all support -nt
  [ "$written" -nt "$1.since" ]
}

# a_scan N DIR COMPONENT
a_scan() (
  run=$base/run/$3
  [ -f "$2/fams-ops.json" ] && cd "$2" 2>/dev/null || return 0
  if ! lives "$run.child" || [ -e "$run.waits" ]; then
    depth=stopped
  elif [ ! -e "$run.failing" ] && is_loaded "$run"; then
    depth=in-use
  elif value restarts && [ "$word" != 0 ] && grep -aqsi 'index file' "$run.exit"; then
    # Kafka 0.8 exits on a corrupt index instead of rebuilding it.
    depth=stopped
  else
    depth=loading
  fi
  [ "$depth" != in-use ] || line loaded "$1"
  block "damage $1" scan_damage "$depth" "$run"
)
