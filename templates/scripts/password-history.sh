# password-history.sh FILE DIR [USER]...: prints the password history in FILE and a line with one dot. Then prints, oldest first, the parts
# of the metadata log in a controller's data directory DIR that may have SCRAM records of these users. The output is secret.
file=$1 dir=$2/__cluster_metadata-0
shift 2
if [ -e "$file" ]; then cat -- "$file" || exit; fi
printf '\n.\n'
if [ $# -eq 0 ] || [ ! -d "$dir" ]; then exit 0; fi
cd "$dir" || exit
export LC_ALL=C

# In a record, the mechanism (2) follows the user's name.
patterns=$(printf '%s\002\n' "$@")
oldest='' newest=''
for newest in *.checkpoint; do oldest=${oldest:-$newest}; done
# The grep of BusyBox ignores what follows a NUL byte.
searches_binary=$(printf 'a\000b\n' | grep -a -F b | tr -dc '\000' | tr '\000' y)

for part in "$oldest" "$newest" *.log; do
  [ -s "$part" ] || continue
  if [ "$searches_binary" = y ]; then
    # Any byte of a record may be a line break.
    grep -a -F -B 1 -A 10 -e "$patterns" -- "$part"
    [ $? -le 1 ]
  else
    # Kafka takes a snapshot after at most 20 MiB of records.
    case $part in *.log) tail -c 22000000 -- "$part" ;; *) cat -- "$part" ;; esac
  fi || [ ! -e "$part" ] || exit 1
done
