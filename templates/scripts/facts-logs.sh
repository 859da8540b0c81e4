# Part of facts.sh: finds serious errors that each service has logged since its process started.
log_end=262144 # bytes to search at the end of each log
max_lines=50   # lines to report per log
# "FATAL:" is not a log level. PostgreSQL's messages start with it, and a connector logs them.
error_pattern='(^|[^A-Za-z])FATAL([^A-Za-z:]|$)|OutOfMemoryError|No space left on device|Too many open files|[Hh]alting due to|Error due to'

# a_log N SINCE PATH: queues the log of a running service for the search. SINCE is the process start time in epoch seconds.
logs='' log_places=''
a_log() {
  if [ ! -f "$3" ] || [ ! -r "$3" ]; then
    line log "$1 unreadable"
    return
  fi
  logs=$logs$newline$3
  log_places="$log_places$newline$1 $2 $3"
}

# complaints: searches all logs at once, which usually finds nothing. After a match or a read error, searches each log separately.
complaints() {
  [ -n "$logs" ] || return 0
  lines_found=$({ with "$logs" tail -c "$log_end" 2>/dev/null || echo FATAL; } | LC_ALL=C grep -acE "$error_pattern")
  line complaints "$lines_found"
  [ "$lines_found" = 0 ] || each complaints_of "$log_places"
}

complaints_of() {
  number=${1%% *}
  path=${1#* }
  since=${path%% *}
  path=${path#* }
  if ! tail -c "$log_end" "$path" >/dev/null 2>&1; then
    line log "$number unreadable"
    return
  fi
  # Log timestamps are in the host's local time, without a time zone. Those of an application are in UTC, with a T.
  line log "$number $(date -d "@$since" '+%Y-%m-%d %H:%M:%S' 2>/dev/null),$(date -u -d "@$since" +%Y-%m-%dT%H:%M:%S 2>/dev/null)"
  block "lines $number" error_lines "$path"
}

# Prints each matching line, truncated and prefixed with the most recent timestamp, because stack trace lines have none.
error_lines() {
  tail -c "$log_end" <"$1" 2>/dev/null | LC_ALL=C sed -nE '
    /^[0-9]{4}-[0-9]{2}-[0-9]{2}( [0-9:]{8}|T[0-9:.]{12}Z)/ { h; s/^(.{19}).*$/\1/; x; }
    /'"$error_pattern"'/ { G; s/^(.*)\n(.*)$/\2 \1/; s/^(.{400}).*$/\1/; p; }' | tail -n "$max_lines"
}
