// Line splitting and rate limiting for the producer's input, and parsing of its summary line.
import { describe, expect, it, vi } from 'vitest';
import { parseProducerSummary } from '../../../../../src/features/streaming/flows/feed/summary.js';
import { limitLineRate, normalizeNewlines, chunkAtLineEnds } from '../../../../../src/features/streaming/flows/feed/lines.js';

async function* source(chunks: readonly string[], failure?: Error): AsyncGenerator<Uint8Array> {
  for (const piece of chunks) yield await Promise.resolve(Buffer.from(piece));
  if (failure !== undefined) throw failure;
}

async function collect(blocks: AsyncIterable<Uint8Array>): Promise<{ readonly blocks: readonly string[]; readonly failure: unknown }> {
  const found: string[] = [];
  try {
    for await (const block of blocks) found.push(Buffer.from(block).toString());
    return { blocks: found, failure: null };
  } catch (failure) {
    return { blocks: found, failure };
  }
}

describe('input lines', () => {
  it('stay intact at any chunk boundary, and the last one needs no newline', async () => {
    const text = 'a|1|1|1\n\nbü|2|2|0\r\nc|3|3|-1';
    const bytes = Buffer.from(text);
    for (let i = 1; i < bytes.length; i += 1) {
      const chunks = [bytes.subarray(0, i), bytes.subarray(i)];
      const { blocks } = await collect(chunkAtLineEnds(source([])));
      expect(blocks).toEqual([]);
      async function* cut(): AsyncGenerator<Uint8Array> {
        for (const piece of chunks) yield await Promise.resolve(piece);
      }
      const found = await collect(chunkAtLineEnds(cut()));
      expect(found.blocks.join('')).toBe(text);
      expect(found.blocks.slice(0, -1).every((block) => block.endsWith('\n'))).toBe(true);
    }
  });

  it('exclude the incomplete line when the source fails', async () => {
    const failure = new Error('gone');
    expect(await collect(chunkAtLineEnds(source(['a|1|1|1\nb|1|1|', '-'], failure)))).toEqual({ blocks: ['a|1|1|1\n'], failure });
  });

  it('are truncated at 1 MiB without affecting the following lines', async () => {
    const { blocks } = await collect(
      chunkAtLineEnds(source(['a|1|1|1\n', ...Array.from({ length: 30 }, () => 'x'.repeat(100_000)), 'x\nb|1|1|1\n'])),
    );
    const lines = blocks.join('').split('\n');
    expect(lines).toEqual(['a|1|1|1', 'x'.repeat(1 << 20), 'b|1|1|1', '']);
  });

  it.each(['\n', '\r\n', '\r'])('end with LF when the source uses %j', async (end) => {
    const chunks = Array.from(`a${end}${end}b${end}c`);
    expect((await collect(normalizeNewlines(source(chunks)))).blocks.join('')).toBe('a\n\nb\nc');
  });
});

describe('the rate limit', () => {
  it('applies across blocks', async () => {
    // The clock advances only when a block arrives. It stands still after line 4, which leaves one line of that second for the next block.
    let now = 0;
    vi.spyOn(performance, 'now').mockImplementation(() => now);
    const blocks: string[] = [];
    const limit = { perSecond: 2, signal: new AbortController().signal };
    for await (const block of limitLineRate(source(['1\n2\n3\n4\n', '5\n6\n7']), limit)) {
      blocks.push(`${now}: ${Buffer.from(block).toString()}`);
      if (blocks.length !== 3) now += 1000;
    }
    expect(blocks).toEqual(['0: 1\n', '1000: 2\n3\n', '2000: 4\n', '2000: 5\n', '3000: 6\n7']);
  });

  it('yields nothing after an abort', async () => {
    const abort = new AbortController();
    const found: string[] = [];
    for await (const block of limitLineRate(source(['1\n2\n3\n', '4\n']), { perSecond: 1, signal: abort.signal })) {
      found.push(Buffer.from(block).toString());
      abort.abort();
    }
    expect(found).toEqual(['1\n']);
    expect((await collect(limitLineRate(source(['1\n']), { perSecond: null, signal: abort.signal }))).blocks).toEqual([]);
  });
});

it("parses the counts in the producer's last line", () => {
  expect(parseProducerSummary('sent 3, acknowledged 2, failed 1, malformed 4, blank 2 (no leader)\n')).toEqual({
    sent: 3,
    acknowledged: 2,
    failed: 1,
    unanswered: 0,
    malformed: 4,
    lines: 9,
  });
  expect(
    parseProducerSummary('x\nstopped after line 9: sent 9, acknowledged 5, failed 1, unanswered 3, malformed 0, blank 0'),
  ).toMatchObject({
    unanswered: 3,
  });
  expect(parseProducerSummary('cannot read the settings')).toBeNull();
  expect(parseProducerSummary('')).toBeNull();
});
