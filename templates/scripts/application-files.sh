# application-files.sh BASE COMPONENT VERB [REASON]: changes the files of an application, and prints `changed` or `failed REASON`.
#   retry       lets the next start try the installed version again
#   reject      ends the version on trial, so that the supervisor starts the previous one
#   pin         keeps the running version at every start. With REASON `resumed`, the version to go back to stays that of the earlier update
#   unpin       lets the next start run the installed version
#   revert      pins the version from before the update, for REASON. Prints `ok` if no other one is running
#   commit      forgets the version from before the update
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
  [ ! -e "$run.program" ] || sh "$base/bin/program.sh" sweep "$run" 5 || return 1
  remove_versions "$run" || return 1
  for file in "$run".*; do
    case $file in "$run.down" | "$run.events") ;; *) is_application_data "$base" "$file" || rm -rf "$file" || return 1 ;; esac
  done
  # The start script goes last, because it is what names the application to a later run.
  rm -rf "$base/conf/$component".* "$base/bundles/$component".* "$base/tmp/$component" &&
    rm -f "$base/bin/$component.before" "$base/bin/$component.watched" "$base/bin/$component.needs" "$base/bin/$component.run"
}

reject() {
  version=$(head -n 1 "$run.trial") && others=$(grep -vx "$version" "$run.versions/fallbacks") || return 1
  launcher=$(sh "$base/bin/service.sh" status "$base" "$component" | sed -n 's/^pid //p')
  echo "$others" >"$run.versions/fallbacks.new" && mv -f "$run.versions/fallbacks.new" "$run.versions/fallbacks" || return 1
  printf '%s\n' "$version" "$1" >"$run.rejected" || return 1
  # Spring Boot exits with 0 once its listeners have given up, which ends the supervisor too.
  if [ -n "$launcher" ]; then kill -TERM "$launcher"; else sh "$base/bin/service.sh" start "$base" "$component"; fi
}

put() { printf '%s\n' "$2" >"$1.new" && mv -f "$1.new" "$1"; }
running() { basename "$(readlink "$run.current")"; }

pin() {
  [ "$1" = resumed ] || rm -f "$run.previous" || return 1
  put "$run.pinned" "$(head -n 1 "$run.pinned" 2>/dev/null || running)"
}

unpin() {
  [ -e "$run.pinned" ] || return 0
  [ -e "$run.previous" ] || put "$run.previous" "$(head -n 1 "$run.pinned")" || return 1
  rm -f "$run.pinned"
}

revert() {
  version=$(head -n 1 "$run.previous" 2>/dev/null || head -n 1 "$run.pinned" 2>/dev/null) || { echo ok && return 0; }
  put "$run.pinned" "$version
$1" && rm -f "$run.previous" || return 1
  [ "$version" != "$(running)" ] || echo ok
}

change() {
  case $1 in
    retry) rm -f "$run.rejected" "$run.trial" ;;
    reject) reject "$2" ;;
    pin | unpin | revert) "$@" ;;
    commit) rm -f "$run.previous" ;;
    uninstall) uninstall ;;
  esac
}

shift 2
problem=$(change "$@" 2>&1) || { printf 'failed %s\n' "$(printf %s "$problem" | tr '\n' ' ')" && exit 0; }
if [ "$1 $problem" = 'revert ok' ]; then echo ok; else echo changed; fi
