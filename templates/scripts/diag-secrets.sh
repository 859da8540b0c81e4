# diag-secrets.sh BASE: prints the values of the applications' secrets, including those of kept versions. The caller must keep them in
# memory only.
# requires: nothing
for file in "$1"/conf/app-*.secrets "$1"/run/app-*.versions/*/secrets; do
  [ -e "$file" ] || continue
  names=$(sed -n 's/^export \([A-Za-z_][A-Za-z0-9_]*\)=.*/\1/p' "$file") || exit
  (
    # shellcheck disable=SC2086
    set -- $names
    # shellcheck disable=SC1090
    . "$file"
    for name; do eval "printf '%s\n' \"\${$name-}\""; done
  ) || exit
done
