# application-before.sh BASE COMPONENT DIGEST [start]: prints `running` and the pid whose end stops the command, `done` if `before` has
# succeeded for that version, or `ended STATUS` and its output. With `start`, it first starts the command unless it is running or done. The
# command outlives a lost connection.
# requires: nothing
base=$1 component=$2 digest=$3
run=$base/run/$component
script=$base/conf/$component.before-command.sh
# shellcheck source=templates/service/process.sh
. "$base/bin/process.sh"
# shellcheck source=templates/service/boot.sh
. "$base/bin/boot.sh"

is_done() { [ "$(cat "$run.before-done" 2>/dev/null)" = "$digest" ]; }

if [ "${4:-}" = start ] && ! lives "$run.before-pid" && ! is_done; then
  rm -f "$run.before-status"
  apart sh "$script" run "$digest" >/dev/null 2>&1
  tries=0
  until lives "$run.before-pid" || [ -e "$run.before-status" ] || [ $((tries += 1)) -gt 100 ]; do sleep 0.1 2>/dev/null || sleep 1; done
fi
if lives "$run.before-pid"; then
  echo running
  cat "$run.before-timer" 2>/dev/null || :
elif is_done; then
  echo 'done'
else
  echo "ended $(cat "$run.before-status" 2>/dev/null || echo unknown)"
  sh "$script" output 2>/dev/null || :
fi
