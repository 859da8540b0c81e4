// What the inventory declares but no run has applied is a warning, and hides no loss.
import { expect, it } from 'vitest';
import { kafkaTopics } from '../../../src/kafka/checks/topics.js';
import type { FactsByHost } from '../../../src/model/facts.js';
import type { ResolvedCluster } from '../../../src/model/resolved.js';
import { appliedInventoriesPath, formatAppliedInventories } from '../../../src/plan/applied-inventories.js';
import { declarationsOf, unprovisionedOf, withoutRoles } from '../../../src/plan/declarations.js';
import { inventoryVersionOf } from '../../../src/plan/inventory-digest.js';
import { healthy, hostFacts, reportsOf, resolvedCluster, topic } from '../../support/fixtures/evidence.js';
import { fileOf } from '../../support/fixtures/facts.js';

const provisioned = resolvedCluster({ topics: [topic('orders'), topic('payments')] });

/** Of n1 and n2. @param hasDeclarations false for the record of 0.10.0 */
function factsOf(hasDeclarations: boolean): FactsByHost {
  const { cluster } = provisioned;
  const origin = { id: 'a', ...(hasDeclarations && { declared: declarationsOf('storage', cluster) }) };
  const text = formatAppliedInventories([], {
    tier: 'storage',
    digest: inventoryVersionOf('storage', provisioned).digest,
    at: '',
    by: '',
    origin,
  });
  return new Map(
    cluster.hosts
      .slice(0, 2)
      .map((host) => [
        host.name,
        { ...hostFacts(provisioned, host.name), files: { [appliedInventoriesPath(cluster, host)]: fileOf(text, 0o600) } },
      ]),
  );
}

async function topicFindings(edited: ResolvedCluster, existing: readonly string[], hasDeclarations = true): Promise<readonly string[]> {
  const unprovisioned = await unprovisionedOf(edited, factsOf(hasDeclarations), () => Promise.resolve(existing));
  const evidence = healthy(resolvedCluster({ topics: existing.map((name) => topic(name)) }));
  return reportsOf(kafkaTopics, evidence, { ...edited, ...(unprovisioned && { unprovisioned }) }).map(
    ({ status, target, fix }) => `${status} ${target}${fix.includes('restore') ? ' restore' : ''}`,
  );
}

const withNewTopic = resolvedCluster({ topics: ['orders', 'payments', 'fresh'].map((name) => topic(name)) });

it.each([true, false])('tells a new topic from a deleted one; the record has the declarations: %s', async (hasDeclarations) => {
  expect(await topicFindings(withNewTopic, ['orders', 'payments'], hasDeclarations)).toEqual(['warn fresh']);
  expect(await topicFindings(provisioned, ['orders'], hasDeclarations)).toEqual(['crit payments restore']);
  expect(await topicFindings(withNewTopic, ['orders'], hasDeclarations)).toContain('crit payments restore');
});

it('calls no topic lost after a first provision that has created none', async () => {
  const newTopicsWith = async (...existing: readonly string[]) =>
    (await unprovisionedOf(provisioned, new Map(), () => Promise.resolve(existing)))?.newTopics;
  expect(await newTopicsWith()).toContain('orders');
  expect(await newTopicsWith('payments')).toBeUndefined();
});

it('only warns of partitions that are yet to be added', async () => {
  const edited = resolvedCluster({ topics: [topic('orders', 6), topic('payments', 6)] });
  expect(await topicFindings(edited, ['orders'])).toEqual(['warn orders', 'crit payments restore']);
});

it('leaves out a new host, but not a lost one', async () => {
  const edited = resolvedCluster({ hosts: 4, topics: provisioned.cluster.topics });
  const { roles = [] } = (await unprovisionedOf(edited, factsOf(true), () => Promise.resolve([]))) ?? {};
  expect(withoutRoles(edited.cluster, roles).hosts.map(({ name }) => name)).toEqual(['n1', 'n2', 'n3']);
});
