# last-voters.sh JAVA CLASS_PATH DIR: reads the quorum state of a KRaft controller from disk, because it answers no requests without a
# majority. Prints its quorum-state file, then the last KRaftVoters record. Prints nothing if it has no metadata yet.
java=$1 class_path=$2
cd "$3" || exit
[ -e __cluster_metadata-0 ] || exit 0
cd __cluster_metadata-0 || exit

# List snapshots first, because a voters record in the log is newer.
files=''
for file in *.checkpoint *.log; do
  [ ! -s "$file" ] || files=$files,$file
done
# This snapshot is created by formatting.
case $files in '' | ,00000000000000000000-0000000000.checkpoint) exit 0 ;; esac

unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
last=$({
  "$java" -Xmx128m -XX:+UseSerialGC -cp "$class_path" org.apache.kafka.tools.DumpLogSegments --deep-iteration --files "${files#,}" </dev/null
  echo "ended with $?"
} | grep -E ' KRaftVoters [{]|^ended with ' | tail -n 2)
# An incomplete dump may have missed the last record.
case $last in *'ended with 0') ;; *) exit 1 ;; esac
state=$(cat quorum-state) || exit
printf '%s\n' "$state"
printf '%s\n' "$last" | sed -n 's/^.* KRaftVoters //p'
