// Kafka 4 with TLS and SASL on fresh hosts: a first provision against a minimal script, and a no-op provision against the SSH baseline.
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, it } from 'vitest';
import { bedAvailable } from '../test/support/bed/bed.js';
import { runInterleaved, printFigures, SHORT_RUN_FACTOR } from './figures.js';
import { assertExitCode, FreshHosts } from './fresh-hosts.js';

const ROUNDS = Number(process.env['FAMS_OPS_BENCH_ROUNDS'] ?? 3);
const BY_HAND = fileURLToPath(new URL('by-hand-4.sh', import.meta.url));
const available = bedAvailable();
if (!available.ok) console.log(`skipped: ${available.reason}`);

describe.skipIf(!available.ok)('Kafka 4 on 3 hosts', () => {
  let fresh: FreshHosts;

  beforeAll(async () => {
    fresh = await FreshHosts.start([1, 2, 3], '--kafka', '4');
  });
  afterAll(async () => {
    await fresh.bed.stop();
  });

  it('provisions a cluster on empty hosts', async () => {
    const figures = await runInterleaved(fresh.firstProvision(BY_HAND, fresh.archive()), ROUNDS);
    printFigures('First provision of Kafka 4 with TLS and SASL on 3 hosts, software cached', figures);
  });

  it('provisions hosts that are already up to date', async () => {
    assertExitCode(await fresh.fams.run('provision'));
    const again = async (): ReturnType<typeof runInterleaved> => runInterleaved(fresh.nothingToChange(), SHORT_RUN_FACTOR * ROUNDS);
    printFigures('No-op provision of Kafka 4 on 3 hosts, in the first minute', await again());
    // The brokers need some client traffic before they have JIT-compiled the authentication code.
    printFigures('The same a minute later', await again());
  });
});
