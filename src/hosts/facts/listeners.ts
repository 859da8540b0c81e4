// Pure: parses the kernel's table of listening TCP sockets and decodes their addresses.
import type { ListeningSocket } from '../../model/facts.js';
import type { ParsedScriptOutput } from './records.js';
import { procCmdlinePath, processUptimeSeconds } from './file-contents.js';

/** /proc/net prints addresses in host byte order, so decoding depends on the CPU architecture. */
export const isBigEndian = (system: string): boolean => /\b(s390x|ppc64|ppc|sparc64|mips|mips64)$/.test(system);

export function parseListeningSockets(
  records: ParsedScriptOutput,
  system: string,
  texts: ReadonlyMap<string, Buffer>,
): readonly ListeningSocket[] {
  const bigEndian = isBigEndian(system);
  const accounts = parseUserNamesByUid(records);
  const pidByInode = new Map(records.of('holder').map(({ text }) => splitOnce(text)));
  return records.of('listen').map(({ text }): ListeningSocket => {
    const [, , address = '', port = '', uid = '', inode = '', queue = '0'] =
      /^(tcp6?) ([0-9A-F]+):([0-9A-F]{4}) (\d+) (\d+)(?: ([0-9A-F]{8}))?$/.exec(text) ??
      records.fail(`invalid line "listen ${text.slice(0, 80)}"`);
    const pid = pidByInode.get(inode);
    const age = pid === undefined ? null : processUptimeSeconds(texts, pid);
    const acceptQueue = parseInt(queue, 16);
    return {
      address: decodeProcNetAddress(address, bigEndian) ?? records.fail(`invalid address ${address}`),
      port: parseInt(port, 16),
      uid: records.number(uid),
      user: userNameOf(accounts.get(uid), uid),
      pid: pid === undefined ? null : records.number(pid),
      command: pid === undefined ? null : commandLine(texts.get(procCmdlinePath(pid))),
      ...(age !== null && { startedSecondsAgo: age }),
      ...(acceptQueue > 0 && { acceptQueue }),
    };
  });
}

const splitOnce = (text: string): readonly [string, string] => {
  const at = text.indexOf(' ');
  return at < 0 ? [text, ''] : [text.slice(0, at), text.slice(at + 1)];
};

/** Falls back to the uid, because the host may not know users that come from a directory service. */
const userNameOf = (name: string | undefined, uid: string): string => (name === undefined || name === '' ? `uid ${uid}` : name);

/** Maps uid to user name, from lines in /etc/passwd format. */
export function parseUserNamesByUid(records: ParsedScriptOutput): ReadonlyMap<string, string> {
  const lines = records.of('accounts').flatMap(({ block }) => (block?.toString('utf8') ?? '').split('\n'));
  return new Map(lines.map((line) => line.split(':')).map(([name = '', , uid = '']) => [uid, name]));
}

/** Enough of a command line to identify the process that holds a port. */
const MAX_COMMAND_BYTES = 300;

/** The kernel terminates each argument with a NUL. */
function commandLine(bytes: Buffer | undefined): string | null {
  const text = bytes?.toString('utf8', 0, MAX_COMMAND_BYTES).replaceAll('\0', ' ').trim() ?? '';
  return text === '' ? null : text;
}

/** Decodes a /proc/net address; null if invalid. IPv4-mapped IPv6 addresses are returned as IPv4. */
export function decodeProcNetAddress(hex: string, bigEndian: boolean): string | null {
  if (!/^([0-9A-F]{8}|[0-9A-F]{32})$/.test(hex)) return null;
  const bytes = Buffer.from(hex, 'hex');
  if (!bigEndian) bytes.swap32();
  if (bytes.length === 4) return bytes.join('.');
  if (bytes.subarray(0, 12).equals(IPV4_MAPPED_PREFIX)) return bytes.subarray(12).join('.');
  const groups = Array.from({ length: 8 }, (_, i) => bytes.readUInt16BE(2 * i).toString(16)).join(':');
  // URL produces the canonical short form (RFC 5952) that other tools print.
  return new URL(`http://[${groups}]/`).hostname.slice(1, -1);
}

const IPV4_MAPPED_PREFIX = Buffer.from('00000000000000000000ffff', 'hex');
