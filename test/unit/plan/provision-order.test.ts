// The order of the stages of provision, whichever code contributes them.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Stage } from '../../../src/model/plan/action.js';
import { inProvisionOrder, placeStages, PROVISION_ORDER, type ProvisionPlace } from '../../../src/plan/provision-order.js';

const stage = (id: string): Stage => ({ id, title: id, actions: [], width: 'all', after: [], late: 'it is planned during the run' });

const ordered = (places: readonly ProvisionPlace[]): readonly ProvisionPlace[] =>
  inProvisionOrder(places.flatMap((place) => placeStages(place, [stage(place)]))).map(({ place }) => place);

it.each<[rule: string, ...places: ProvisionPlace[]]>([
  ['a writer is denied before it is allowed', 'block-writes', 'block-writes-late', 'users', 'clients', 'connectors'],
  ['a stopped standby starts before it denies writes', 'start', 'topics', 'block-writes-late'],
  ['secrets are written after their directory exists, and before a service starts', 'prepare', 'secrets', 'start', 'clients'],
  ['a client starts after its topics and ACLs exist', 'topics', 'users', 'clients'],
  ['a connector that crashes the workers is paused before they must be ready', 'halt-connectors', 'clients', 'connectors', 'mirror'],
  ['a partition has its new replicas before its only broker restarts', 'start', 'add-replicas-first', 'restart-brokers'],
  ['leaders are elected after everything that moves them', 'restart-brokers', 'add-replicas', 'remove-replicas', 'leaders'],
])('%s', async (_rule, ...places) => {
  await fc.assert(
    fc.property(fc.shuffledSubarray(places, { minLength: places.length }), (contributed) => {
      expect(ordered(contributed)).toEqual(places);
    }),
    { seed: 1 },
  );
});

it('denies writes first and finalizes last', () => {
  const all = ordered(PROVISION_ORDER.toReversed());
  expect([all[0], all.at(-1)]).toEqual(['block-writes', 'finalize']);
});

it('keeps the order of the stages at one place, and leaves out those with nothing to do', () => {
  const empty: Stage = { id: 'empty', title: '', actions: [], width: 'all', after: [] };
  const stages = [...placeStages('start', [stage('b'), empty, stage('a')]), ...placeStages('prepare', [stage('c')])];
  expect(inProvisionOrder(stages).map(({ id }) => id)).toEqual(['c', 'b', 'a']);
});
