# connector-files.sh CONF SECRETS: lists the certificates of connectors, and the checksums of their secrets. Read-only.
for file in "$1"/connector-*.pem; do
  [ ! -f "$file" ] || printf 'certificate %s\n' "${file##*/}"
done
cd "$2" 2>/dev/null || exit 0
for file in *; do
  [ ! -f "$file" ] || sha256sum -- "$file" || exit 1
done
