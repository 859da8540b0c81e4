# application-data-list.sh BASE: prints the paths of the applications that a `destroy` without --data keeps.
# requires: application-data
for checkpoint in "$1"/checkpoints/*; do
  [ ! -e "$checkpoint" ] || printf '%s\n' "$checkpoint"
done
application_data "$1"
