# jvm-options.sh HOME FINDER MAJOR OPTION...: starts the Java in HOME with these options and prints why it fails. Exits with Java's status.
# FINDER is empty, or the java-home.sh with which a start script for Java MAJOR finds its Java.
# The running service may hold the ports of agents and of the JMX connector. So agents are not loaded, and the connector gets any free port.
home=$1
[ -z "$2" ] || home=$(sh "$2" "$1" "$3" 2>/dev/null) || {
  sh "$2" "$1" "$3" 2>&1
  exit 1
}
shift 3
java=$home/bin/java
[ -e "$java" ] || {
  echo "$java does not exist"
  exit 1
}
unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS CLASSPATH
for option; do
  shift
  case $option in
    -javaagent:* | -agentpath:*)
      file=${option#*:}
      [ -r "${file%%=*}" ] || {
        echo "cannot read the agent ${file%%=*}"
        exit 1
      }
      ;;
    -agentlib:*) ;;
    -Dcom.sun.management.*.port=*) set -- "$@" "${option%%=*}=0" ;;
    *) set -- "$@" "$option" ;;
  esac
done
# Options may write files to the working directory.
dir=$(mktemp -d) && cd "$dir" || cd || exit 1
"$java" "$@" -version 2>&1
status=$?
[ -z "$dir" ] || rm -rf -- "$dir"
exit "$status"
