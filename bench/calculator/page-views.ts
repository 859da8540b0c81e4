// Generates page views in the format of the article's producer, and their expected totals.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { text } from 'node:stream/consumers';
import type { Machine } from './machine.js';
import { recount, type PageSum } from '../../test/support/clients/recount.js';

const PAGES = 100;

/** Deterministic for a given seed. */
export function pageViews(count: number, seed = 42): readonly string[] {
  let state = seed;
  const random = (): number => (state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0) / 2 ** 32;
  const upTo = (max: number): number => Math.floor(random() * max);
  return Array.from({ length: count }, () => `page${upTo(PAGES) + 1}|${upTo(5) + 1}|${float(random() * 10)}|${upTo(3) - 1}`);
}

/** Formats a float as Java does: `4.0781255`, `5.0`, `9.5E-4`. */
function float(value: number): string {
  const single = Math.fround(value);
  const digits = [1, 2, 3, 4, 5, 6, 7, 8].find((count) => Math.fround(Number(single.toPrecision(count))) === single) ?? 9;
  const short = Number(single.toPrecision(digits));
  if (short !== 0 && short < 1e-3) return short.toExponential().replace('e', 'E');
  return Number.isInteger(short) ? `${short}.0` : String(short);
}

/** Expected totals if every line is produced `times` times. */
export const totals = (lines: readonly string[], times: number): ReadonlyMap<string, PageSum> =>
  new Map(
    recount(lines).map(({ page, records, clicks, stay, likes }) => {
      const micros = BigInt(Math.round(stay * 1e6)) * BigInt(times);
      return [page, { page, records: records * times, clicks: clicks * times, stay: Number(micros) / 1e6, likes: likes * times }];
    }),
  );

const FLAGS = [
  'linger.ms=20',
  'batch.num.messages=100000',
  'queue.buffering.max.messages=1000000',
  'topic.request.required.acks=-1',
].flatMap((flag) => ['-X', flag]);

/** Produces every line `times` times with kcat, which exits with 0 only if all records were acknowledged. */
export async function fill({ broker, generation }: Machine, topic: string, lines: readonly string[], times: number): Promise<void> {
  const child = spawn('kcat', ['-P', '-b', broker, '-t', topic, ...generation.kcat, ...FLAGS], { stdio: ['pipe', 'ignore', 'pipe'] });
  const ended = once(child, 'close');
  const stderr = text(child.stderr);
  const all = Buffer.from(lines.map((line) => `${line}\n`).join(''));
  // If kcat exits early, its stderr is more useful than the pipe error.
  await pipeline(Readable.from(Array.from({ length: times }, () => all)), child.stdin).catch(() => undefined);
  await ended;
  if (child.exitCode !== 0) throw new Error(`kcat: exit ${child.exitCode ?? ''}: ${await stderr}`);
}
