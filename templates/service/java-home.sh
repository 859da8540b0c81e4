#!/bin/sh
# java-home.sh HOME MAJOR: prints the JAVA_HOME for a start script that was written for Java MAJOR in HOME.
# That is HOME, unless an update has renamed or removed it. Another installation of the same major version then takes its place, or else
# the next newer one. Java 8 has no newer substitute, because later versions reject its GC logging options.
home=$1
wanted=$2

# is_java HOME: false also for a half-installed Java, whose class library is missing.
is_java() {
  [ -n "$1" ] && [ -x "$1/bin/java" ] || return 1
  [ ! -d "$1/lib" ] || [ -e "$1/lib/modules" ] || [ -e "$1/lib/rt.jar" ] || [ -d "$1/jre" ] || [ ! -e "$1/release" ]
}

if is_java "$home"; then
  printf '%s\n' "$home"
  exit 0
fi

# major_of HOME: sets $major from the `release` file, which a JRE inside a JDK has one level up, or else from Java itself.
major_of() {
  major=$(cat "$1/release" "$1/../release" 2>/dev/null | first_number '^JAVA_VERSION=')
  [ -n "$major" ] || major=$("$1/bin/java" -version 2>&1 | first_number '.* version ')
  [ -n "$major" ]
}

first_number() {
  sed -n "s/$1"'"\{0,1\}\(1\.\)\{0,1\}\([0-9][0-9]*\).*/\2/p' | head -n 1
}

on_path=$(readlink -f "$(command -v java)" 2>/dev/null)
best='' best_major=''
# The directories that facts-machine.sh searches, and the one that held HOME.
for found in "${on_path%/bin/java}" "${home%/*}"/* /usr/lib/jvm/* /usr/lib/jvm/*/jre /usr/java/* /opt/*; do
  is_java "$found" && major_of "$found" || continue
  [ "$major" -eq "$wanted" ] || { [ "$wanted" -gt 8 ] && [ "$major" -gt "$wanted" ]; } || continue
  if [ -z "$best" ] || [ "$major" -lt "$best_major" ]; then best=$found best_major=$major; fi
done
if [ -z "$best" ]; then
  echo "Java $wanted is no longer in $home, and this host has no other Java that can take its place" >&2
  exit 1
fi
echo "fams-ops: Java $wanted is no longer in $home, so Java $best_major in $best is used" >&2
printf '%s\n' "$best"
