// The preflight checks of Kafka and of the streaming tier share one start of Java on each host.
import { expect, it } from 'vitest';
import { addPreflightResults, withSharedLimits } from '../../../src/flows/provision/preflight.js';
import { parseInventory } from '../../../src/inventory/parse.js';
import type { LiveCluster } from '../../../src/model/live.js';
import { actionHead } from '../../../src/model/plan/action.js';
import type { HostSession } from '../../../src/model/session.js';
import { componentTierFilter, filterComponents } from '../../../src/plan/component-filter.js';
import { componentSpecs } from '../../../src/registry/specs.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import type { ReconcileDecision } from '../../../src/run/reconcile/reconcile.js';
import { fresh } from '../../support/fixtures/facts.js';
import { readsOf } from '../../support/fixtures/reads.js';
import { JAVA_VERSION_OUTPUT } from '../../support/runner/limits.js';

const HOST = '10.0.0.1';
const INVENTORY = JSON.stringify({ cluster: 'fams', hosts: [HOST], paths: { home: '/home/fams' } });
const TIERS = ['storage', 'streaming'] as const;
const ACTION = { ...actionHead(HOST, 'kafka', 'file', '/a'), summary: 'write /a', path: '/a', text: '', mode: 0o600 };
const DECISION: ReconcileDecision = {
  stages: [{ id: 'files', title: 'Write', actions: [ACTION], width: 'all', after: [] }],
  notes: [],
  refusals: [],
};

function unused(): never {
  throw new Error('not part of this test');
}

/** @returns the heaps that Java was started with, and the tiers that it has failed for */
async function checkBothTiers(startsWith: (heap: string) => boolean): Promise<readonly (readonly string[])[]> {
  const heaps: string[] = [];
  const run: HostSession['run'] = (_, [, heap = '']) => {
    heaps.push(heap);
    const java = startsWith(heap) ? `0\n${JAVA_VERSION_OUTPUT}` : '1\nCould not reserve enough space for object heap';
    return Promise.resolve({ kind: 'exit', code: 0, stdout: `fams-limits 1\nfiles 100000\njava ${java}\n`, stderr: '', truncated: false });
  };
  const session = { host: HOST, label: HOST, lost: undefined, run, put: unused, follow: unused, dial: unused, close: unused };
  const live: LiveCluster = { signal: new AbortController().signal, isReachable: () => true, session: () => session, dial: unused };
  const resolved = resolveClusterFromInventory(
    parseInventory(INVENTORY, '/project/fams.yaml', { home: '/home/operator', specs: componentSpecs }).cluster,
  );
  const facts = fresh(resolved);
  const answers = { reach: new Map(), facts: new Map([...facts].map(([host, value]) => [host, { ok: true, value } as const])) };
  const reads = readsOf(answers, resolved, live);
  const observed = withSharedLimits(DECISION, { resolved, facts, factErrors: new Map(), metadata: { ok: false, reason: '' }, reads });
  const failed: string[] = [];
  for (const tier of TIERS) {
    const scope = filterComponents(resolved, componentTierFilter(componentSpecs, tier));
    const { blockers = [] } = await addPreflightResults(DECISION, scope, observed, true);
    if (blockers.some(({ message }) => message.includes('Java fails to start'))) failed.push(tier);
  }
  return [heaps, failed];
}

it('starts Java once, with the largest heap', async () => {
  expect(await checkBothTiers(() => true)).toEqual([['1g'], []]);
});

it('does not refuse Kafka for a heap that only the streaming tier needs', async () => {
  const [, failed] = await checkBothTiers((heap) => heap !== '1g');
  expect(failed).toEqual(['streaming']);
});
