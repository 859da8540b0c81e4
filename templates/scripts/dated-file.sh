# dated-file.sh PATH: prints the file's modification time in epoch seconds, then its content. Read-only.
# requires: nothing
stat -L -c %Y -- "$1" && cat -- "$1"
