# jvm-options.sh JAVA OPTION...: starts Java with these options and prints why it rejects them. Exits with Java's status.
# The running service may hold the ports of agents and of the JMX connector. So agents are not loaded, and the connector gets any free port.
java=$1
shift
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
