# detached.sh SCRIPT BASE COMPONENT ARG...: runs SCRIPT with the other arguments, and prints its output. It finishes even if the connection
# is lost. Writes no file.
# Not an argument, in which systemd-run may expand variables.
export FAMS_OPS_SCRIPT="unset FAMS_OPS_SCRIPT; $1"
shift
base=$1 component=$2
# shellcheck source=templates/service/boot.sh
. "$base/bin/boot.sh"
# shellcheck disable=SC2016
apart sh -c 'exec 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-; eval "$FAMS_OPS_SCRIPT"' sh "$@" 2>/dev/null | cat
