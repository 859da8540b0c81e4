#!/bin/sh
# Runs fams-ops with the Node.js and the software of this archive.
self=$(readlink -f -- "$0") || exit 1
root=${self%/bin/*}

# The cache gets links to the software, because this directory may be read-only. fams-ops verifies them like any cached file.
cache=${XDG_CACHE_HOME:-$HOME/.cache}/fams-ops
for file in "$root"/software/*; do
  [ -e "$cache/${file##*/}" ] || { mkdir -p -- "$cache" && ln -sf -- "$file" "$cache/"; } 2>/dev/null
done

export FAMS_OPS_NODE="$root/libexec/node"
exec /bin/sh "$root/lib/bin/run.js" "$@"
