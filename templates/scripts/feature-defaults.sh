# Follows kafka-tool.sh. ARGUMENTs: the connection options. Prints the default level of each feature in this release as NAME=LEVEL.
exec_tool kafka-features.sh "$@" version-mapping &
tool=$!
enforce_timeout "$tool"
wait "$tool" || conclude $?
