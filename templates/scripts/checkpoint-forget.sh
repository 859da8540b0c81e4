# checkpoint-forget.sh PREFIX SUFFIX...: removes these files of an application from the run directory, which it creates if need be.
# requires: placing
run=$1
shift
problem=$({ umask 077 && mkdir -p "${run%/*}" && for suffix; do rm -f "$run.$suffix" || exit 1; done; } 2>&1) || fail "$problem"
answer changed
