// Runs a command as a process that can be killed at any file write or request, with its own wall clock.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import type { Transport } from './memory-admin.js';

export interface Interruptions {
  /** From this write or request on, every call fails. */
  readonly killAt?: number | undefined;
  /** This request takes effect, but its response is lost. */
  readonly timeoutAt?: number | undefined;
  /** Called with the number of each request, before it is served. */
  readonly beforeRequest?: (count: number) => void;
}

const READS = ['access', 'lstat', 'readdir', 'readFile', 'stat'];
const WRITES = ['appendFile', 'copyFile', 'link', 'mkdir', 'rename', 'rm', 'rmdir', 'truncate', 'unlink', 'utimes', 'writeFile'];
const HANDLE_READS = ['read', 'readFile', 'stat'];
const HANDLE_WRITES = ['appendFile', 'truncate', 'write', 'writeFile', 'writev'];

type Method = (...args: unknown[]) => unknown;

function methodOf(owner: object, name: string): Method {
  const method: unknown = Reflect.get(owner, name);
  if (typeof method !== 'function') throw new Error(`${name} is not a function`);
  return (...args): unknown => Reflect.apply(method, owner, args);
}

export class SimulatedProcess {
  private readonly controller = new AbortController();
  readonly signal = this.controller.signal;
  hasTimedOut = false;
  private readonly interruptions: Interruptions;
  private readonly closers: (() => Promise<void>)[] = [];
  private calls = 0;
  private requests = 0;
  private hasExited = false;
  private queue: Promise<unknown> = Promise.resolve();

  constructor(interruptions: Interruptions) {
    this.interruptions = interruptions;
  }

  readonly send: Transport = (handle) =>
    Promise.resolve().then(() => {
      this.enter(true);
      this.requests += 1;
      this.interruptions.beforeRequest?.(this.requests);
      const response = handle();
      if (this.requests !== this.interruptions.timeoutAt) return response;
      this.hasTimedOut = true;
      throw new Error('the request timed out');
    });

  /** Intercepts the file operations below `dir` while `command` runs. */
  async run<T>(dir: string, wallClock: () => number, command: () => Promise<T>): Promise<T> {
    const [original, originalNow] = [{ ...fs.promises }, Date.now];
    const intercept = (name: string, replacement: Method): void => {
      const passOn = methodOf(original, name);
      Reflect.set(fs.promises, name, (...args: unknown[]) => (String(args[0]).startsWith(dir) ? replacement : passOn)(...args));
    };
    // The thread pool would finish parallel operations in any order, and a seed would not replay.
    for (const name of [...READS, ...WRITES])
      intercept(name, (...args) =>
        Promise.resolve().then(() => {
          this.enter(WRITES.includes(name));
          return methodOf(fs, `${name}Sync`)(...args);
        }),
      );
    intercept('open', (path, flags = 'r', mode) =>
      this.inOrder(flags !== 'r', async () => this.track(await original.open(String(path), String(flags), Number(mode ?? 0o666)))),
    );
    syncBuiltinESMExports();
    Date.now = wallClock;
    try {
      return await command();
    } finally {
      this.hasExited = true;
      Date.now = originalNow;
      Object.assign(fs.promises, original);
      syncBuiltinESMExports();
      await this.queue;
      for (const close of this.closers) await close();
      // The next run would see that the holder is dead, but here it has the same pid.
      if (this.signal.aborted && fs.existsSync(dir))
        for (const name of fs.readdirSync(dir)) if (name.startsWith('.lock-')) fs.rmSync(join(dir, name));
    }
  }

  private enter(isKillPoint: boolean): void {
    if (isKillPoint && !this.hasExited && (this.calls += 1) === this.interruptions.killAt) this.controller.abort(new Error('killed'));
    if (this.signal.aborted || this.hasExited) throw new Error('killed');
  }

  private inOrder<T>(isKillPoint: boolean, operation: () => T): Promise<T> {
    const result = this.queue.then(() => {
      this.enter(isKillPoint);
      return operation();
    });
    this.queue = result.catch(() => undefined);
    return result;
  }

  private track(handle: fs.promises.FileHandle): fs.promises.FileHandle {
    this.closers.push(handle.close.bind(handle));
    for (const name of [...HANDLE_READS, ...HANDLE_WRITES, 'close']) {
      const method = methodOf(handle, name);
      Reflect.set(handle, name, (...args: unknown[]) => this.inOrder(HANDLE_WRITES.includes(name), () => method(...args)));
    }
    // A killed process loses nothing that it has written, so there is no need to wait for the disk.
    handle.sync = handle.datasync = () => this.inOrder(false, () => undefined);
    return handle;
  }
}
