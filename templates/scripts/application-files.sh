# application-files.sh BASE COMPONENT VERB...: changes the files of an application, and prints `changed` or `failed REASON`.
#   retry               lets the next start try the installed version again
#   reset=CHECKPOINT    has the next start with that checkpoint delete it
#   forget-checkpoint   removes the record that the application has had a checkpoint on this host
#   uninstall           removes the stopped application, except for its checkpoint, that record and its logs
# requires: nothing
base=$1
component=$2
run=$base/run/$component

uninstall() {
  case $(sh "$base/bin/service.sh" status "$base" "$component") in
    'state stopped'* | 'state failed'*) ;;
    *) echo 'it is still running' && return 1 ;;
  esac
  # The entry in the crontab or the unit stays, and starts nothing while this file exists.
  true >"$run.down" || return 1
  for file in "$run".*; do
    case $file in "$run.down" | "$run.checkpoint" | "$run.reset" | "$run.events") ;; *) rm -rf "$file" || return 1 ;; esac
  done
  # The start script goes last, because it is what names the application to a later run.
  rm -rf "$base/conf/$component".* "$base/bundles/$component".* "$base/tmp/$component" &&
    rm -f "$base/bin/$component.before" "$base/bin/$component.watched" "$base/bin/$component.needs" "$base/bin/$component.run"
}

change() {
  case $1 in
    retry) rm -f "$run.rejected" "$run.trial" ;;
    reset=*) (umask 077 && mkdir -p "$base/run") && printf '%s\n' "$1" | cut -c 7- >"$run.reset" && rm -f "$run.checkpoint" "$run.finished" ;;
    forget-checkpoint) rm -f "$run.checkpoint" ;;
    uninstall) uninstall ;;
  esac
}

shift 2
for verb; do
  problem=$(change "$verb" 2>&1) || { printf 'failed %s\n' "$(printf %s "$problem" | tr '\n' ' ')" && exit 0; }
done
echo changed
