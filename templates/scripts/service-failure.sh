# service-failure.sh BASE COMPONENT: prints why the service cannot start, if its supervisor has given up or is between failing attempts.
base=$1
run=$base/run/$2
if [ -f "$run.failed" ]; then
  cat "$run.failed"
elif [ -f "$run.failing" ]; then
  # shellcheck source=templates/service/process.sh
  . "$base/bin/process.sh"
  ! lives "$run.pid" || lives "$run.child" || cat "$run.failing" 2>/dev/null || :
fi
