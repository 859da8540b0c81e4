#!/bin/sh
# Runs fams-ops with the Node.js and the software of this archive.
self=$(readlink -f -- "$0") || exit 1
root=${self%/bin/*}

# The cache gets links to the software, because this directory may be read-only. fams-ops verifies them like any cached file.
cache=${XDG_CACHE_HOME:-$HOME/.cache}/fams-ops
for file in "$root"/software/*; do
  link=$cache/${file##*/}
  # A link into another copy of the archive is replaced, together with its description (FILE.json), because that copy may be damaged.
  # shellcheck disable=SC3013 # dash, bash and BusyBox all have -ef.
  if [ "$link" -ef "$file" ] || { [ -e "$link" ] && [ ! -L "$link" ]; }; then continue; fi
  { mkdir -p -- "$cache" && ln -sf -- "$file"* "$cache/"; } 2>/dev/null
  # The link decides, because ln also fails if a concurrent run has just created it.
  if [ ! -e "$link" ]; then
    printf 'warning: cannot write to %s, so the software of this archive is unavailable. Set XDG_CACHE_HOME to a writable directory.\n' "$cache" >&2
    break
  fi
done

export FAMS_OPS_NODE="$root/libexec/node"
exec /bin/sh "$root/lib/bin/run.js" "$@"
