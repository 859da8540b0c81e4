# segments-left.sh PATH...: prints how many of these segments still take up space. Read-only.
left=0
for path; do
  if [ -s "$path" ] || [ -s "$path.deleted" ]; then left=$((left + 1)); fi
done
echo "$left"
