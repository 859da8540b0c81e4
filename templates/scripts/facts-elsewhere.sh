# Part of facts.sh: finds fams-ops services on this host that do not belong to BASE, and the base directories of other installations.
# A service is recognized by its log4j config, BASE/conf/COMPONENT-log4j.properties, which appears as a URL in its command line.

elsewhere() {
  # Command lines are world-readable, so this also finds services of other users.
  each other_service "$matches"
  # No need to search for other base directories if this cluster is already installed in BASE.
  [ ! -d "$base/conf" ] || return 0
  places_known=0
  {
    for place in "$HOME"/.fams-ops/*; do printf '%s\n' "$place"; done
    crontab -l 2>/dev/null | sed -n "s,^@reboot .*sh '\(.*\)/bin/service.sh' boot .* # fams-ops .*,\1,p"
  } | sort -u | while IFS= read -r place; do
    [ -d "$place/conf" ] || continue
    places_known=$((places_known + 1))
    block "place $places_known" printf %s "$place"
  done
}

# other_service ENTRY: handles one match from `processes`. Skips this cluster's services, which are read from their supervisors' files.
other_service() {
  case $1 in /proc/*/cmdline:*/.fams-ops/*) ;; *) return 0 ;; esac
  pid=${1#/proc/}
  pid=${pid%%/*}
  case $matches in *"/proc/$pid/cmdline:-Dlog4j.configuration=file:$base/conf/"*) return 0 ;; esac
  settings=$({ tr '\000' '\n' <"/proc/$pid/cmdline"; } 2>/dev/null | sed -n 's/^-Dlog4j.configuration=file://p')
  owner=$(stat -c %u "/proc/$pid" 2>/dev/null)
  [ -n "$settings" ] && [ -n "$owner" ] || return 0
  line service-owner "$pid $owner"
  block "service-settings $pid" printf %s "$settings"
}
