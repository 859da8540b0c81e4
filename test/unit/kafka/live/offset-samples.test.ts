// Reading offset samples from the hosts; large outputs are gzipped.
import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { readOffsetSamples } from '../../../../src/kafka/live/offset-samples.js';
import type { LiveCluster } from '../../../../src/model/live.js';
import type { HostSession } from '../../../../src/model/session.js';
import { resolvedCluster } from '../../../support/fixtures/evidence.js';

const TEXT = 'until 1060\nring 60\nmarks 1000 2\nx-0 5 1\ny-0 7 2\n@0 .\n@60 1:6:1 2:8:2 .\n';

/** A cluster in which every host prints `stdout`. */
const clusterPrinting = (stdout: string): LiveCluster => ({
  signal: new AbortController().signal,
  isReachable: () => true,
  session: (host) =>
    ({ host, run: () => Promise.resolve({ kind: 'exit', code: 0, stdout, stderr: '', truncated: false }) }) as unknown as HostSession,
  dial: () => Promise.reject(new Error('unexpected dial')),
});

it.each([
  ['plain', TEXT],
  ['gzipped', gzipSync(TEXT).toString('latin1')],
])('reads %s samples', async (_, stdout) => {
  const samples = await readOffsetSamples(resolvedCluster(), clusterPrinting(stdout), '2 days');
  expect([samples.since, samples.until, samples.missing.size]).toEqual([1_000_000, 1_060_000, 0]);
  expect(['x', 'y'].map((topic) => samples.endAt({ topic, partition: 0 }, 1_060_000))).toEqual([6, 8]);
});

it('reports truncated gzip output as missing, with the reason', async () => {
  const { missing, until } = await readOffsetSamples(
    resolvedCluster(),
    clusterPrinting(gzipSync(TEXT).subarray(0, 40).toString('latin1')),
    '2 days',
  );
  expect([missing.size, until]).toEqual([3, null]);
  expect([...missing.values()][0]).toMatch(/unexpected end of file/);
});
