// Empty hosts that replace hosts with data, and the start order of empty quorum members.
import { describe, expect, it } from 'vitest';
import type { HostFacts } from '../../../../src/model/facts.js';
import type { ClusterMetadata, ReadResult } from '../../../../src/model/observed.js';
import { planProvision } from '../../../../src/plan/plan.js';
import { emptyBrokerRefusals, checkBrokerIdNotInUse } from '../../../../src/plan/refusals/empty-brokers.js';
import { clusterFor, fresh, provisioned } from '../../../support/fixtures/facts.js';
import { textOf } from '../../../support/faults/moved-data.js';

const THREE = clusterFor({ hosts: ['10.0.0.1', '10.0.0.2', '10.0.0.3'] });
const LOST = '10.0.0.3';
const state = (isr: readonly number[]) => ({ partition: 0, leader: 0, replicas: [0, 1, 2], isr });
const metadata = (isr: readonly number[] = [0, 1]): ReadResult<ClusterMetadata> => ({
  ok: true,
  value: {
    brokers: [],
    controller: 0,
    controllerEpoch: 1,
    topics: [{ name: 't', partitions: [state(isr)], config: {} }],
    deleting: [],
    reassigning: [],
    electing: [],
  },
});

/** Facts of the provisioned cluster, except that the given hosts are empty. */
const facts = (...emptyHosts: readonly string[]): ReadonlyMap<string, HostFacts> =>
  new Map([...provisioned(THREE)].map(([host, known]) => [host, emptyHosts.includes(host) ? (fresh(THREE).get(host) ?? known) : known]));

const refusal = (from: ReadResult<ClusterMetadata>, replaced: readonly string[] = []): string =>
  textOf(emptyBrokerRefusals(THREE, facts(LOST), from, replaced));

describe('an empty host whose broker has replicas', () => {
  it('is refused until the user declares it replaced', () => {
    expect(refusal(metadata())).toMatch(/^IDENTITY_REFUSED\n[^]*broker 2 is assigned 1 replica[^]*"fams-ops replace 10\.0\.0\.3"/);
    expect(refusal(metadata(), [LOST])).toBe('allowed');
  });

  it('is refused if it was the last in-sync replica, because the other brokers would halt', () => {
    expect(refusal(metadata([2]), [LOST])).toMatch(/^DATA_REFUSED\n[^]*last in-sync replica of 1 partition \(t\/0\)/);
  });

  it('is refused while the replica assignment cannot be read', () => {
    expect(refusal({ ok: false, reason: 'no ZooKeeper server is running' }, [LOST])).toMatch(
      /^NOT_READY\n[^]*"fams-ops start --limit 10\.0\.0\.1,10\.0\.0\.2"/,
    );
  });

  it('is refused while the old host is running with the same broker id', () => {
    const broker = THREE.placed.find(({ instance }) => instance.component === 'kafka' && instance.host.name === LOST);
    const known = metadata();
    if (broker === undefined || !known.ok) throw new Error('there is no such broker');
    const at = (host: string) =>
      textOf(checkBrokerIdNotInUse(broker, { ...known.value, brokers: [{ id: broker.instance.id, host, port: 9092 }] }));
    expect(at('10.0.0.9')).toMatch(/Cannot give broker id 2 to 10\.0\.0\.3: a broker with that id is running at 10\.0\.0\.9/);
    expect(at(LOST)).toBe('allowed');
  });

  it('is allowed if no replicas are assigned', () => {
    const nothing = metadata();
    if (nothing.ok) expect(refusal({ ok: true, value: { ...nothing.value, topics: [] } })).toBe('allowed');
  });
});

describe('an empty ZooKeeper server', () => {
  const stages = (...emptyHosts: readonly string[]) =>
    planProvision(THREE, facts(...emptyHosts), metadata()).stages.filter(({ id }) => id.includes('zookeeper'));

  it('joins once a majority with data is available', () => {
    const [refill, ...rest] = stages(LOST);
    expect(rest).toEqual([]);
    expect(refill).toMatchObject({ id: 'refill:zookeeper', before: [{ component: 'zookeeper', hosts: ['10.0.0.1', '10.0.0.2'] }] });
    expect(refill?.actions.flatMap(({ risks }) => risks)).toEqual([]);
  });

  it('needs --allow quorum if no majority has data, because metadata could be lost', () => {
    const [refill] = stages('10.0.0.2', LOST);
    expect(refill?.actions.flatMap(({ risks }) => risks.map(({ name, lasting }) => [name, lasting]))).toEqual([
      ['quorum', true],
      ['quorum', true],
    ]);
  });
});
