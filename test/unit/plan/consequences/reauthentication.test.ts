// The plan says when the SASL clients of an existing cluster start to log in again.
import { expect, it } from 'vitest';
import { parseInventory } from '../../../../src/inventory/parse.js';
import type { FactsByHost } from '../../../../src/model/facts.js';
import type { Action } from '../../../../src/model/plan/action.js';
import type { ResolvedCluster } from '../../../../src/model/resolved.js';
import { effectsOf } from '../../../../src/plan/consequences/effects.js';
import { componentSpecs } from '../../../../src/registry/specs.js';
import { resolveClusterFromInventory } from '../../../../src/run/assumed.js';
import { fresh, provisioned } from '../../../support/fixtures/facts.js';

function resolve(config: string): ResolvedCluster {
  const text = `cluster: fams\nhosts: [a]\nstreaming: false\nusers: [{ name: shop }]\nkafka: { version: 4.4.0, config: { ${config} } }`;
  return resolveClusterFromInventory(parseInventory(text, 'fams.yaml', { home: '/', specs: componentSpecs }).cluster);
}

function warnings(resolved: ResolvedCluster, facts: FactsByHost): readonly string[] {
  const actions = resolved.placed
    .flatMap(({ layout }) => layout.files)
    .map((file): Action => ({ ...file, id: file.path, host: 'a', component: 'kafka', kind: 'file', summary: '', risks: [] }));
  return effectsOf(actions, { resolved, facts, metadata: { ok: false, reason: 'not read' } }).consequences.map(({ text }) => text);
}

it('warns only when existing brokers get the limit', () => {
  const [on, off] = [resolve(''), resolve('connections.max.reauth.ms: 0')];
  expect(warnings(on, provisioned(off))).toEqual([expect.stringContaining('log in again every 60 min')]);
  expect([warnings(on, provisioned(on)), warnings(off, provisioned(off)), warnings(on, fresh(on))]).toEqual([[], [], []]);
});
