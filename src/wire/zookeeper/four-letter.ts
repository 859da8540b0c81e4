// Sends ZooKeeper four-letter-word commands and parses the responses. Each needs its own connection, which the server then closes.
import type { Duplex } from 'node:stream';
import type { ZooKeeperStatus } from '../../model/observed.js';
import { connectWithDeadline, CHECK_ZOOKEEPER_REMEDY, requestFailedError, type ConnectionFactory, type RequestOptions } from '../dial.js';

/** Far larger than the response to even `dump` or `cons` on a busy ZooKeeper server. */
const MAX_RESPONSE_BYTES = 16 << 20;

/** @throws AppError WIRE_FAILED if the response is empty or incomplete */
export async function sendFourLetterWord(dial: ConnectionFactory, word: string, options: RequestOptions): Promise<string> {
  const chunks: Buffer[] = [];
  const detail = (): string => `connected, received ${JSON.stringify(Buffer.concat(chunks).toString('utf8').slice(-200))}`;
  const wait = { what: `response to ${word}`, detail, todo: CHECK_ZOOKEEPER_REMEDY };
  await connectWithDeadline(dial, options, wait, (stream) => readToEnd(stream, word, chunks));
  if (chunks.length === 0)
    throw requestFailedError(options.host, `ZooKeeper closed the connection without responding to ${word}`, CHECK_ZOOKEEPER_REMEDY);
  return Buffer.concat(chunks).toString('utf8');
}

/** @throws AppError WIRE_FAILED if any of the commands gets no response */
export async function fetchZooKeeperStatus(dial: ConnectionFactory, options: RequestOptions): Promise<ZooKeeperStatus> {
  const responses = await Promise.all(ZOOKEEPER_STATUS_COMMANDS.map((word) => sendFourLetterWord(dial, word, options)));
  return parseZooKeeperStatus(
    Object.fromEntries(ZOOKEEPER_STATUS_COMMANDS.map((word, i) => [word, responses[i] ?? ''])) as Record<ZooKeeperStatusCommand, string>,
  );
}

function readToEnd(stream: Duplex, word: string, into: Buffer[]): Promise<void> {
  return new Promise((resolve, reject) => {
    let size = 0;
    stream.on('data', (chunk: Buffer) => {
      into.push(chunk);
      size += chunk.length;
      if (size > MAX_RESPONSE_BYTES) reject(new Error(`the response exceeds ${MAX_RESPONSE_BYTES} bytes`));
    });
    stream.once('end', () => {
      stream.destroy();
      resolve();
    });
    // A connection reset may have truncated the response, so treat it as a failure.
    stream.on('error', reject);
    stream.once('close', () => reject(new Error('the connection was lost')));
    stream.write(word);
  });
}

export const ZOOKEEPER_STATUS_COMMANDS = ['ruok', 'srvr', 'mntr', 'conf', 'isro'] as const;
export type ZooKeeperStatusCommand = (typeof ZOOKEEPER_STATUS_COMMANDS)[number];

const MODES = ['leader', 'follower', 'observer', 'standalone'] as const;
const NOT_SERVING = 'This ZooKeeper instance is not currently serving requests';
/** Since 3.4.10 a command can be disabled: `mntr is not executed because it is not in the whitelist.` */
const NOT_WHITELISTED = /^\w{4} is not executed because it is not in the whitelist\.?$/;

/** Returns the server's "not serving" or "not in the whitelist" notice; null for a normal response. */
export function parseFourLetterWordError(response: string): string | null {
  const text = response.trim();
  return text === NOT_SERVING || NOT_WHITELISTED.test(text) ? text : null;
}

export function parseSrvr(response: string): Pick<ZooKeeperStatus, 'mode' | 'version' | 'zxid'> {
  const field = (name: string): string | null => new RegExp(`^${name}: *(.+)$`, 'm').exec(response)?.[1]?.trim() ?? null;
  const [mode, zxid] = [field('Mode'), field('Zxid')];
  return {
    mode: MODES.find((candidate) => candidate === mode) ?? null,
    version: field('Zookeeper version'),
    zxid: zxid !== null && /^0x[0-9a-f]{1,16}$/.test(zxid) ? zxid : null,
  };
}

export function parseMntr(response: string): Readonly<Record<string, string>> {
  return parsePairs(response, '\t');
}

export function parseZooKeeperConf(response: string): Readonly<Record<string, string>> {
  return parsePairs(response, '=');
}

/** The response is `rw` or `ro`, or `null` if the server is not serving requests. */
function parseIsro(response: string): boolean | null {
  const word = response.trim();
  return word === 'rw' ? true : word === 'ro' ? false : null;
}

/** `imok` does not imply that the server is serving requests; check `mode` for that. */
export function parseZooKeeperStatus(responses: Readonly<Record<ZooKeeperStatusCommand, string>>): ZooKeeperStatus {
  const notice = ZOOKEEPER_STATUS_COMMANDS.map((word) => parseFourLetterWordError(responses[word])).find((text) => text !== null) ?? null;
  return {
    ruok: responses.ruok.trim() === 'imok',
    ...parseSrvr(responses.srvr),
    mntr: parseMntr(responses.mntr),
    conf: parseZooKeeperConf(responses.conf),
    writable: parseIsro(responses.isro),
    sentence: notice,
    refused: ZOOKEEPER_STATUS_COMMANDS.filter((word) => NOT_WHITELISTED.test(responses[word].trim())),
  };
}

function parsePairs(response: string, separator: string): Readonly<Record<string, string>> {
  if (parseFourLetterWordError(response) !== null) return {};
  const lines = response.split('\n').map((line) => [line.indexOf(separator), line.trimEnd()] as const);
  return Object.fromEntries(lines.filter(([at]) => at > 0).map(([at, line]) => [line.slice(0, at).trim(), line.slice(at + 1).trim()]));
}
