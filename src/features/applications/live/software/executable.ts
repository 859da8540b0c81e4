// Tells from the start of a file what a host needs to execute it.
import { closeSync, openSync, readSync } from 'node:fs';
import { basename } from 'node:path';
import { reading } from './code-tree.js';

export type Executable =
  /** `needs` are absolute paths, and names in PATH. `machine` is as `uname -m` prints it; null if any may do. */
  | { readonly kind: 'runnable'; readonly needs: readonly string[]; readonly machine: string | null }
  | { readonly kind: 'foreign'; readonly system: string }
  | { readonly kind: 'crlf' | 'data' };

const HEAD_BYTES = 64 << 10;
const ELF_MACHINES: Readonly<Record<number, string>> = {
  3: 'i686',
  21: 'ppc64le',
  22: 's390x',
  40: 'arm',
  62: 'x86_64',
  183: 'aarch64',
  243: 'riscv64',
};
const ELF_SYSTEMS: Readonly<Record<number, string>> = { 2: 'NetBSD', 6: 'Solaris', 9: 'FreeBSD', 12: 'OpenBSD' };
const MACH_O = ['cffaedfe', 'cefaedfe', 'cafebabe'];
const PT_INTERP = 3;

export function readExecutable(path: string): Executable {
  const head = Buffer.alloc(HEAD_BYTES);
  reading(path, () => {
    const file = openSync(path, 'r');
    try {
      readSync(file, head);
    } finally {
      closeSync(file);
    }
  });
  const [line = ''] = head.toString('utf8', 0, 512).split(/[\n\0]/);
  if (line.startsWith('#!')) return line.endsWith('\r') ? { kind: 'crlf' } : scriptOf(line);
  if (line.startsWith('\x7fELF')) return elfOf(head);
  if (MACH_O.includes(head.toString('hex', 0, 4))) return { kind: 'foreign', system: 'macOS' };
  return line.startsWith('MZ') ? { kind: 'foreign', system: 'Windows' } : { kind: 'data' };
}

function scriptOf(shebang: string): Executable {
  const [interpreter = '', ...words] = shebang.slice(2).trim().split(/\s+/);
  const named = basename(interpreter) === 'env' ? words.filter((word) => !/^-|=/.test(word)).slice(0, 1) : [];
  return { kind: 'runnable', needs: [interpreter, ...named], machine: null };
}

function elfOf(head: Buffer): Executable {
  const system = ELF_SYSTEMS[head.readUInt8(7)];
  if (system !== undefined) return { kind: 'foreign', system };
  const isLittleEndian = head[5] === 1;
  const machine = ELF_MACHINES[isLittleEndian ? head.readUInt16LE(18) : head.readUInt16BE(18)] ?? null;
  return { kind: 'runnable', machine, needs: isLittleEndian && head[4] === 2 ? loaderOf(head) : [] };
}

/** The dynamic loader of a 64-bit binary, which differs between glibc and musl. */
function loaderOf(head: Buffer): readonly string[] {
  const size = 56;
  const headers = Array.from({ length: head.readUInt16LE(56) }, (_, i) => head.readUInt32LE(32) + i * size);
  return headers
    .filter((at) => at + size <= head.length && head.readUInt32LE(at) === PT_INTERP)
    .flatMap((at) => /^\/[^\0]+(?=\0)/.exec(head.toString('utf8', head.readUInt32LE(at + 8)))?.[0] ?? []);
}

/** A 64-bit kernel usually also runs the 32-bit programs of its family. */
export const runsOn = (machine: string | null, host: string): boolean =>
  machine === null || host.startsWith(machine) || ['i686 x86_64', 'arm aarch64'].includes(`${machine} ${host}`);
