# Detects a reboot or power-off that is scheduled or in progress. Read-only; part of maintenance.sh and maintenance-control.sh.

# pending_reboot: sets $pending to `now` during a shutdown, to `scheduled TIME CAUSE`, or to nothing. TIME is in epoch seconds, 0 if unknown.
pending_reboot() {
  pending=''
  if is_shutting_down; then
    pending=now
  elif grep -qsE '^MODE=(reboot|soft-reboot|kexec|poweroff|halt)$' /run/systemd/shutdown/scheduled; then
    due=$(sed -n 's/^USEC=\([0-9]*\)[0-9]\{6\}$/\1/p' /run/systemd/shutdown/scheduled)
    pending="scheduled ${due:-0} shutdown"
  else
    reboot_timer || reboot_process || :
  fi
}

is_shutting_down() {
  [ "$(briefly systemctl is-system-running)" = stopping ] && return
  # An inhibitor lock, such as that of unattended-upgrades, delays a shutdown that logind has accepted.
  login1=org.freedesktop.login1
  [ "$(briefly busctl get-property $login1 /org/freedesktop/login1 $login1.Manager PreparingForShutdown)" = 'b true' ] && return
  case $(briefly runlevel) in *' '[06]) ;; *) return 1 ;; esac
}

briefly() {
  if command -v timeout >/dev/null 2>&1; then timeout 5 "$@"; else "$@"; fi 2>/dev/null
}

names_reboot() {
  grep -qE '(^|[ /;&|("])(reboot|shutdown|poweroff|kexec)($|[ ;&|)"])'
}

# reboot_timer: finds a timer from `systemd-run --on-active=... reboot`.
reboot_timer() {
  for timer in /run/systemd/transient/*.timer; do
    grep -s '^ExecStart=' "${timer%.timer}.service" | names_reboot || continue
    pending="scheduled 0 timer ${timer##*/}"
    return
  done
  return 1
}

# reboot_process: finds the waiting `shutdown` of SysV init, or what the last command left in the background, as in `(sleep 60; reboot) &`.
reboot_process() {
  session=none
  { read -r session <"$dir/session"; } 2>/dev/null
  for stat in $(grep -lsE "^[0-9]+ \\((shutdown\\) [^Z] |.*\\) [^Z] [0-9]+ [0-9]+ $session )" /proc/[0-9]*/stat); do
    { tr '\000\n' '  ' <"${stat%/*}/cmdline"; } 2>/dev/null | names_reboot || continue
    stat=${stat%/*}
    pending="scheduled 0 process ${stat##*/}"
    return
  done
  return 1
}
