# checkpoint-read.sh files|queries PATH...: prints each file, or describes the checkpoint in each directory, followed by the line `end`.
# With a file, it prints the time too.
# requires: checkpoint-functions
kind=$1
shift
for path; do
  if [ "$kind" = files ]; then print_file content "$path" && date '+time %s'; else describe "$path"; fi
  echo end
done
