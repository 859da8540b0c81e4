// Kills a script at each of its commands in turn: wrappers in PATH count the calls, and the chosen one kills the process group.
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { TestHost } from '../fakes/test-shells.js';

const COUNTED = 'base64 cat chmod cut date find grep head ln ls mkdir mv rm rmdir sed sha256sum sort stat sync tail tar touch tr wc'.split(
  ' ',
);

/** No script waits for it, so a kill there would not fail the script. */
const BACKGROUND_SYNC = '[ "$1" != -f ] || exit 0';

export class KillPoints {
  readonly host = new TestHost('dash');
  private readonly taken = join(this.host.dir, 'taken');

  constructor() {
    // Commands in a pipeline run concurrently, so each atomically claims the next free number.
    for (const name of COUNTED) {
      const text = `#!/bin/sh
        ${name === 'sync' ? BACKGROUND_SYNC : ''}
        set -C
        n=1
        until { true >'${this.taken}'/$n; } 2>/dev/null; do n=$((n + 1)); done
        [ "$n" != "$KILL_AT" ] || kill -9 0
        exec /usr/bin/${name} "$@"\n`;
      writeFileSync(join(this.host.fakes, name), text, { mode: 0o755 });
    }
    this.killAt(0);
  }

  /** Kills the next script just before its nth command; 0 disables this. */
  killAt(n: number): void {
    rmSync(this.taken, { recursive: true, force: true });
    mkdirSync(this.taken);
    this.host.env = { ...this.host.env, KILL_AT: String(n) };
  }

  /** Number of commands that ran since `killAt`. */
  get ran(): number {
    return readdirSync(this.taken).length;
  }
}
