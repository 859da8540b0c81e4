# application-refusals.sh LOG: prints the local time as Kafka writes it, then the latest failed TLS handshakes, denials of applications, and
# requests of an unsupported version, each joined to the line before it, which has the client's address.
# requires: nothing
export LC_ALL=C
log=$1
date '+%Y-%m-%d %H:%M:%S'
[ ! -e "$log" ] || [ -r "$log" ] || { echo "$log is not readable" >&2 && exit 1; }
recent() { for file in "$log.1" "$log"; do [ ! -e "$file" ] || tail -c 1048576 "$file"; done; }
for text in '(SSL handshake failed' 'Principal = User:CN=app-'; do
  recent | grep -aF "$text" | tail -n 500 | cut -c 1-700
done
recent | sed -n '/Closing socket for/{N;s/\n/ /;/unsupported version/p;}' | tail -n 500 | cut -c 1-700
