// Runs a test's script as a service under the real supervisor, with a chosen shell.
import { execFile } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { TestHost, type ShellName } from './test-shells.js';
import { waitUntil } from '../runner/wait-until.js';

const TEMPLATES = new URL('../../../templates/', import.meta.url);
const SCRIPTS = ['process', 'boot', 'restart', 'marks', 'causes', 'supervise', 'service'].map((name) => `service/${name}.sh`);
const SIGNAL_DEADLINE_MS = 60_000;

export interface ScriptResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

export class TestService {
  readonly host: TestHost;
  readonly base: string;

  constructor(shell: ShellName) {
    this.host = new TestHost(shell);
    this.base = this.host.base;
    mkdirSync(join(this.base, 'bin'), { recursive: true });
    for (const path of [...SCRIPTS, 'scripts/boot-ways.sh']) copyFileSync(new URL(path, TEMPLATES), join(this.base, 'bin', basename(path)));
    writeFileSync(join(this.base, 'bin', 'kafka.watched'), '');
  }

  /** Sets the script that replaces the JVM. */
  runs(script: string): void {
    writeFileSync(join(this.base, 'bin', 'kafka.run'), script);
  }

  call(verb: string, ...args: readonly string[]): Promise<ScriptResult> {
    const script = join(this.base, 'bin', 'service.sh');
    return this.sh(script, verb, this.base, 'kafka', ...args);
  }

  sh(...args: readonly string[]): Promise<ScriptResult> {
    return new Promise((resolve) => {
      execFile(join(this.host.tools, 'sh'), args, { env: this.host.env }, (error, stdout, stderr) =>
        resolve({ code: typeof error?.code === 'number' ? error.code : error === null ? 0 : 128, stdout, stderr }),
      );
    });
  }

  has(name: string): boolean {
    return existsSync(join(this.base, 'run', `kafka.${name}`));
  }

  text(name: string): string {
    return readFileSync(join(this.base, 'run', `kafka.${name}`), 'utf8');
  }

  get out(): string {
    const file = join(this.base, 'log', 'kafka.out');
    return existsSync(file) ? readFileSync(file, 'utf8') : '';
  }

  /** The pid in that file; undefined if the process is not alive. */
  pid(name: 'child' | 'pid' | 'marks.pid' | 'cds.pid' | 'demote.pid'): number | undefined {
    let text: string;
    try {
      text = this.text(name);
    } catch {
      // The file does not exist, or was just removed.
      return undefined;
    }
    const pid = Number(text.split(' ')[0]);
    return isAlive(pid) ? pid : undefined;
  }

  /** Kills the remaining processes and removes the host. */
  async remove(): Promise<void> {
    for (const name of ['pid', 'child'] as const) {
      const pid = this.pid(name);
      if (pid !== undefined) signal(pid, 'SIGKILL');
    }
    await this.call('stop', '5', '5');
    this.host.remove();
  }
}

export function signal(pid: number | undefined, name: NodeJS.Signals): void {
  if (pid === undefined) throw new Error(`no process to send ${name} to`);
  process.kill(pid, name);
}

/** Signals are asynchronous: until the process has exited, the scripts still find it alive. */
export async function terminate(pid: number | undefined, name: 'SIGTERM' | 'SIGKILL'): Promise<void> {
  signal(pid, name);
  await waitUntil(`process ${String(pid)} to exit`, SIGNAL_DEADLINE_MS, () => Promise.resolve(!isAlive(pid ?? 0) || 'alive'));
}

export async function suspend(pid: number | undefined): Promise<void> {
  signal(pid, 'SIGSTOP');
  await waitUntil(`process ${String(pid)} to stop`, SIGNAL_DEADLINE_MS, () => Promise.resolve(stateOf(pid ?? 0) === 'T' || 'running'));
}

/** False for a zombie. */
export const isAlive = (pid: number): boolean => !['Z', 'X'].includes(stateOf(pid));

/** The state letter in /proc; X (dead) if there is no such process. */
function stateOf(pid: number): string {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    return stat.charAt(stat.lastIndexOf(') ') + 2);
  } catch {
    return 'X';
  }
}
