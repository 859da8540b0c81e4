// Test hosts with the supported shells: dash and bash with coreutils, and plain busybox.
import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findInPath } from '../../../scripts/tools.mjs';
import type { HostTransport, Shell, ShellExitResult } from '../../../src/hosts/session/transport.js';
import { ShellSession } from '../../../src/hosts/session/shell-session.js';
import { IS_FULL_RUN } from '../runner/full-run.js';

export type ShellName = 'dash' | 'bash' | 'busybox';

const INSTALLED_SHELLS: readonly ShellName[] = (['dash', 'bash', 'busybox'] as const).filter((name) => findInPath(name) !== undefined);
export const SHELLS = IS_FULL_RUN ? INSTALLED_SHELLS : INSTALLED_SHELLS.slice(0, 1);

/** A temporary directory with that shell as `sh` first in PATH. */
export class TestHost {
  readonly dir = mkdtempSync(join(tmpdir(), 'fams-host-'));
  readonly home = join(this.dir, 'home');
  readonly base = join(this.home, '.fams-ops', 'test');
  readonly tools = join(this.dir, 'tools');
  readonly shell: ShellName;
  /** First in PATH, for fake commands. */
  readonly fakes = join(this.dir, 'fakes');
  env: Record<string, string>;
  /** The uid that scripts run as, if it differs from that of the test. */
  uid: number | undefined;

  constructor(shell: ShellName) {
    this.shell = shell;
    for (const dir of [this.home, this.tools, this.fakes]) mkdirSync(dir, { recursive: true });
    if (shell === 'busybox') execFileSync('busybox', ['--install', '-s', this.tools]);
    else symlinkSync(`/bin/${shell}`, join(this.tools, 'sh'));
    const path = shell === 'busybox' ? [this.fakes, this.tools] : [this.fakes, this.tools, '/usr/bin', '/bin'];
    // Tests must never touch the real crontab.
    writeFileSync(join(this.fakes, 'crontab'), '#!/bin/sh\necho "You are not allowed to use this program." >&2\nexit 1\n', { mode: 0o755 });
    this.env = { PATH: path.join(':'), HOME: this.home, LC_ALL: 'C' };
  }

  session(name = 'h1'): ShellSession {
    return new ShellSession(name, new TestTransport(join(this.tools, 'sh'), this.env, this.uid), 20_000);
  }

  remove(): void {
    rmSync(this.dir, { recursive: true, force: true });
  }
}

/** A local transport that uses the chosen shell. */
class TestTransport implements HostTransport {
  readonly label = 'test';
  lost: string | undefined;
  private readonly sh: string;
  private readonly env: Record<string, string>;
  private readonly uid: number | undefined;

  constructor(sh: string, env: Record<string, string>, uid: number | undefined) {
    this.sh = sh;
    this.env = env;
    this.uid = uid;
  }

  startShell(): Promise<Shell> {
    const child = spawn(this.sh, ['-c', `echo fams-ops-ready; exec ${this.sh}`], {
      env: this.env,
      stdio: 'pipe',
      detached: true,
      ...(this.uid !== undefined && { uid: this.uid, gid: this.uid }),
    });
    const ended = new Promise<ShellExitResult>((resolve) => {
      child.once('exit', () => child.stdin.destroy());
      child.once('error', (error) => resolve({ kind: 'lost', reason: error.message }));
      child.once('close', (code, signal) => resolve({ kind: 'exit', code: code ?? 128, ...(signal !== null && { signal }) }));
    });
    return Promise.resolve({
      stdin: child.stdin,
      stdout: child.stdout,
      stderr: child.stderr,
      ended,
      abandon: () => child.stdin.destroy(),
    });
  }

  connectTo(): Promise<never> {
    return Promise.reject(new Error('not supported in these tests'));
  }

  close(): void {
    this.lost ??= 'closed';
  }
}
