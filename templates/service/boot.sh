# Starts a service detached from the login session, and enables it at boot. Sourced by service.sh.
# shellcheck source=templates/scripts/boot-ways.sh
. "$base/bin/boot-ways.sh"
names_of "$component"

# apart COMMAND...: runs COMMAND detached, in a new session, so that it survives logout and the end of this script.
# systemd-logind may kill all processes of a login at logout, except those under the user manager of a lingering user.
apart() {
  scope=''
  ! { lingers && manager && systemd-run --user --scope --quiet true; } >/dev/null 2>&1 || scope='systemd-run --user --scope --quiet'
  # shellcheck disable=SC2086 # a command and its options
  if command -v setsid >/dev/null 2>&1; then
    ($scope setsid "$@" </dev/null &)
  else
    ($scope nohup "$@" </dev/null &)
  fi
}

# start_supervisor: starts it as a systemd user unit if the user manager survives logout, otherwise as a detached process.
start_supervisor() {
  mkdir -p "$base/run" "$base/log"
  start_unit >>"$out" 2>&1 || apart sh "$base/bin/supervise.sh" "$base" "$component" >>"$out" 2>&1
}

start_unit() {
  [ ! -e "$base/bin/no-boot" ] && [ -e "$base/bin/$unit" ] && lingers && manager && enable_unit && manage start "$unit"
}

# enable_unit: also makes systemd reload the unit file.
enable_unit() {
  manage --quiet --force enable "$base/bin/$unit"
}

# enable_wait_unit: systemd skips a unit whose file is on a disk that is not mounted yet. A second unit, in the user's home, waits for it.
enable_wait_unit() {
  file=${knows%.service}-wait.service
  quoted=$(printf '%s' "$base" | sed 's/[\\"]/\\&/g; s/[%$]/&&/g')
  # shellcheck disable=SC2016 # systemd turns $$ into $
  printf '%s\n' "# Written by fams-ops for $base" '[Unit]' "Description=Start ${unit%.service} once its directory is mounted" '[Service]' \
    'ExecStart=/bin/sh -c '\''until [ -e "$$0/bin/service.sh" ]; do sleep 5; done; exec sh "$$0/bin/service.sh" boot "$$0" "$$1"'\'" \"$quoted\" $component" \
    'KillMode=process' >"$file.new" && mv -f "$file.new" "$file" && ln -sf "$file" "${wants%.service}-wait.service"
}

# enlist: enables the service at boot with the method that works on this host, and disables the other method. Returns false on failure.
# Services on a host start in parallel and each rewrites the whole crontab, so a lock serializes the updates.
enlist() {
  naps=0 claimed=''
  until claim "$base/run/crontab" && claimed=yes; do
    { [ -w "$base/run" ] && [ "$naps" -lt 30 ]; } || break
    nap
  done
  put_on_list
  enlisted=$?
  [ -z "$claimed" ] || rm -f "$base/run/crontab"
  return "$enlisted"
}

# other_entries: prints the crontab without this service's line.
other_entries() {
  [ -z "$table" ] || printf '%s\n' "$table" | grep -vxF -e "$entry" -e "$plain_entry"
}

put_on_list() {
  boot_way
  case $way in
    systemd)
      is_wanted || {
        enable_unit || return 1
        changed=yes
      }
      is_in_home || enable_wait_unit || return 1
      ! { in_table "$entry" || in_table "$plain_entry"; } || other_entries | "$crontab" -
      ;;
    cron | idle)
      in_table "$entry" || {
        { other_entries; printf '%s\n' "$entry"; } | "$crontab" - || return 1
        changed=yes
      }
      [ ! -L "$wants" ] || rm -f "$wants" "$knows" "${wants%.service}-wait.service" "${knows%.service}-wait.service"
      ;;
    unwanted) ;;
    *)
      say "this host cannot start services at boot: cron is unavailable ($way) and systemd lingering is not enabled for the user"
      return 1
      ;;
  esac
}
