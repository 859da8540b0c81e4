// The manual's first application, and an independent count of what it must write.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Fams } from '../bed/fams.js';
import type { TestInventory } from '../bed/inventory.js';
import type { Kcat } from '../clients/kcat.js';
import { waitUntil } from '../runner/wait-until.js';

const PAGE = readFileSync(new URL('../../../docs/applications.md', import.meta.url), 'utf8');

export const TOTALS_SCRIPT = /^```python\n(.*?)^```$/ms.exec(PAGE)?.[1] ?? '';

export const TOTALS = { name: 'totals', file: 'jobs/totals.py', args: ['orders', 'totals'], user: 'etl' };

export const TOTALS_INVENTORY: TestInventory = {
  access: 'closed',
  streaming: false,
  topics: [
    { name: 'orders', partitions: 3 },
    { name: 'totals', partitions: 1 },
  ],
  users: [{ name: 'etl', read: ['orders'], write: ['totals'] }],
  applications: [TOTALS],
};

export function writeBesideInventory({ inventory }: Fams, path: string, text: string): void {
  const file = join(dirname(inventory), path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

export const sendOrders = (kcat: Kcat, count = 300): Promise<void> =>
  kcat.produceKeyed(
    'orders',
    Array.from({ length: count }, (_, i) => `key${i % 7}:${i}`),
  );

const inOrder = (counts: ReadonlyMap<string | null, number>): string =>
  [...counts]
    .map((entry) => entry.join('='))
    .toSorted()
    .join();

/** Sends more orders, and waits until the last total of each key equals kcat's count. */
export async function expectExactTotals(kcat: Kcat): Promise<void> {
  await sendOrders(kcat);
  const expected = new Map<string | null, number>();
  for (const { key } of await kcat.records('orders')) expected.set(key, (expected.get(key) ?? 0) + 1);
  await waitUntil(`the totals ${inOrder(expected)}`, 300_000, async () => {
    const written = inOrder(new Map((await kcat.records('totals')).map(({ key, payload }) => [key, Number(payload)])));
    return written === inOrder(expected) || written;
  });
}
