// Fuzz tests for archive inspection. The bytes of an archive are passed as Latin-1 text.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { inspectArchive } from '../../../../src/bundle/archive/inspection.js';
import { kafkaProduct } from '../../../../src/bundle/products/kafka.js';
import { FUZZ_TIMEOUT_MS } from '../../../support/fuzz/fuzz-limits.js';
import { fuzzTextParser } from '../../../support/fuzz/fuzz-text.js';
import { BYTES, EXPECTED, GOOD, scratch, tarOf } from '../archives.js';

it.each([
  ['tar', tarOf(GOOD)],
  ['tar.gz', BYTES],
])('a corrupted %s file yields a result or one clear error', { timeout: FUZZ_TIMEOUT_MS }, async (_, valid) => {
  const path = join(scratch(), 'archive');
  const inspect = async (text: string): Promise<void> => {
    writeFileSync(path, Buffer.from(text, 'latin1'));
    expect(await inspectArchive(kafkaProduct, path, EXPECTED)).toMatchObject({ name: 'kafka' });
  };
  await fuzzTextParser([valid.toString('latin1')], inspect, { runs: 30 });
});
