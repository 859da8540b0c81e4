# submit-prepare.sh SUBMITTED NAME RUN JOBS_JAR [FILE SHA256]...: creates the directories for a Spark application and cleans up after
# finished runs. Prints each FILE that does not exist with its checksum, or `outdated` if JOBS_JAR lacks classes that a run needs.
# Layout of SUBMITTED: jars/SHA/FILE (recently used jars and archives), home/NAME (persistent working directory), run/ID (one per run).
submitted=$1
work=$submitted/home/$2
run=$submitted/run/$3
# A zip file has the names of its entries uncompressed.
if [ -r "$4" ] && ! grep -q fams/storage/ "$4"; then
  echo outdated
  exit 0
fi
shift 4
kept=10
umask 077

# `process` and `sum` come from placing.sh.
mkdir -p "$submitted/jars" "$submitted/run" "$work" || exit 1
for left in "$submitted"/run/*/; do
  if [ ! -r "$left/owner" ]; then
    # The run is about to start, or never started.
    [ -z "$(find "$left" -prune -mmin +1440)" ] || rm -rf -- "$left"
    continue
  fi
  read -r owner <"$left/owner"
  [ "$(process "${owner%%-*}")" = "$owner" ] || rm -rf -- "$left"
done
mkdir "$run" || exit 1

while [ $# -gt 0 ]; do
  mkdir -p "${1%/*}" && touch -- "${1%/*}" || exit 1
  sum "$1"
  [ "$sum" = "$2" ] || printf '%s\n' "$1"
  shift 2
done

# Keep the most recently used files. That is safe for a running driver, which has its jar open and its own links to the archives.
cd "$submitted/jars" || exit 1
# shellcheck disable=SC2012 # the names are hexadecimal checksums
ls -1t | tail -n +$((kept + 1)) | while read -r old; do rm -rf -- "./$old"; done
