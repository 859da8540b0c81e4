# segments-restart.sh BASE COMPONENT SCRIPT [COUNT ARG...]...: stops a broker, runs SCRIPT with each list of COUNT arguments, and starts the
# broker again, also if SCRIPT fails. Runs under detached.sh. Unlike a restart by service.sh, it needs no free space before SCRIPT has run.
base=$1 component=$2 script=$3
shift 3
restart=$base/run/$component.restart
stop_seconds=3600
# shellcheck source=templates/service/process.sh
. "$base/bin/process.sh"

# run_with COUNT ARG...: passes only the first COUNT arguments.
run_with() {
  words='' i=0
  while [ "$i" -lt "$1" ]; do
    i=$((i + 1))
    words="$words \"\${$((i + 1))}\""
  done
  eval "sh -c \"\$script\" sh $words"
}

result=changed
if output=$(sh "$base/bin/service.sh" stop "$base" "$component" "$stop_seconds" 2>&1 >/dev/null); then
  # Makes the start of another run wait, if there is space for it.
  { process self && echo "$pid $start $boot" >"$restart"; } 2>/dev/null
  while [ $# -gt 0 ] && [ "$result" = changed ]; do
    output=$(run_with "$@" 2>&1)
    case $output in changed | ok) ;; *) result="failed ${output#failed }" ;; esac
    shift $(($1 + 1))
  done
  rm -f "$restart"
else
  result="failed $output"
fi
# The next action reports a failed start. Nothing is printed earlier, because that would end this script if the connection is lost.
sh "$base/bin/service.sh" start "$base" "$component" >/dev/null 2>&1
printf '%s\n' "$result"
