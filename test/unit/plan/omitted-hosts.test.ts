// A host's line is lost from the inventory of a deployed cluster.
import { describe, expect, it } from 'vitest';
import { AppError } from '../../../src/errors/app-error.js';
import type { ClusterMetadata, ReadResult } from '../../../src/model/observed.js';
import { metadataOf } from '../../../src/model/queries/topics.js';
import type { ObservedCluster } from '../../../src/model/resolved.js';
import { omittedBrokerWarnings, omittedHostsOf, withOmittedHosts } from '../../../src/plan/omitted-hosts.js';
import { resolveCluster } from '../../../src/plan/resolve/resolve.js';
import { clusterFor, provisioned } from '../../support/fixtures/facts.js';

const HOSTS = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const UNREAD = { ok: false, reason: 'not read' } as const;

const registered = (...ids: readonly number[]): ReadResult<ClusterMetadata> => {
  const brokers = ids.map((id) => ({ id, host: `10.0.0.${id + 1}`, port: 9092 }));
  return { ok: true, value: metadataOf(brokers, []) };
};

describe.each(['0.8.2.1', '4.4.0'])('Kafka %s', (kafka) => {
  const deployed = provisioned(clusterFor({ hosts: HOSTS, kafka }));
  /** @param machines the deployed host behind each address */
  function observe(hosts: readonly string[], metadata: ReadResult<ClusterMetadata>, machines = hosts): ObservedCluster {
    const { cluster, bundles } = clusterFor({ hosts, kafka });
    const facts = new Map(
      [...deployed].flatMap(([name, host]) => hosts.filter((_, i) => machines[i] === name).map((to) => [to, host] as const)),
    );
    return { resolved: resolveCluster(cluster, bundles, facts), facts, metadata };
  }
  const refused = new AppError('RISK_REFUSED', 'The restart loses the quorum.', { todo: ['Add --allow quorum.'] });

  it.each(HOSTS)('names %s before the refusal that follows from its absence', (lost) => {
    const others = HOSTS.filter((host) => host !== lost);
    const { code, message, todo } = withOmittedHosts(refused, observe(others, registered(0, 1, 2)));
    expect(code).toBe('RISK_REFUSED');
    expect(message).toMatch(
      new RegExp(`^The inventory lacks a host of this cluster: ${lost} .*broker ${HOSTS.indexOf(lost)}\\)\\. The restart`),
    );
    expect(todo).toEqual([expect.stringMatching(new RegExp(`back under hosts.*${lost}`)), 'Add --allow quorum.']);
  });

  it('names the host whose address was mistyped', () => {
    const unreachable = new AppError('HOST_UNREACHABLE', '10.0.0.33 cannot be reached.', { todo: [] });
    const mistyped = observe(HOSTS.with(2, '10.0.0.33'), UNREAD);
    expect(withOmittedHosts(unreachable, mistyped).message).toContain('lacks a host of this cluster: 10.0.0.3 ');
  });

  it('leaves other errors alone', () => {
    const locked = new AppError('LOCK_HELD', 'Locked.', { todo: [] });
    expect(withOmittedHosts(locked, observe(HOSTS.slice(1), UNREAD))).toBe(locked);
    expect(withOmittedHosts(refused, observe(HOSTS, UNREAD))).toBe(refused);
  });

  it('does not miss a host that was drained and stopped, or that has a new address', () => {
    expect(omittedHostsOf(observe(HOSTS.slice(0, 2), registered(0, 1)))).toEqual([]);
    expect(omittedHostsOf(observe(HOSTS.with(2, '10.0.0.9'), UNREAD, HOSTS))).toEqual([]);
  });

  it('warns only while the broker is known to run', () => {
    expect(omittedBrokerWarnings(observe(HOSTS.slice(1), registered(0, 1, 2)))).toEqual([expect.stringContaining('10.0.0.1')]);
    expect(omittedBrokerWarnings(observe(HOSTS.slice(1), UNREAD))).toEqual([]);
  });
});
