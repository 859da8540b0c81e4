// The monitor's files on its machine. They are found by the inventory's path, because its content may be invalid.
import { existsSync, readFileSync } from 'node:fs';
import { mkdir, readdir, readFile, readlink, rm, symlink } from 'node:fs/promises';
import { homedir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { hasErrorCode } from '../../../errors/app-error.js';
import { writeFileAtomically } from '../../../util/atomic-write.js';
import { tryParseJson } from '../../../util/json.js';
import { sha256 } from '../../../util/sha256.js';
import { stateSchema, type MonitorState } from '../model/state.js';
import { splitShellWords } from '../../../errors/shell-quote.js';

export class MonitorFiles {
  readonly inventory: string;
  readonly name: string;
  readonly dir: string;

  constructor(inventory: string, env: NodeJS.ProcessEnv) {
    this.inventory = resolve(inventory);
    this.name = `${basename(inventory).replaceAll(/\.\w+$|[^\w-]/g, '')}-${sha256(this.inventory).slice(0, 8)}`;
    this.dir = join(env['XDG_STATE_HOME'] ?? join(env['HOME'] ?? homedir(), '.local', 'state'), 'fams-ops-monitor', this.name);
  }

  path(file: 'state.json' | 'silence' | 'pid' | 'start.sh' | 'environment.sh' | 'monitor.log'): string {
    return join(this.dir, file);
  }

  /** Empty if the file cannot be read. */
  read(file: Parameters<MonitorFiles['path']>[0]): Promise<string> {
    return readFile(this.path(file), 'utf8').catch(() => '');
  }

  async write(file: Parameters<MonitorFiles['path']>[0], text: string): Promise<void> {
    await mkdir(this.dir, { recursive: true, mode: 0o700 });
    await writeFileAtomically(this.path(file), text, 0o600);
  }

  /** Without a valid state, the monitor starts afresh, and reports open incidents again. */
  async readState(): Promise<MonitorState | null> {
    return stateSchema.safeParse(tryParseJson(await this.read('state.json'))).data ?? null;
  }

  async silencedUntil(): Promise<number | null> {
    const [from = NaN, until = NaN] = (await this.read('silence')).split(' ').map(Number);
    return Date.now() >= from && Date.now() < until ? until : null;
  }

  /** The inventory is the last word of each start script. */
  async otherInventories(): Promise<readonly string[]> {
    const names = (await readdir(dirname(this.dir)).catch(() => [])).filter((name) => name !== this.name);
    const scripts = await Promise.all(names.map((name) => readFile(join(dirname(this.dir), name, 'start.sh'), 'utf8').catch(() => '')));
    return scripts.flatMap((script) => splitShellWords(/^exec .*/ms.exec(script)?.[0] ?? '').slice(-1));
  }

  async runningPid(): Promise<number | null> {
    const owner = await readlink(this.path('pid')).catch(() => '');
    const pid = Number.parseInt(owner);
    return pid > 0 && identityOf(pid) === owner ? pid : null;
  }

  /**
   * A short symbolic link is atomic, and needs no free block. Two monitors that start at once can both replace a stale one, so each
   * claims it again before every round.
   * @returns false if another monitor is running
   */
  async claim(): Promise<boolean> {
    const pid = await this.runningPid();
    if (pid !== null) return pid === process.pid;
    await mkdir(this.dir, { recursive: true, mode: 0o700 });
    await rm(this.path('pid'), { force: true });
    try {
      await symlink(identityOf(process.pid) ?? '', this.path('pid'));
      return true;
    } catch (error) {
      if (hasErrorCode(error, 'EEXIST')) return false;
      throw error;
    }
  }
}

const BOOT_ID = '/proc/sys/kernel/random/boot_id';

/** Pids are reused, so on Linux it has the start time and the boot id too. Null if the process has ended. */
function identityOf(pid: number): string | null {
  try {
    process.kill(pid, 0);
    if (!existsSync(BOOT_ID)) return String(pid);
    const [state, ...fields] = readFileSync(`/proc/${pid}/stat`, 'utf8').replace(/.*\) /s, '').split(' ');
    return state === 'Z' ? null : `${pid} ${fields[18] ?? ''} ${readFileSync(BOOT_ID, 'utf8').slice(0, 8)}`;
  } catch {
    return null;
  }
}
