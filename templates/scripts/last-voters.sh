# last-voters.sh JAVA CLASS_PATH DIR: what a controller of Kafka 4 knows of its quorum, read from its disk: without a majority it answers no
# question. Prints its quorum-state, then the last record that names the voters. Prints nothing where it has no metadata of its own.
java=$1 class_path=$2
cd "$3/__cluster_metadata-0" || exit

# Snapshots come first: where the log has such a record, it is the later one.
files=''
for file in *.checkpoint *.log; do
  [ ! -s "$file" ] || files=$files,$file
done
# The format writes this snapshot.
case $files in '' | ,00000000000000000000-0000000000.checkpoint) exit 0 ;; esac

unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
last=$({
  "$java" -Xmx128m -XX:+UseSerialGC -cp "$class_path" org.apache.kafka.tools.DumpLogSegments --deep-iteration --files "${files#,}" </dev/null
  echo "ended with $?"
} | grep -E ' KRaftVoters [{]|^ended with ' | tail -n 2)
# A dump that broke off may have missed the last record.
case $last in *'ended with 0') ;; *) exit 1 ;; esac
state=$(cat quorum-state) || exit
printf '%s\n' "$state"
printf '%s\n' "$last" | sed -n 's/^.* KRaftVoters //p'
