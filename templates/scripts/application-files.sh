# application-files.sh BASE COMPONENT VERB...: changes the files of an application, and prints `changed` or `failed REASON`.
#   retry       lets the next start try the installed version again
#   uninstall   removes the stopped application, except for its logs, what it has written, and its checkpoint with the records of it
# requires: application-data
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
  remove_versions "$run" || return 1
  for file in "$run".*; do
    case $file in "$run.down" | "$run.events") ;; *) is_application_data "$base" "$file" || rm -rf "$file" || return 1 ;; esac
  done
  # The start script goes last, because it is what names the application to a later run.
  rm -rf "$base/conf/$component".* "$base/bundles/$component".* "$base/tmp/$component" &&
    rm -f "$base/bin/$component.before" "$base/bin/$component.watched" "$base/bin/$component.needs" "$base/bin/$component.run"
}

change() {
  case $1 in
    retry) rm -f "$run.rejected" "$run.trial" ;;
    uninstall) uninstall ;;
  esac
}

shift 2
for verb; do
  problem=$(change "$verb" 2>&1) || { printf 'failed %s\n' "$(printf %s "$problem" | tr '\n' ' ')" && exit 0; }
done
echo changed
