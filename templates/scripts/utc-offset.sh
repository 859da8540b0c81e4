# utc-offset.sh SECONDS: prints the offset of the host's time zone at that time, such as +0100.
# requires: nothing
date -d "@$1" +%z
