# Detects what starts services after a reboot: the systemd user manager if it runs without a login, otherwise cron.
# These functions are read-only and apply to the services in $base. They are part of facts.sh; service.sh on the host also sources them.
newline='
'
# Cached user name. Cleared here so that an environment variable of the same name is not used.
login=''

# lingers: true if lingering is enabled, so that the systemd user manager runs from boot, without a login.
lingers() {
  [ -e "/var/lib/systemd/linger/${login:=$(id -un 2>/dev/null)}" ]
}

# manager: true if the systemd user manager responds. A host can have systemd without a user manager.
manager() {
  [ -d /run/systemd/system ] || return 1
  export XDG_RUNTIME_DIR="${XDG_RUNTIME_DIR:-/run/user/$(id -u)}"
  manage show-environment >/dev/null 2>&1
}

# manage COMMAND...: runs `systemctl --user` with a timeout, because it can hang.
manage() {
  if command -v timeout >/dev/null 2>&1; then timeout 20 systemctl --user "$@"; else systemctl --user "$@"; fi
}

# read_crontab: sets $crontab to the command, $table to the user's entries, and $cron to `cron` (working), `idle` (no daemon is running),
# `refused` (the user may not have a crontab) or `absent`.
read_crontab() {
  cron=absent table=''
  # cron treats % as the end of the command.
  case $base in *[\'%\\]*) return 0 ;; esac
  # Only a standalone crontab binary is setuid and can write the table; the applet built into a busybox shell cannot.
  crontab=$(command -v crontab) || return 0
  case $crontab in /*) ;; *) return 0 ;; esac
  if ! table=$("$crontab" -l 2>/dev/null); then
    # Assume an empty table only if there is definitely none: writing after a failed read would delete the user's own entries.
    case $(LC_ALL=C "$crontab" -l 2>&1) in
      *'no crontab'* | *'No such file'*) table='' ;;
      *)
        cron=refused
        return 0
        ;;
    esac
  fi
  cron=idle
  ! cat /proc/[0-9]*/comm 2>/dev/null | grep -qxE 'cron|crond|fcron|dcron|busybox-crond' || cron=cron
}

# boot_way: sets $way to the boot method (`systemd`, `cron`) or to the reason why there is none (`idle`, `refused`, `absent`, `unwanted`).
boot_way() {
  read_crontab
  if [ -e "$base/bin/no-boot" ]; then
    way=unwanted
  elif lingers && manager; then
    way=systemd
  else
    way=$cron
  fi
}

# names_of COMPONENT: sets $unit, the symlinks that register ($knows) and enable ($wants) the unit, and the crontab line $entry.
# A base directory outside the user's home may be on a disk that is mounted late, so $entry then waits for it, unlike $plain_entry.
names_of() {
  unit=fams-ops-${base##*/}-$1.service
  knows=${HOME:-}/.config/systemd/user/$unit
  wants=${HOME:-}/.config/systemd/user/default.target.wants/$unit
  plain_entry="@reboot sh '$base/bin/service.sh' boot '$base' $1 # fams-ops ${base##*/} $1"
  entry=$plain_entry
  is_in_home || entry="@reboot until [ -e '$base/bin/service.sh' ]; do sleep 5; done; ${plain_entry#* }"
}

is_in_home() {
  [ "${base%/*}" = "${HOME:-}/.fams-ops" ]
}

# in_table LINE: true if $table contains LINE.
in_table() {
  case $newline$table$newline in *"$newline$1$newline"*) ;; *) return 1 ;; esac
}

# is_wanted: true if $unit from this $base is enabled in the systemd user manager.
is_wanted() {
  # shellcheck disable=SC3013 # dash, bash and busybox all know -ef
  [ "$wants" -ef "$base/bin/$unit" ]
}

# booted_by: sets $by to what starts the service after a reboot, or `-`. Call boot_way and names_of first.
booted_by() {
  by=-
  if [ "$way" = systemd ] && is_wanted; then
    by=systemd
  elif [ "$cron" = cron ] && { in_table "$entry" || in_table "$plain_entry"; }; then
    by=cron
  fi
}
