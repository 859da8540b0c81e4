# maintenance-control.sh begin BASE STOPPED SCRIPT ARG...  starts SCRIPT (maintenance.sh) detached; prints `busy` if one is still running, and
#                                                        `started` if a component in the space-separated list STOPPED is running
# maintenance-control.sh state BASE                      prints a boot marker, `running`, `killed` or `ended`, and the command's status if it has one
# maintenance-control.sh cancel BASE                     skips the command if it has not started, and the wait for a reboot
# maintenance-control.sh pending BASE                    prints the reboot that is scheduled or in progress; see pending-reboot.sh
# maintenance-control.sh read BASE FILE BYTES            prints the start of one of its files
verb=$1 base=$2
shift 2
dir=$base/run/maintenance
component=maintenance
# This verb also works on a host without services.
if [ "$verb" = pending ]; then
  pending_reboot
  echo "$pending"
  exit 0
fi
# shellcheck source=templates/service/process.sh
. "$base/bin/process.sh"

case $verb in
  begin)
    # shellcheck source=templates/service/boot.sh
    . "$base/bin/boot.sh"
    if lives "$dir/process.pid"; then
      echo busy
      exit 0
    fi
    for stopped in $1; do
      if lives "$base/run/$stopped.pid"; then
        echo started
        exit 0
      fi
    done
    script=$2
    shift 2
    rm -rf -- "$dir" && mkdir -m 700 -- "$dir" && printf '%s\n' "$script" >"$dir/maintenance.sh" || exit 1
    apart sh "$dir/maintenance.sh" "$base" "$@" >/dev/null 2>"$dir/errors"
    for _ in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20; do
      if lives "$dir/process.pid" || [ -e "$dir/end" ]; then exit 0; fi
      sleep 0.5 2>/dev/null || sleep 1
    done
    cat "$dir/errors" >&2
    exit 1
    ;;
  state)
    now=ended
    if lives "$dir/process.pid"; then now=running; elif [ -e "$dir/process.pid" ]; then now=killed; fi
    # A shutdown kills the script some time before it ends the connection.
    [ "$now" != killed ] || ! is_shutting_down || now=running
    # A container keeps the boot id of its kernel, but its init process gets a new start time.
    process 1 || start=''
    echo "$boot-$start $now $(cat "$dir/status" 2>/dev/null)"
    ;;
  cancel) [ ! -d "$dir" ] || true >"$dir/cancel" ;;
  read) [ ! -e "$dir/$1" ] || head -c "$2" "$dir/$1" ;;
esac
