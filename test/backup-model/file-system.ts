// Replaces node:fs/promises for one directory with synchronous calls on the real files, each of which can be made to fail.
// The thread pool would finish parallel operations in any order, so a seed would not replay.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';

const READS = ['access', 'lstat', 'readdir', 'readFile', 'readlink', 'stat'];
const WRITES = ['appendFile', 'copyFile', 'link', 'mkdir', 'rename', 'rm', 'rmdir', 'truncate', 'unlink', 'utimes', 'writeFile'];

type Method = (...args: unknown[]) => unknown;

function methodOf(owner: object, name: string): Method {
  const method: unknown = Reflect.get(owner, name);
  if (typeof method !== 'function') throw new Error(`${name} is not a function`);
  return (...args): unknown => Reflect.apply(method, owner, args);
}

export class InterceptedDirectory {
  readonly path: string;
  /** Called before each operation, which fails if this throws. */
  guard: (isWrite: boolean) => void = () => undefined;
  private readonly descriptors = new Set<number>();

  constructor(path: string) {
    this.path = path;
  }

  async during<T>(work: () => Promise<T>): Promise<T> {
    const original = { ...fs.promises };
    // The directory lock reads /proc.
    const isIntercepted = (path: unknown): boolean => [this.path, '/proc/'].some((prefix) => String(path).startsWith(prefix));
    const intercept = (name: string, replacement: Method): void => {
      const passOn = methodOf(original, name);
      Reflect.set(fs.promises, name, (...args: unknown[]) => (isIntercepted(args[0]) ? replacement : passOn)(...args));
    };
    for (const name of [...READS, ...WRITES])
      intercept(name, (...args) => this.call(WRITES.includes(name), () => methodOf(fs, `${name}Sync`)(...args)));
    intercept('open', (path, flags = 'r', mode = 0o666) =>
      this.call(flags !== 'r', () => this.handleOf(fs.openSync(String(path), String(flags), Number(mode)))),
    );
    syncBuiltinESMExports();
    try {
      return await work();
    } finally {
      Object.assign(fs.promises, original);
      syncBuiltinESMExports();
    }
  }

  /** As the kernel does when a process exits. */
  closeFiles(): void {
    for (const descriptor of this.descriptors) fs.closeSync(descriptor);
    this.descriptors.clear();
  }

  private call<T>(isWrite: boolean, operation: () => T): Promise<T> {
    return Promise.resolve().then(() => {
      this.guard(isWrite);
      return operation();
    });
  }

  /** The methods of FileHandle that a backup needs. */
  private handleOf(descriptor: number): object {
    this.descriptors.add(descriptor);
    let isOpen = true;
    const method =
      (isWrite: boolean, name: string, toResult: (value: unknown, buffer: unknown) => unknown = (value) => value): Method =>
      (...args) =>
        this.call(isWrite, () => {
          // Another file may have the descriptor by now.
          if (!isOpen) throw new Error('file closed');
          return toResult(methodOf(fs, name)(descriptor, ...args), args[0]);
        });
    return {
      read: method(false, 'readSync', (bytesRead, buffer) => ({ bytesRead, buffer })),
      readFile: method(false, 'readFileSync'),
      stat: method(false, 'fstatSync'),
      write: method(true, 'writeSync', (bytesWritten, buffer) => ({ bytesWritten, buffer })),
      writev: method(true, 'writevSync', (bytesWritten, buffers) => ({ bytesWritten, buffers })),
      writeFile: method(true, 'writeFileSync'),
      // A killed process loses nothing that it has written, so there is no need to wait for the disk.
      sync: () => this.call(false, () => undefined),
      close: () =>
        this.call(false, () => {
          if (isOpen && this.descriptors.delete(descriptor)) fs.closeSync(descriptor);
          isOpen = false;
        }),
    };
  }
}
