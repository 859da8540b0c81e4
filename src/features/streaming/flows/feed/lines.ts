import { systemClock } from '../../../../util/clock.js';

const NEWLINE = 0x0a;
const RETURN = 0x0d;
const NUL = 0x00;
/** Input lines longer than this are truncated; the producer then counts them as malformed. */
const MAX_LINE_BYTES = 1 << 20;
/** Interval between batches when the rate is limited. */
const TICK_MS = 50;

/**
 * Converts CRLF and CR (classic Mac) line endings to LF, and drops NUL bytes at the start of a line. A log that was truncated while a
 * process held it open starts with a run of NULs as long as its old content, directly followed by the next line.
 */
export async function* normalizeNewlines(source: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  // Treat the start of the input as the start of a line, so that leading NUL bytes are dropped.
  let last = NEWLINE;
  for await (const chunk of source) {
    if (last !== RETURN && !chunk.includes(RETURN) && !chunk.includes(NUL)) {
      yield chunk;
      last = chunk.at(-1) ?? last;
      continue;
    }
    const out = Buffer.allocUnsafe(chunk.length);
    let length = 0;
    for (const byte of chunk) {
      if (byte === NUL && (last === NEWLINE || last === RETURN)) continue;
      if (byte !== NEWLINE || last !== RETURN) out[length++] = byte === RETURN ? NEWLINE : byte;
      last = byte;
    }
    if (length > 0) yield out.subarray(0, length);
  }
}

/** Yields whole lines. An unterminated last line is kept at EOF, but dropped on error or early close because it may be truncated. */
export async function* chunkAtLineEnds(source: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let rest = Buffer.alloc(0);
  let isTruncated = false;
  for await (const chunk of source) {
    const from = isTruncated ? chunk.indexOf(NEWLINE) + 1 : 0;
    if (isTruncated && from === 0) continue;
    isTruncated = false;
    const all = Buffer.concat([rest, chunk.subarray(from)]);
    const end = all.lastIndexOf(NEWLINE) + 1;
    if (end > 0) yield all.subarray(0, end);
    isTruncated = all.length - end > MAX_LINE_BYTES;
    if (isTruncated) yield Buffer.concat([all.subarray(end, end + MAX_LINE_BYTES), Buffer.of(NEWLINE)]);
    rest = isTruncated ? Buffer.alloc(0) : Buffer.from(all.subarray(end));
  }
  if (rest.length > 0) yield rest;
}

interface RateLimit {
  /** Lines per second; null for no limit. */
  readonly perSecond: number | null;
  readonly signal: AbortSignal;
}

/** Limits the rate locally instead of on the host, so that no lines are still in flight when the user interrupts. */
export async function* limitLineRate(blocks: AsyncIterable<Uint8Array>, { perSecond, signal }: RateLimit): AsyncGenerator<Uint8Array> {
  let startedAt: number | null = null;
  let sent = 0;
  for await (const block of blocks) {
    if (perSecond === null) {
      if (signal.aborted) return;
      yield block;
      continue;
    }
    startedAt ??= performance.now();
    let at = 0;
    while (at < block.length) {
      if (signal.aborted) return;
      const due = Math.floor(((performance.now() - startedAt) / 1000) * perSecond) + 1;
      const end = skipLines(block, at, due - sent);
      if (end.lines > 0) {
        yield block.subarray(at, end.at);
        sent += end.lines;
        at = end.at;
      }
      if (at < block.length) await systemClock.sleep(TICK_MS, signal);
    }
  }
}

function skipLines(block: Uint8Array, from: number, maxLines: number): { readonly at: number; readonly lines: number } {
  let at = from;
  let lines = 0;
  while (lines < maxLines && at < block.length) {
    const newline = block.indexOf(NEWLINE, at);
    at = newline < 0 ? block.length : newline + 1;
    lines += 1;
  }
  return { at, lines };
}
