// The CDS archives that fams-ops writes on a host. The test bed's own archive is in test/testbed/cds.sh.
import { Faults } from '../faults/faults.js';
import { waitUntil } from '../runner/wait-until.js';
import type { Bed } from './bed.js';

/** Waits until each running service has had its turn to write an archive. */
export async function waitForCdsDumps(bed: Bed, hosts: readonly number[]): Promise<void> {
  for (const host of hosts)
    await waitUntil(
      `the CDS dumps on host ${host}`,
      900_000,
      async () => (await new Faults(bed).commands(host)).find((line) => line.includes('cds.sh dump')) ?? true,
    );
}
