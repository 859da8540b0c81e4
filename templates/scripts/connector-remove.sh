# connector-remove.sh FILE...: removes secrets and certificates that no connector uses any more, in this order.
rm -f -- "$@"
