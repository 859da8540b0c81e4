#!/bin/sh
# The bin/java with which a Spark worker starts executors. It looks for Java each time, because the worker outlives updates of Java.
home=$(sh "${0%/*}/java-home.sh" "$FAMS_OPS_JAVA_HOME" "$FAMS_OPS_JAVA_MAJOR") || exit 1
exec "$home/bin/java" "$@"
