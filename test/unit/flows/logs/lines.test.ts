// Splitting a log stream into lines.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { TRUNCATION_SUFFIX, LogLineSplitter, MAX_LOG_LINE_LENGTH } from '../../../../src/flows/logs/lines.js';
import { cpuTimer } from '../../../support/runner/cpu-time.js';

function linesOf(chunks: readonly Uint8Array[]): string[] {
  const lines: string[] = [];
  const splitter = new LogLineSplitter((line) => lines.push(line));
  for (const chunk of chunks) splitter.add(chunk);
  splitter.end();
  return lines;
}

describe('log lines', () => {
  it('do not depend on chunk boundaries', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: fc.constantFrom('a', '\n', 'é', '页', '\r') }), fc.array(fc.nat(20)), (text, cuts) => {
        const bytes = Buffer.from(text);
        let at = 0;
        const chunks = cuts.map((length) => bytes.subarray(at, (at += length)));
        const expected = text.split('\n');
        if (expected.at(-1) === '') expected.pop();
        expect(linesOf([...chunks, bytes.subarray(at)])).toEqual(expected);
      }),
    );
  });

  it('are truncated with a suffix as soon as they exceed the limit, and emitted once', () => {
    const lines: string[] = [];
    const splitter = new LogLineSplitter((line) => lines.push(line));
    splitter.add(Buffer.from('x'.repeat(MAX_LOG_LINE_LENGTH)));
    expect(lines).toEqual([]);
    splitter.add(Buffer.from('xx'));
    expect(lines).toEqual(['x'.repeat(MAX_LOG_LINE_LENGTH) + TRUNCATION_SUFFIX]);
    splitter.add(Buffer.from('xxx\nnext\n'));
    splitter.end();
    expect(lines.slice(1)).toEqual(['next']);
  });

  it('are split in linear time', () => {
    const chunk = Buffer.alloc(1 << 15, 'x');
    const cpuMs = cpuTimer();
    // 128 MiB without a line break takes minutes if each chunk is concatenated with all previous ones.
    const lines = linesOf(Array.from({ length: 4096 }, () => chunk));
    expect(cpuMs()).toBeLessThan(5000);
    expect(lines).toHaveLength(1);
    expect(lines[0]).toHaveLength(MAX_LOG_LINE_LENGTH + TRUNCATION_SUFFIX.length);
  });
});
