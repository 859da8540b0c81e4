# signing-keys.sh FILE CA: prints the host's time, whether the broker has stored the provider's keys in FILE or those of another issuer
# beside it, and the status that it has written.
# requires: nothing
# A broker tries a new CA within seconds, and the status from before would hide a wrong one.
waited=0
while [ -e "$1.status" ] && [ -n "$(find "$2" -newer "$1.status" 2>/dev/null)" ] && [ $((waited += 1)) -le 12 ]; do sleep 1; done
date '+now %s'
[ ! -s "$1" ] || echo 'stored yes'
for other in "${1%/*}"/oauth-*.json; do
  [ "$other" = "$1" ] || [ ! -s "$other" ] || echo 'former yes'
done
[ ! -e "$1.status" ] || cat -- "$1.status"
