#!/bin/sh
# askpass.sh PROMPT: the SSH_ASKPASS program. It passes a prompt of ssh to fams-ops, which has the terminal, and prints the answer.
exec "$FAMS_OPS_NODE" -e '
  process.exitCode = 1;
  require("node:net")
    .connect(process.env.FAMS_OPS_ASKPASS)
    .end(JSON.stringify({ prompt: process.argv[1], hint: process.env.SSH_ASKPASS_PROMPT }))
    .on("error", () => {})
    .on("data", () => (process.exitCode = 0))
    .pipe(process.stdout);
' -- "$1"
