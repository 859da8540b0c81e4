# Stops the services of a host, runs a command and starts the services again. Runs detached and leaves no .down file, so the services come
# back even if the caller disconnects or the host reboots.
#
# Arguments: BASE SECONDS REBOOT SERVICES COMMAND...
# SECONDS limits the command, and again the wait for a reboot. REBOOT is `yes` if the command may reboot the host. SERVICES is
# COMPONENT:STOP_SECONDS,... in start order.
# Files in BASE/run/maintenance: stdout, stderr and session (id) of the command, status (its exit status, or `timeout`), errors (of stops
# and starts), cancel (written by the caller, to get the services back as soon as possible), and end (written last).
base=$1 seconds=$2 reboot=$3 services=$4
shift 4
dir=$base/run/maintenance
run=$dir/process
trap '' HUP
exec 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
# shellcheck source=templates/service/process.sh
. "$base/bin/process.sh"
claim "$run.pid" || exit 1

grace=30 # seconds without a sign of a reboot, after which none is expected any more

start_order='' stop_order=''
IFS=,
for service in $services; do
  start_order="$start_order ${service%:*}" stop_order="$service $stop_order"
done
unset IFS

# A controlled shutdown can take minutes. The .down file is removed at once, because it would keep the service stopped after a power cut.
stop_services() {
  for service in $stop_order; do
    [ ! -e "$dir/cancel" ] || return 1
    component=${service%:*}
    sh "$base/bin/service.sh" stop "$base" "$component" "${service#*:}" >/dev/null 2>>"$dir/errors" &
    stopper=$!
    while [ ! -e "$base/run/$component.down" ] && process "$stopper" && [ "$state" != Z ]; do sleep 0.1 2>/dev/null || sleep 1; done
    rm -f "$base/run/$component.down"
    wait "$stopper" || {
      echo "$component did not stop in time, so the command was not run" >>"$dir/errors"
      # Like a restart, this starts the service as soon as the old process has exited.
      sh "$base/bin/service.sh" restart "$base" "$component" 0 >/dev/null 2>&1
      return 1
    }
  done
}

# run_command COMMAND...: sets $status. The command gets its own process group, so that a timeout also ends its children.
run_command() {
  ! command -v setsid >/dev/null 2>&1 || set -- setsid "$@"
  (exec "$@") </dev/null >"$dir/stdout" 2>"$dir/stderr" &
  job=$!
  echo "$job" >"$dir/session"
  trap : USR1
  (
    left=$seconds
    while [ ! -e "$dir/status" ] && [ "$left" -gt -35 ]; do
      sleep 1
      left=$((left - 1))
      [ ! -e "$dir/status" ] || break
      if [ "$left" -eq 0 ]; then true >"$dir/timeout" && { kill -TERM "-$job" || kill -TERM "$job"; }; fi
      [ "$left" -ne -30 ] || kill -KILL "-$job" || kill -KILL "$job"
      # A command that runs as root, such as sudo, cannot be killed. This signal ends the wait for it.
      [ "$left" -ne -35 ] || kill -USR1 $$
    done
  ) 2>/dev/null &
  wait "$job"
  status=$?
  if [ -e "$dir/timeout" ]; then
    status=timeout
    if process "$job" && [ "$state" != Z ]; then echo "fams-ops: could not kill the command, which still runs as pid $job" >>"$dir/stderr"; fi
  fi
  echo "$status" >"$dir/status"
}

# Seconds since boot, because the wall clock can jump.
clock() {
  read -r up rest </proc/uptime
  up=${up%%.*}
}

# await_reboot: returns once no reboot is to be expected in time. A service that started during the shutdown would be killed halfway.
await_reboot() {
  clock
  deadline=$((up + seconds)) quiet_at=$up
  # The shutdown may have killed the command with a signal.
  case $status in 0 | 129 | 137 | 143) quiet_at=$((up + grace)) ;; esac
  while [ "$up" -lt "$deadline" ]; do
    pending_reboot
    if [ "$pending" != now ]; then
      [ "$reboot" = yes ] && [ ! -e "$dir/cancel" ] || break
      if [ -n "$pending" ]; then
        due=${pending#* }
        [ $((${due%% *} - $(date +%s))) -le $((deadline - up)) ] || break
        quiet_at=$((up + grace))
      fi
      [ "$up" -lt "$quiet_at" ] || break
    fi
    sleep 1
    clock
  done
}

if stop_services && [ ! -e "$dir/cancel" ]; then
  run_command "$@"
  await_reboot
fi
for component in $start_order; do
  sh "$base/bin/service.sh" start "$base" "$component" >/dev/null 2>&1
done
true >"$dir/end"
rm -f "$run.pid"
