// A plain program that notes each of its starts in its checkpoint, in its working directory and beside its code.
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { writeBesideInventory } from '../../support/applications/totals.js';
import type { Bed } from '../../support/bed/bed.js';
import type { Fams } from '../../support/bed/fams.js';

export const LEDGER = { name: 'ledger', type: 'command' as const, file: 'bin/ledger', args: ['${FAMS_OPS_CHECKPOINT}'] };

const REPORT = '/tmp/ledger';

const script = (version: string): string => `#!/bin/sh -e
for dir in "$1" . "$(dirname "$0")"; do
  echo ${version} >>"$dir/starts"
  xargs <"$dir/starts"
done >${REPORT}
exec sleep 86400
`;

export class Ledger {
  private readonly bed: Bed;
  private readonly fams: Fams;

  constructor(bed: Bed, fams: Fams) {
    [this.bed, this.fams] = [bed, fams];
  }

  write(version: string): void {
    writeBesideInventory(this.fams, LEDGER.file, script(version));
    chmodSync(join(this.bed.home, LEDGER.file), 0o755);
  }

  /** Expects the running program to have found these versions in each of the three places. */
  async expectStarts(...versions: readonly string[]): Promise<void> {
    const read = async (): Promise<string> => (await this.bed.user(1, ['cat', REPORT])).stdout;
    await expect.poll(read, { timeout: 60_000, interval: 1000 }).toBe(`${versions.join(' ')}\n`.repeat(3));
  }
}
