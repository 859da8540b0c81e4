# Runs before the script of every session, and terminates that script when the client disconnects.
# fd 3 is the session's stdin, which stays open while the client waits. A timeout, an abort, a lost connection or a killed fams-ops closes
# it. Closing an SSH channel does not by itself terminate a process that has no terminal.
# The watcher is not a child of the script, so a plain `wait` in the script ignores it. Processes that left the process group (setsid) are
# not terminated. A dead connection has no effect until the host detects it, which depends on sshd's ClientAliveInterval.
# shellcheck disable=SC2034,SC2086 # input is read only to detect EOF; fields and pids are split on purpose
( (
  trap '' HUP INT TERM
  exec <&3 3<&- >/dev/null 2>&1
  while read -r fams_ops_line; do :; done
  read -r fams_ops_stat </proc/$$/stat || exit 0
  # The fields after "pid (name)" are state, parent and process group.
  set -- ${fams_ops_stat##*) }
  [ "$1" != Z ] || exit 0
  # With ssh.runAs, the parent (sudo) leads the group.
  if [ "$3" = $$ ] || { [ "$3" = "$2" ] && grep -q ^sudo "/proc/$2/comm"; }; then
    kill -TERM 0
    sleep 2
    kill -KILL 0
    exit
  fi
  # The SSH server did not give the shell its own process group, so find the descendants by parent pid.
  fams_ops_tree=" $$ "
  fams_ops_grew=yes
  while [ -n "$fams_ops_grew" ]; do
    fams_ops_grew=
    for fams_ops_file in /proc/[0-9]*/stat; do
      read -r fams_ops_stat <"$fams_ops_file" || continue
      fams_ops_pid=${fams_ops_stat%% *}
      set -- ${fams_ops_stat##*) }
      case $fams_ops_tree in *" $fams_ops_pid "*) continue ;; esac
      case $fams_ops_tree in *" $2 "*) fams_ops_tree="$fams_ops_tree$fams_ops_pid " fams_ops_grew=yes ;; esac
    done
  done
  kill -TERM $fams_ops_tree
  sleep 2
  kill -KILL $fams_ops_tree
) & )
exec 3<&-
