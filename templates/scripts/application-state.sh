# application-state.sh BASE COMPONENT
# Prints what the supervisor and the launcher have recorded of an application. Each line starts with the suffix of its file in run/.
# requires: nothing
run=$1/run/$2
echo "now $(date +%s)"
for suffix in child down failing restarts retry exit finished state versions/fallbacks trial rejected failure last-failure; do
  [ ! -r "$run.$suffix" ] || { head -c 65536 "$run.$suffix" && echo; } 2>/dev/null | sed "s|^|$suffix |"
done
