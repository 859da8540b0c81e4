import { describe, expect, it } from 'vitest';
import { parseInventory } from '../../../src/inventory/parse.js';
import type { DeploymentTier } from '../../../src/model/component.js';
import { formatAppliedInventories, parseAppliedInventories, type AppliedInventory } from '../../../src/plan/applied-inventories.js';
import { inventoryVersionOf } from '../../../src/plan/inventory-digest.js';
import { componentSpecs } from '../../../src/registry/specs.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { Random } from '../../world/random.js';
import { standingOf } from '../../../src/plan/inventory-standing.js';

const INVENTORY = `cluster: fams
ssh: { user: fams }
hosts: [10.0.0.1, 10.0.0.2, 10.0.0.3]
kafka: { version: 4.4.0 }
topics: [{ name: orders, config: { retention.ms: 2592000000 } }, { name: user-behavior-topic }]
users: [{ name: shop, read: [orders, clicks], passwordFile: secrets/shop.txt }]
`;

function digestOf(text: string, directory = '/home/alice', tier: DeploymentTier = 'storage'): string {
  const { cluster } = parseInventory(text, `${directory}/fams.yaml`, { home: directory, specs: componentSpecs });
  return inventoryVersionOf(tier, resolveClusterFromInventory(cluster)).digest;
}

describe('the digest of an inventory', () => {
  it("ignores comments, formatting, units, order, the path and the operator's key", () => {
    const other = `# Ours
kafka:
  version: "4.4.0"
users:
  - passwordFile: ./secrets/shop.txt
    read: [clicks, orders]
    name: shop
topics:
  - name: user-behavior-topic
  - { name: orders, config: { retention.ms: 30d } }
hosts: [10.0.0.1, 10.0.0.2, 10.0.0.3]
ssh: { user: fams, identityFile: ~/.ssh/bob }
cluster: fams
`;
    expect(digestOf(other.replaceAll('\n', '\r\n'), '/builds/17')).toBe(digestOf(INVENTORY));
  });

  it.each([
    ['2592000000', '2592000'],
    ['[orders, clicks]', '[orders]'],
    ['4.4.0 }', '4.4.0, heap: 3g }'],
    [', 10.0.0.3]', ', 10.0.0.4]'],
  ])('changes with %s', (from, to) => {
    expect(digestOf(INVENTORY.replace(from, to))).not.toBe(digestOf(INVENTORY));
  });

  it('is the one that fams-ops 0.8.0 has recorded', () => {
    expect([digestOf(INVENTORY), digestOf(INVENTORY, '/home/alice', 'streaming')]).toEqual([
      '748e923117be2debf8b745f0dcef06540b7b8e084838bc06e22c9bd921fb9e13',
      '6e0a7c6e46c74c1fec0a4c3f7b858c9cefcaa3abee9a941795d2fd9bfec5303e',
    ]);
  });

  it('keeps the tiers apart', () => {
    const streaming = `${INVENTORY}streaming: { calculator: { top: 3 } }\n`;
    expect(digestOf(streaming)).toBe(digestOf(INVENTORY));
    expect(digestOf(streaming, '/home/alice', 'streaming')).not.toBe(digestOf(INVENTORY, '/home/alice', 'streaming'));
  });
});

describe('the list of applied inventories', () => {
  it('survives its file, and knows who came last', () => {
    const random = new Random(80);
    let applied: readonly AppliedInventory[] = [];
    const seen = new Set<string>();
    const { cluster } = parseInventory(INVENTORY, 'fams.yaml', { home: '/', specs: componentSpecs });
    for (let i = 0; i < 300; i += 1) {
      const digest = String(random.between(1, 40));
      // The clock jumps, and must not decide.
      const entry = { tier: 'storage', digest, at: new Date(random.between(0, 1e9)).toISOString(), by: `"user"\n${i}@desk` } as const;
      applied = parseAppliedInventories(formatAppliedInventories(applied, entry));
      seen.add(digest);
      const asked = String(random.between(1, 40));
      const expected = asked === digest ? { kind: 'applied' } : seen.has(asked) ? { kind: 'stale', by: entry } : { kind: 'new' };
      expect(standingOf({ cluster, digest: asked, parts: () => [] }, applied, { id: 'desk', git: null })).toMatchObject(expected);
    }
  });

  it.each(['', '{"format":1,"applied":[{"tier":"storage"', '{"format":2,"applied":[]}', '{"format":1,"applied":[null,{"digest":1}]}'])(
    'is empty if the file is %j',
    (text) => expect(parseAppliedInventories(text)).toEqual([]),
  );
});
