# Shared by the scripts that change a data directory in use. Follows placing.sh.

# enter_own_dir DIR CLUSTER COMPONENT ID: changes to DIR, and fails unless its identity file names this instance.
enter_own_dir() {
  record=''
  if cd -P -- "$1" 2>/dev/null; then record=$({ tr -d ' \t\r\n' <fams-ops.json; } 2>/dev/null); fi
  for field in "\"cluster\":\"$2\"" "\"component\":\"$3\"" "\"id\":$4"; do
    # shellcheck disable=SC1083 # the brace ends the JSON object
    case $record in
      *"$field"[,}]*) ;;
      *) fail "$1 lacks the identity file (fams-ops.json) of $3 $4 of the cluster $2: is the right disk mounted?" ;;
    esac
  done
}
