# submit-unpack.sh RUN STEP...: fills the directory of a run. A step is `unpack ARCHIVE` or `write NAME TEXT`. Prints the libraries' jars.
# requires: nothing
run=$1
shift
umask 077
cd "$run" || exit 1
while [ $# -gt 0 ]; do
  if [ "$1" = write ]; then
    printf '%s' "$3" >"$2" || exit 1
    shift 3
    continue
  fi
  # An executor that starts later fetches the archive from the driver, and the cache may have dropped it by then.
  ln -- "$2" . 2>/dev/null || cp -- "$2" . || exit 1
  tar -xzof "$2" || exit 1
  shift 2
done
for jar in "$run"/*.packages/*.jar "$run"/spark-s3/*.jar; do
  [ ! -f "$jar" ] || printf '%s\n' "$jar"
done
