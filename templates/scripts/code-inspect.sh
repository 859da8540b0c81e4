# code-inspect.sh DIR [hashes]: tells which files of an application's code a host has. Every path starts with ./
# DIR.sums has the digest of the installed code, and the cksum of each file as it was unpacked. cksum is quicker than sha256sum, and is enough to find damage.
#   digest DIGEST          if DIR.sums exists, followed by:
#   differs CRC SIZE PATH  for a file that is missing, changed or new
#   sha256 SHA256  PATH    with `hashes`, for every file
#   unusual MODE MTIME PATH, link PATH
# requires: nothing
export LC_ALL=C
dir=$1
rm -f "$dir.sums-now"
[ -d "$dir" ] && [ ! -L "$dir" ] || exit 0
cd "$dir" || exit 1
{ find . -type f -exec cksum {} + >"$dir.sums-now" || rm -f "$dir.sums-now"; } 2>/dev/null &
find . -type f -exec stat -c 'unusual %a %Y %n' {} + | grep -v '^unusual 644 1426032000 '
find . -type l | sed 's/^/link /'
wait
if [ "${2:-}" = hashes ]; then
  # An unreadable file is left out, and so is replaced.
  find . -type f -exec sha256sum {} + 2>/dev/null | sed 's/^/sha256 /'
elif [ -f "$dir.sums-now" ] && head -n 1 "$dir.sums" 2>/dev/null; then
  sed 1d "$dir.sums" | sort - "$dir.sums-now" | uniq -u | sed 's/^/differs /'
fi
