# signing-keys.sh FILE: prints the host's time, whether the broker has stored the provider's keys in FILE, and the status that it has written.
# requires: nothing
date '+now %s'
[ ! -s "$1" ] || echo 'stored yes'
[ ! -e "$1.status" ] || cat -- "$1.status"
